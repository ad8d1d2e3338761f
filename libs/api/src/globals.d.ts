/**
 * The only globals that a submission has besides JavaScript's built-ins. They are all simulated for each node.
 * `Date`, `performance` and the timers use the node's clock. `Math.random` and `crypto.randomUUID` use its seeded
 * random numbers. `console` writes to the run's timeline.
 *
 * Some built-ins are missing because they evaluate strings as code, aren't deterministic, or could leak state between
 * nodes: `eval`, `Function`, `WeakRef`, `FinalizationRegistry`, `SharedArrayBuffer`, `Atomics`, `WebAssembly`,
 * `Intl`, `Float32Array` and `Float64Array` (these two expose the bits of NaN). Locales vary between machines, so
 * `localeCompare` ignores them and compares code units. It still supports the `numeric` option. Overflowing the stack
 * or running out of memory ends the run, and can't be caught.
 */
declare interface Console {
  log(...data: unknown[]): void;
  info(...data: unknown[]): void;
  warn(...data: unknown[]): void;
  error(...data: unknown[]): void;
  debug(...data: unknown[]): void;
  assert(condition?: unknown, ...data: unknown[]): void;
  trace(...data: unknown[]): void;
  dir(item?: unknown, options?: unknown): void;
  dirxml(...data: unknown[]): void;
  table(data?: unknown, properties?: readonly string[]): void;
  group(...label: unknown[]): void;
  groupCollapsed(...label: unknown[]): void;
  groupEnd(): void;
  count(label?: string): void;
  countReset(label?: string): void;
  time(label?: string): void;
  timeLog(label?: string, ...data: unknown[]): void;
  timeEnd(label?: string): void;
  clear(): void;
  timeStamp(label?: string): void;
  profile(label?: string): void;
  profileEnd(label?: string): void;
}
declare const console: Console;

/** Runs `handler` once, after `timeoutMs` milliseconds on the node's clock. */
declare function setTimeout<A extends unknown[]>(
  handler: (...args: A) => void,
  timeoutMs?: number,
  ...args: A
): number;
declare function clearTimeout(id: number | undefined): void;
/** Runs `handler` every `timeoutMs` milliseconds (at least 1) on the node's clock. */
declare function setInterval<A extends unknown[]>(
  handler: (...args: A) => void,
  timeoutMs?: number,
  ...args: A
): number;
declare function clearInterval(id: number | undefined): void;
declare function queueMicrotask(callback: () => void): void;
/** Returns a deep copy. Unlike a message, the value may contain collections, dates, errors and cycles. */
declare function structuredClone<T>(value: T): T;

declare const performance: { now(): number };
declare const crypto: { randomUUID(): string };

declare interface AbortSignal {
  readonly aborted: boolean;
  readonly reason: unknown;
  addEventListener(type: 'abort', listener: () => void): void;
  removeEventListener(type: 'abort', listener: () => void): void;
  throwIfAborted(): void;
}
declare class AbortController {
  readonly signal: AbortSignal;
  abort(reason?: unknown): void;
}

declare class TextEncoder {
  encode(text?: string): Uint8Array;
  encodeInto(text: string, into: Uint8Array): { read: number; written: number };
}
declare class TextDecoder {
  /** `label` must be a name for UTF-8. */
  constructor(label?: string, options?: { fatal?: boolean; ignoreBOM?: boolean });
  readonly fatal: boolean;
  readonly ignoreBOM: boolean;
  /** Decodes a complete text. The `stream` option isn't supported. */
  decode(bytes?: Uint8Array | ArrayBuffer | DataView): string;
}
