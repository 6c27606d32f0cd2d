import Store

/// The tables of dishes' pictures.
///
/// A file is cut into parts, in base64, so that no commit, row or line of an export is large. `is_small` marks those of
/// the thumbnail. `is_whole` is 0 until all parts are written. `needed_at` is when a picture was last sent, or seen on the
/// menu.
enum PictureSchema {
  static let migration = RecordMigration(
    number: 26,
    sql: """
      CREATE TABLE pictures (
        tenant text NOT NULL,
        hash text NOT NULL,
        bytes int8 NOT NULL,
        is_whole int8 NOT NULL,
        needed_at int8 NOT NULL,
        PRIMARY KEY (tenant, hash)
      );
      CREATE INDEX pictures_by_need ON pictures (needed_at);

      CREATE TABLE picture_parts (
        tenant text NOT NULL,
        hash text NOT NULL,
        is_small int8 NOT NULL,
        number int8 NOT NULL,
        data text NOT NULL,
        PRIMARY KEY (tenant, hash, is_small, number)
      );
      """,
    // Pictures do not compress.
    postgres: "ALTER TABLE picture_parts ALTER COLUMN data SET STORAGE EXTERNAL;")
}
