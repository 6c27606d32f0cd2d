operations:
  POST /v1/tenants/{tenant}/menu/import:
    id: importMenu
    summary: Read a menu file, and take it over
    description: >-
      The body is an Excel workbook (.xlsx), or a table as text (CSV; separated by commas, semicolons, tabs or `|`).
      Columns are found by their headings and contents. What was not understood is in `leftOut` and `warnings`, and the
      other parameters correct it. Without `apply` nothing changes. Dishes that are on the menu already keep what the
      file does not have, such as ids, marks, pictures and options. See docs/restaurant/menu-files.md.
    parameters:
      - name: apply
        in: query
        description: Replace the menu by the file's dishes.
        schema: {type: boolean, default: false}
      - name: unmarked
        in: query
        description: The type of dishes that have no mark. `veg` leaves out those that name meat, fish or egg.
        schema: DishType
      - name: sheet
        in: query
        description: >-
          A sheet of a workbook to read; repeat it for several. By default it is the one with the most dishes, and those
          with other dishes.
        schema: string
      - name: headings
        in: query
        description: The row of headings; 0 if the file has none.
        schema: {type: integer, minimum: 0, maximum: 20000}
      - name: column
        in: query
        description: >-
          A column's letter and its `ColumnRole`, such as `B:name`; for prices also a size, such as `D:price:Half`.
          Other columns then do not get this role by themselves.
        schema: {type: array, items: string}
      - name: section
        in: query
        description: >-
          A section and the mark of its dishes, such as `Breads:veg`: `veg`, `vegan`, `egg`, `non-veg` or `unmarked`.
          `-` is for dishes without a section.
        schema: {type: array, items: string}
      - name: dish
        in: query
        description: A dish and its mark, such as `Omelette:egg`.
        schema: {type: array, items: string}
      - name: sizes
        in: query
        description: >-
          Names for sizes that the file does not name, such as `Half,Full`. They are for dishes with as many prices.
        schema: {type: array, items: string}
      - name: ignore_currency
        in: query
        description: >-
          Take prices with the sign of another currency as amounts of the menu's. Without it, such a file does not
          replace the menu.
        schema: {type: boolean, default: false}
      - ifMatch
      - ifNoneMatch
    body: {application/octet-stream: {type: string, format: binary}}
    retry: safe
    responses: {200: MenuImport}
    errors: [LimitExceeded, FilesWaiting]

  GET /v1/tenants/{tenant}/menu/export:
    id: exportMenu
    summary: Save the menu as a file
    description: '`importMenu` takes the file back. Pictures and groups of options are not in it.'
    parameters:
      - {name: format, in: query, schema: {type: string, enum: [csv, xlsx], default: csv}}
      - ifMatch
      - ifNoneMatch
    responses: {200: MenuExport}
    errors: [MenuNotFound, LimitExceeded, Invalid, FilesWaiting]

  GET /v1/tenants/{tenant}/menu/template:
    id: getMenuTemplate
    summary: Save a table to fill in
    description: It has the columns that `importMenu` reads, and a few dishes as examples.
    parameters:
      - {name: format, in: query, schema: {type: string, enum: [csv, xlsx], default: csv}}
    responses:
      200:
        description: The file.
        body:
          text/csv: string
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {type: string, format: binary}
    errors: [Invalid]

  POST /v1/tenants/{tenant}/pictures:
    id: addPicture
    summary: Store a picture for a dish
    description: >-
      The body is a JPEG, PNG or WebP file, or JSON with such a file and its thumbnail. The bytes count, not the
      declared type. Metadata such as a photo's place is removed. The same files get the same `url` again. A picture
      that no dish has for a week is deleted.
    body:
      application/octet-stream: {type: string, format: binary}
      application/json:
        properties:
          image: {type: string, description: 'A file in base64, of at most 2 MiB and 4096 pixels a side.'}
          thumbnail?: {type: string | null, description: 'A file in base64, of at most 512 KiB and 1024 pixels a side.'}
    retry: safe
    responses:
      201:
        description: The picture is stored.
        body:
          properties:
            url:
              type: string
              pattern: ^/pictures/[A-Za-z0-9_.~-]{1,64}/[0-9a-f]{32}$
              description: A path on this server, for a dish's `image`.
            width: {type: integer, minimum: 1, description: 'In pixels, upright.'}
            height: {type: integer, minimum: 1}
            bytes: {type: integer, minimum: 1, description: Without metadata and thumbnail.}
    errors: [TooManyPictures, PictureTooLarge, InvalidPicture, FilesWaiting]

  GET /pictures/{tenant}/{hash}:
    id: getPicture
    summary: Read a dish's picture
    description: >-
      It never changes, so clients may keep it. Only requests for pictures that do not exist count for a rate.
    parameters:
      - name: size
        in: query
        description: '`small`: the thumbnail, or the picture if it has none.'
        schema: {type: string, enum: [small]}
      - {name: If-None-Match, in: header, schema: string}
    responses:
      200:
        description: The file.
        headers: [PictureTag]
        body:
          image/jpeg: {type: string, format: binary}
          image/png: {type: string, format: binary}
          image/webp: {type: string, format: binary}
      304: {description: The client has this file.}
    errors: [Invalid, FilesWaiting]

