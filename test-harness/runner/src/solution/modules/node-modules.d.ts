// The modules of Node that a solution may import. They run on the server's simulated clock.

declare module 'node:assert' {
  /** Throws an `AssertionError` unless the value is truthy. */
  function assert(value: unknown, ...message: assert.Message): asserts value;

  namespace assert {
    /** A text with values for its `%s` and `%d`, an error to throw, or a function that returns the text. */
    type Message =
      | [message?: string | Error | ((actual: unknown, expected: unknown) => string) | undefined]
      | [format: string, ...values: unknown[]];

    /** A pattern for an error's text, its class, a function that returns true for it, or some of its properties. */
    type AssertPredicate =
      | RegExp
      | (new (...args: never[]) => object)
      | ((thrown: unknown) => boolean)
      | object;

    interface AssertionErrorOptions {
      message?: string | undefined;
      actual?: unknown;
      expected?: unknown;
      operator?: string | undefined;
      stackStartFn?: Function | undefined;
      diff?: 'simple' | 'full' | undefined;
    }

    /** The error of a failed assertion. */
    class AssertionError extends Error {
      constructor(options: AssertionErrorOptions);
      actual: unknown;
      expected: unknown;
      operator: string;
      /** False if the caller supplied the message. */
      generatedMessage: boolean;
      code: 'ERR_ASSERTION';
    }

    /** Throws unless the value is truthy. */
    function ok(value: unknown, ...message: Message): asserts value;
    /** Always throws. */
    function fail(message?: string | Error): never;
    /** Throws unless the value is `null` or `undefined`. */
    function ifError(value: unknown): asserts value is null | undefined;

    /** Compares with `==`. */
    function equal(actual: unknown, expected: unknown, ...message: Message): void;
    function notEqual(actual: unknown, expected: unknown, ...message: Message): void;
    /** Compares with `Object.is`. */
    function strictEqual<T>(actual: unknown, expected: T, ...message: Message): asserts actual is T;
    function notStrictEqual(actual: unknown, expected: unknown, ...message: Message): void;
    /** Compares contents with `==`, and ignores classes. */
    function deepEqual(actual: unknown, expected: unknown, ...message: Message): void;
    function notDeepEqual(actual: unknown, expected: unknown, ...message: Message): void;
    /** Compares contents with `Object.is`, and also compares classes. */
    function deepStrictEqual<T>(actual: unknown, expected: T, ...message: Message): asserts actual is T;
    function notDeepStrictEqual(actual: unknown, expected: unknown, ...message: Message): void;
    /** Like `deepStrictEqual`, but `actual` may have more properties and elements, and other classes. */
    function partialDeepStrictEqual(actual: unknown, expected: unknown, ...message: Message): void;
    /** Throws unless the text matches the pattern. */
    function match(text: string, pattern: RegExp, ...message: Message): void;
    function doesNotMatch(text: string, pattern: RegExp, ...message: Message): void;

    /** Calls a function, and throws unless it throws the expected error. */
    function throws(call: () => unknown, message?: string | Error): void;
    function throws(call: () => unknown, expected: AssertPredicate, message?: string | Error): void;
    function doesNotThrow(call: () => unknown, message?: string | Error): void;
    function doesNotThrow(call: () => unknown, unwanted: AssertPredicate, message?: string | Error): void;

    type Awaitable = Promise<unknown> | (() => Promise<unknown>);
    /** Awaits a promise, and rejects unless it rejects with the expected error. */
    function rejects(promise: Awaitable, message?: string | Error): Promise<void>;
    function rejects(promise: Awaitable, expected: AssertPredicate, message?: string | Error): Promise<void>;
    function doesNotReject(promise: Awaitable, message?: string | Error): Promise<void>;
    function doesNotReject(
      promise: Awaitable,
      unwanted: AssertPredicate,
      message?: string | Error,
    ): Promise<void>;

    interface AssertOptions {
      /** With `full`, messages show long values whole. */
      diff?: 'simple' | 'full' | undefined;
      /** Makes `equal` and `deepEqual` strict. The default is true. */
      strict?: boolean | undefined;
      /** Makes `deepStrictEqual` ignore classes. */
      skipPrototype?: boolean | undefined;
    }

