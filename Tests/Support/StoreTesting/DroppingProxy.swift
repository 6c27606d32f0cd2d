internal import Foundation
internal import TestSupport

/// A proxy in front of a server, on a socket in its own directory. It closes a connection whose client sends too much at once,
/// and stops when this value is released.
package final class DroppingProxy: Sendable {
  private let file: TemporaryFile
  private let program: ChildProcess

  package var directory: String { file.directory }

  private static let script = """
    import asyncio, pathlib, sys
    own, server = (pathlib.Path(path) for path in sys.argv[1:])
    async def relay(reader, writer, limit):
        while (data := await reader.read(65536)) and len(data) <= limit():
            writer.write(data)
        writer.close()
    async def serve(reader, writer):
        response, request = await asyncio.open_unix_connection(server / ".s.PGSQL.5432")
        await asyncio.gather(
            relay(reader, request, lambda: int((own / "limit").read_text())), relay(response, writer, lambda: 65536),
            return_exceptions=True)
    async def main():
        listener = await asyncio.start_unix_server(serve, own / ".s.PGSQL.5432")
        await listener.serve_forever()
    asyncio.run(main())
    """

  package init(before server: PostgresServer) async throws {
    file = try TemporaryFile()
    program = try ChildProcess("/usr/bin/python3", ["-c", Self.script, file.directory, server.directory])
    try drop(above: .max)
    let url = server.url(of: "postgres").replacing(server.directory, with: directory)
    try await eventually("the proxy") { (try? RawPostgres(url)) != nil }
  }

  package func drop(above bytes: Int) throws {
    try "\(bytes)".write(toFile: directory + "/limit", atomically: true, encoding: .utf8)
  }
}
