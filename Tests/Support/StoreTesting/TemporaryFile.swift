internal import TestSupport

/// The path of a file in its own directory, which is deleted when this value is released.
package final class TemporaryFile: Sendable {
  private let folder: TemporaryDirectory
  package var directory: String { folder.path }
  package var path: String { directory + "/rooms.sqlite" }

  package init() throws { folder = try TemporaryDirectory() }
}