    interface Assert extends Omit<typeof assert, 'Assert' | 'strict'> {}
    /** The assertions, with options of their own. */
    const Assert: new (options?: AssertOptions) => Assert;

    /** The same assertions, except that `equal` and `deepEqual` are strict. */
    function strict(value: unknown, ...message: Message): asserts value;
    namespace strict {
      export {
        Assert,
        AssertionError,
        AssertionErrorOptions,
        AssertOptions,
        AssertPredicate,
        deepStrictEqual,
        deepStrictEqual as deepEqual,
        doesNotMatch,
        doesNotReject,
        doesNotThrow,
        fail,
        ifError,
        match,
        notDeepStrictEqual,
        notDeepStrictEqual as notDeepEqual,
        notStrictEqual,
        notStrictEqual as notEqual,
        ok,
        partialDeepStrictEqual,
        rejects,
        strict,
        strictEqual,
        strictEqual as equal,
        throws,
      };
    }
  }

  export = assert;
}

declare module 'node:assert/strict' {
  import { strict } from 'node:assert';
  export = strict;
}

declare module 'node:events' {
  // oxlint-disable-next-line typescript/no-explicit-any -- as in Node's types, a listener may declare any parameters
  type AnyArguments = any[];
  type AnyEvents = Record<string | symbol, AnyArguments>;
  type EventMap<Events> = Record<keyof Events, AnyArguments>;

  /** The events that every emitter sends. */
  interface OwnEvents {
    newListener: [name: string | symbol, listener: (...args: AnyArguments) => void];
    removeListener: [name: string | symbol, listener: (...args: AnyArguments) => void];
    [EventEmitter.errorMonitor]: [error: unknown];
  }

  type NameIn<Events> = keyof Events | keyof OwnEvents;
  type ArgumentsOf<Events extends EventMap<Events>, Name> = Name extends keyof Events
    ? Events[Name]
    : Name extends keyof OwnEvents
      ? OwnEvents[Name]
      : never;
  type Listener<Events extends EventMap<Events>, Name> = (...args: ArgumentsOf<Events, Name>) => void;

  /**
   * Calls listeners when an event is emitted, synchronously and in order. The type parameter maps each event to its
   * arguments, as in `EventEmitter<{ commit: [index: number] }>`.
   */
  class EventEmitter<Events extends EventMap<Events> = AnyEvents> {
    constructor(options?: EventEmitter.EventEmitterOptions);
    /** Calls the listeners, and reports whether there were any. An `error` event without a listener throws. */
    emit<Name extends NameIn<Events>>(name: Name, ...args: ArgumentsOf<Events, Name>): boolean;
    /** Adds a listener after the others. */
    on<Name extends NameIn<Events>>(name: Name, listener: Listener<Events, Name>): this;
    addListener<Name extends NameIn<Events>>(name: Name, listener: Listener<Events, Name>): this;
    /** Adds a listener for the next event only. */
    once<Name extends NameIn<Events>>(name: Name, listener: Listener<Events, Name>): this;
    /** Adds a listener before the others. */
    prependListener<Name extends NameIn<Events>>(name: Name, listener: Listener<Events, Name>): this;
    prependOnceListener<Name extends NameIn<Events>>(name: Name, listener: Listener<Events, Name>): this;
    /** Removes a listener. If it was added several times, this removes the last one. */
    off<Name extends NameIn<Events>>(name: Name, listener: Listener<Events, Name>): this;
    removeListener<Name extends NameIn<Events>>(name: Name, listener: Listener<Events, Name>): this;
    /** Removes the listeners of one event, or of all events. */
    removeAllListeners(name?: NameIn<Events>): this;
    listeners<Name extends NameIn<Events>>(name: Name): Listener<Events, Name>[];
    /** Like `listeners`, but with the wrappers that `once` adds. */
    rawListeners<Name extends NameIn<Events>>(name: Name): Listener<Events, Name>[];
    listenerCount<Name extends NameIn<Events>>(name: Name, listener?: Listener<Events, Name>): number;
    /** Lists the events that have listeners. */
    eventNames(): (string | symbol)[];
    /** If an event gets more listeners than this, the emitter logs a warning. With 0, it never does. */
    setMaxListeners(limit: number): this;
    getMaxListeners(): number;
    /** With `captureRejections`, this method gets a listener's rejection in place of the `error` event. */
    [EventEmitter.captureRejectionSymbol]?(error: Error, name: string | symbol, ...args: AnyArguments): void;
  }