parameters:
  hash: {name: hash, in: path, schema: {type: string, pattern: '^[0-9a-f]{32}$'}}

headers:
  PictureTag: {name: ETag, required: true, description: For `If-None-Match`., schema: string}

responses:
  MenuImport: {description: What was understood., body: MenuImport}
  MenuExport:
    description: The file.
    headers: [Content-Disposition, ETag]
    body:
      text/csv: string
      application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {type: string, format: binary}

errors:
  InvalidPicture:
    status: 422
    codes: [not_a_picture, unsupported_picture, damaged_picture, too_many_pixels, invalid_field]
    description: It is no picture, has another format, is damaged, or has too many pixels. `detail` says what to do.
  PictureTooLarge:
    status: 413
    codes: [picture_too_large]
    description: The picture is larger than 2 MiB, its thumbnail than 512 KiB, or the body than 8 MiB.
  TooManyPictures:
    status: 409
    codes: [too_many_pictures]
    description: A tenant has at most 2500 pictures, of 256 MiB together.

schemas:
  ColumnRole:
    type: string
    description: What a column of a menu file has. `type` has marks; `veg`, `available` and `sold-out` have yes or no.
    enum:
      [name, price, size, section, description, type, veg, available, sold-out, allergens, spicy, options, aliases, id,
      ignore]

  MenuImport:
    properties:
      applied: {type: boolean, description: Whether the menu was replaced.}
      version?: {type: Version, description: The menu with which the file was compared.}
      currency: Currency
      dishes: {type: array, items: Dish}
      leftOut:
        type: array
        description: Rows without a dish that can be taken over.
        items:
          properties:
            sheet?: {type: string, description: If several were read.}
            row: {type: integer, minimum: 1, description: As a spreadsheet counts.}
            name: string
            reason: string
      warnings:
        type: array
        description: What was not understood, or could be read in another way. Without `row` it is about the whole file.
        items:
          properties:
            code:
              type: string
              description: >-
                `currency`, `columns`, `meat`, `mark`, `price`, `availability`, `sizes`, `unnamed_sizes`, `section`,
                `name`, `description`, `id`, `picture`, `sheets`, `choice` or `unmarked`. More may come.
            message: string
            column?:
              type: string
              description: The letter of a column of `table` that seems to say yes or no. It is not used until it is given a role.
            sheet?: string
            row?: {type: integer, minimum: 1}
            name?: string
      table:
        description: The first rows, and what each column was read as.
        properties:
          headings: {type: integer, minimum: 0, description: Their row; 0 if there is none.}
          columns:
            type: array
            items:
              properties:
                letter: string
                role: ColumnRole
                size?: string
                example?: {type: string, description: Its first cell below the headings.}
          rows:
            type: array
            items:
              properties:
                row: {type: integer, minimum: 1}
                cells: {type: array, items: string, description: One for each of `columns`.}
      unusedColumns: {type: array, items: string, description: Headings that were not understood.}
      sheet?: {type: string, description: 'The sheet of `table`, if the file is a workbook.'}
      sheets: {type: array, items: string, description: All sheets that were read.}
      otherSheets:
        type: array
        description: The workbook's other sheets, and why they were not read.
        items:
          properties:
            name: string
            reason: string
      added: {type: array, items: string, description: Dishes that the menu did not have.}
      changed: {type: array, items: string}
      removed: {type: array, items: string, description: Dishes that the file does not have.}
