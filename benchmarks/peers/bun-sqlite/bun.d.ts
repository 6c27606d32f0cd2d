// What server.js uses of Bun.

declare namespace Bun {
  const argv: string[];

  interface Socket<Data> {
    data: Data;
    send(text: string): void;
    subscribe(topic: string): void;
  }

  interface Server<Data> {
    publish(topic: string, text: string): void;
    upgrade(request: Request, options: { data: Data }): boolean;
  }

  function serve<Data>(options: {
    hostname: string;
    port: number;
    fetch(request: Request): Response | undefined;
    websocket: { open(socket: Socket<Data>): void; message(socket: Socket<Data>, text: string): void };
  }): Server<Data>;

  class Database {
    constructor(file: string);
    static setCustomSQLite(library: string): void;
    exec(sql: string): void;
    prepare(sql: string): { get(...values: string[]): Record<string, string> | null; run(...values: string[]): void };
    transaction(body: () => void): { immediate(): void };
  }
}

interface ImportMeta {
  require(module: "bun:sqlite"): { Database: typeof Bun.Database };
}

declare function setImmediate(callback: () => void): void;