  namespace EventEmitter {
    export { EventEmitter };

    export interface Abortable {
      signal?: AbortSignal | undefined;
    }

    export interface EventEmitterOptions {
      /** Turns the rejection of an async listener into an `error` event. */
      captureRejections?: boolean | undefined;
    }

    export interface OnOptions extends Abortable {
      /** Events that end the iteration. */
      close?: readonly (string | symbol)[] | undefined;
      /** If more events than this are unread, the iterator calls the emitter's `pause()`. */
      highWaterMark?: number | undefined;
      /** If fewer events than this are unread, the iterator calls the emitter's `resume()`. */
      lowWaterMark?: number | undefined;
    }

    interface EventIterator extends AsyncIterableIterator<AnyArguments, undefined>, AsyncDisposable {}

    /** An emitter with any events. */
    type Emitter = Pick<EventEmitter, 'eventNames' | 'getMaxListeners'>;

    /** Waits for an event, and returns its arguments. Rejects after an `error` event, or if the signal aborts. */
    export function once(
      source: Emitter | EventTarget,
      name: string | symbol,
      options?: Abortable,
    ): Promise<AnyArguments>;
    /** Yields the arguments of each event from now on. Throws after an `error` event, or if the signal aborts. */
    export function on(
      source: Emitter | EventTarget,
      name: string | symbol,
      options?: OnOptions,
    ): EventIterator;
    /** Calls a listener when the signal aborts, or soon if it already has. Dispose of the result to remove it. */
    export function addAbortListener(signal: AbortSignal, listener: (event: Event) => void): Disposable;
    /** Unlike Node's, this doesn't take an `EventTarget`. */
    export function getEventListeners(
      emitter: Emitter,
      name: string | symbol,
    ): ((...args: AnyArguments) => void)[];
    /** Unlike Node's, this doesn't take an `EventTarget`. */
    export function listenerCount(emitter: Emitter, name: string | symbol): number;
    export function getMaxListeners(source: Emitter | EventTarget): number;
    /** Sets the limit of these emitters. Without any, it sets the default. */
    export function setMaxListeners(limit?: number, ...sources: (Emitter | EventTarget)[]): void;

    /** Listeners of this event see each `error` event first, without handling it. */
    export const errorMonitor: unique symbol;
    export const captureRejectionSymbol: unique symbol;
    /** The default for new emitters. */
    export let captureRejections: boolean;
    export let defaultMaxListeners: number;
  }

  export = EventEmitter;
}

declare module 'node:timers/promises' {
  export interface TimerOptions {
    /** If it aborts, the timer is cancelled and the promise rejects with an `AbortError`. */
    signal?: AbortSignal | undefined;
    /** This has no effect in the simulator. */
    ref?: boolean | undefined;
  }

  /** Resolves to `value` after `delay` ms. */
  export function setTimeout<T = void>(delay?: number, value?: T, options?: TimerOptions): Promise<T>;
  /** Resolves to `value` in a later event. */
  export function setImmediate<T = void>(value?: T, options?: TimerOptions): Promise<T>;
  /** Yields `value` every `delay` ms. A slow loop gets every tick that it missed. */
  export function setInterval<T = void>(
    delay?: number,
    value?: T,
    options?: TimerOptions,
  ): AsyncGenerator<T, undefined>;

  export const scheduler: {
    /** Like `setTimeout`, without a value. */
    wait(delay: number, options?: TimerOptions): Promise<void>;
    /** Like `setImmediate`. */
    yield(): Promise<void>;
  };
}

declare module 'assert' {
  import assert = require('node:assert');
  export = assert;
}

declare module 'assert/strict' {
  import strict = require('node:assert/strict');
  export = strict;
}

declare module 'events' {
  import EventEmitter = require('node:events');
  export = EventEmitter;
}

declare module 'timers/promises' {
  export * from 'node:timers/promises';
}
