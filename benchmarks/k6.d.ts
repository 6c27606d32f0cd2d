// What k6-order.js uses of k6's modules.

declare global {
  const __ENV: Record<string, string | undefined>;
}

export function asyncRequest(
  method: string,
  url: string,
  body: string,
  parameters: object,
): Promise<{ status: number; body: string | null; error: string; json(): unknown }>;
export const Rate: new (name: string) => { add(value: boolean): void };
export const Trend: new (name: string, isTime: boolean) => { add(value: number): void };
export const WebSocket: typeof globalThis.WebSocket;
