/// <reference lib="esnext" />

/**
 * The globals that a solution has besides JavaScript's built-ins. They are all simulated for each node. `Date`,
 * `performance`, `AbortSignal.timeout` and the timers use the node's clock. `Math.random` and `crypto` use its seeded
 * random numbers. `console` writes to the run's timeline. Lockstep's docs/language.md lists what stays out, and why.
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
/** Runs `handler` once, after 0.1 ms on the node's clock. */
declare function setImmediate<A extends unknown[]>(handler: (...args: A) => void, ...args: A): number;
declare function clearImmediate(id: number | undefined): void;
/** A timer is a number, as in browsers. */
declare namespace NodeJS {
  type Timeout = number;
  type Immediate = number;
}
declare function queueMicrotask(callback: () => void): void;
/** Returns a deep copy. Unlike a message, the value may contain collections, dates, errors and cycles. */
declare function structuredClone<T>(value: T, options?: { transfer?: ArrayBuffer[] }): T;
declare function atob(encoded: string): string;
declare function btoa(bytes: string): string;

declare interface Performance {
  now(): number;
  readonly timeOrigin: number;
}
declare const performance: Performance;
declare interface Crypto {
  randomUUID(): string;
  getRandomValues<T extends ArrayBufferView>(array: T): T;
}
declare const crypto: Crypto;

declare interface EventInit {
  bubbles?: boolean;
  cancelable?: boolean;
  composed?: boolean;
}
declare interface Event {
  readonly type: string;
  readonly target: EventTarget | null;
  readonly currentTarget: EventTarget | null;
  readonly srcElement: EventTarget | null;
  readonly timeStamp: number;
  readonly eventPhase: number;
  readonly isTrusted: boolean;
  readonly bubbles: boolean;
  readonly cancelable: boolean;
  readonly composed: boolean;
  readonly defaultPrevented: boolean;
  readonly returnValue: boolean;
  cancelBubble: boolean;
  composedPath(): EventTarget[];
  initEvent(type: string, bubbles?: boolean, cancelable?: boolean): void;
  preventDefault(): void;
  stopImmediatePropagation(): void;
  stopPropagation(): void;
}
declare const Event: {
  readonly prototype: Event;
  new (type: string, init?: EventInit): Event;
  readonly NONE: 0;
  readonly CAPTURING_PHASE: 1;
  readonly AT_TARGET: 2;
  readonly BUBBLING_PHASE: 3;
};
declare interface CustomEvent<T = unknown> extends Event {
  readonly detail: T;
}
declare const CustomEvent: {
  readonly prototype: CustomEvent;
  new <T>(type: string, init?: EventInit & { detail?: T }): CustomEvent<T>;
};

declare interface EventListener {
  (event: Event): void;
}
declare interface EventListenerObject {
  handleEvent(event: Event): void;
}
declare interface EventListenerOptions {
  capture?: boolean;
}
declare interface AddEventListenerOptions extends EventListenerOptions {
  once?: boolean;
  passive?: boolean;
  signal?: AbortSignal;
}
declare interface EventTarget {
  addEventListener(
    type: string,
    listener: EventListener | EventListenerObject | null,
    options?: AddEventListenerOptions | boolean,
  ): void;
  removeEventListener(
    type: string,
    listener: EventListener | EventListenerObject | null,
    options?: EventListenerOptions | boolean,
  ): void;
  dispatchEvent(event: Event): boolean;
}
declare const EventTarget: { readonly prototype: EventTarget; new (): EventTarget };

declare interface AbortSignal extends EventTarget {
  readonly aborted: boolean;
  readonly reason: any;
  onabort: ((this: AbortSignal, event: Event) => unknown) | null;
  throwIfAborted(): void;
}
declare const AbortSignal: {
  readonly prototype: AbortSignal;
  new (secret: never): AbortSignal;
  abort(reason?: unknown): AbortSignal;
  any(signals: Iterable<AbortSignal>): AbortSignal;
  /** Returns a signal that aborts after `timeoutMs` milliseconds on the node's clock. */
  timeout(timeoutMs: number): AbortSignal;
};
declare class AbortController {
  readonly signal: AbortSignal;
  abort(reason?: unknown): void;
}

declare type DOMExceptionCodes = Readonly<
  Record<
    `${
      | 'ABORT'
      | 'DATA_CLONE'
      | 'DOMSTRING_SIZE'
      | 'HIERARCHY_REQUEST'
      | 'INDEX_SIZE'
      | 'INUSE_ATTRIBUTE'
      | `INVALID_${'ACCESS' | 'CHARACTER' | 'MODIFICATION' | 'NODE_TYPE' | 'STATE'}`
      | 'NAMESPACE'
      | 'NETWORK'
      | `NO_${'DATA' | 'MODIFICATION'}_ALLOWED`
      | `NOT_${'FOUND' | 'SUPPORTED'}`
      | 'QUOTA_EXCEEDED'
      | 'SECURITY'
      | 'SYNTAX'
      | 'TIMEOUT'
      | 'TYPE_MISMATCH'
      | 'URL_MISMATCH'
      | 'VALIDATION'
      | 'WRONG_DOCUMENT'}_ERR`,
    number
  >
>;
declare interface DOMException extends Error, DOMExceptionCodes {
  readonly code: number;
}
declare const DOMException: DOMExceptionCodes & {
  readonly prototype: DOMException;
  new (message?: string, name?: string | { name?: string; cause?: unknown }): DOMException;
};

declare class TextEncoder {
  readonly encoding: string;
  encode(text?: string): Uint8Array<ArrayBuffer>;
  encodeInto(text: string, into: Uint8Array): { read: number; written: number };
}
declare class TextDecoder {
  constructor(label?: string, options?: { fatal?: boolean; ignoreBOM?: boolean });
  readonly encoding: string;
  readonly fatal: boolean;
  readonly ignoreBOM: boolean;
  decode(bytes?: ArrayBufferView | ArrayBuffer, options?: { stream?: boolean }): string;
}

// TypeScript's own library lacks the following built-ins of Node 26.

declare interface IteratorConstructor {
  concat<T extends Iterable<unknown>[]>(
    ...iterables: T
  ): IteratorObject<T[number] extends Iterable<infer Item> ? Item : never, undefined>;
}
declare interface JSON {
  rawJSON(text: string | number | bigint | boolean | null): { readonly rawJSON: string };
  isRawJSON(value: unknown): value is { readonly rawJSON: string };
  parse(
    text: string,
    reviver: (key: string, value: unknown, context: { source?: string }) => unknown,
  ): unknown;
}
/** A solution can't read stacks, so these members have no effect. Reports still show where an error was thrown. */
declare interface ErrorConstructor {
  captureStackTrace(error: object, above?: unknown): void;
  prepareStackTrace: unknown;
  stackTraceLimit: number;
}
declare interface Date {
  getYear(): number;
  setYear(year: number): number;
  toGMTString(): string;
}
declare interface Object {
  __defineGetter__(key: PropertyKey, get: () => unknown): void;
  __defineSetter__(key: PropertyKey, set: (value: never) => void): void;
  __lookupGetter__(key: PropertyKey): (() => unknown) | undefined;
  __lookupSetter__(key: PropertyKey): ((value: unknown) => void) | undefined;
}
