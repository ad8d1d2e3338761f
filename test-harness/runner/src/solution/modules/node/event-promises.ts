/* Waits for the events of an emitter or an `EventTarget`. */
import {
  abortErrorFor,
  argumentTypeError,
  checkArgumentRange,
  checkArgumentType,
  checkSignalArgument,
  liveSignalOf,
} from './errors.ts';
import type { EventEmitter, EventName } from './event-emitter.ts';

/** Something that sends events. */
export type EventSource = EventEmitter | EventTarget;

interface IteratorOptions {
  readonly signal?: AbortSignal | undefined;
  readonly close?: readonly EventName[] | undefined;
  readonly highWaterMark?: number | undefined;
  readonly lowWaterMark?: number | undefined;
}

/** Listeners that are removed together. */
class ListenerGroup {
  readonly #removers: (() => void)[] = [];

  add(source: EventSource | undefined, name: EventName, listener: (...args: unknown[]) => void): void {
    if (source === undefined) return;
    if ('on' in source) {
      source.on(name, listener);
      this.#removers.push(() => source.removeListener(name, listener));
    } else {
      source.addEventListener(name as string, listener);
      this.#removers.push(() => source.removeEventListener(name as string, listener));
    }
  }

  /** Listens for an event, and for the two things that end the wait. Only an emitter's `error` event is special. */
  addWait(
    source: EventSource,
    name: EventName,
    signal: AbortSignal | undefined,
    onEvent: (args: unknown[]) => void,
    onError: (error: unknown) => void,
  ): void {
    if (!('on' in Object(source) || 'addEventListener' in Object(source)))
      throw argumentTypeError('emitter', 'an instance of EventEmitter', source);
    this.add(source, name, (...args) => onEvent(args));
    if (name !== 'error' && 'on' in source) this.add(source, 'error', onError);
    this.add(signal, 'abort', () => onError(abortErrorFor(signal)));
  }

  removeAll(): void {
    for (const remove of this.#removers.splice(0)) remove();
  }
}

/** Node's `once`. It's async so that it takes as many microtasks. */
export async function nextEventOf(
  source: EventSource,
  name: EventName,
  options: Pick<IteratorOptions, 'signal'> = {},
): Promise<unknown[]> {
  const signal = liveSignalOf(options);
  const { promise, resolve, reject } = Promise.withResolvers<unknown[]>();
  const listeners = new ListenerGroup();
  const settling =
    <T>(settle: (outcome: T) => void) =>
    (outcome: T): void => {
      listeners.removeAll();
      settle(outcome);
    };
  listeners.addWait(source, name, signal, settling(resolve), settling(reject));
  return promise;
}

/** Node's `on`. */
export function allEventsOf(
  source: EventSource,
  name: EventName,
  options: IteratorOptions = {},
): AsyncIterableIterator<unknown[]> & AsyncDisposable {
  return new EventIterator(source, name, options);
}

type EventResult = IteratorResult<unknown[], undefined>;

/** Buffers events from the moment that it's created, which a generator can't. */
class EventIterator {
  readonly #listeners = new ListenerGroup();
  readonly #unread: unknown[][] = [];
  readonly #readers: PromiseWithResolvers<EventResult>[] = [];
  readonly #stream: { pause(): void; resume(): void };
  readonly #highWaterMark: number;
  readonly #lowWaterMark: number;
  #isPaused = false;
  #isClosed = false;
  /** The error to throw once the unread events have been read. */
  #failure: { readonly error: unknown } | undefined;

  constructor(source: EventSource, name: EventName, options: IteratorOptions) {
    const signal = liveSignalOf(options);
    const isMark = (value: number): boolean => Number.isSafeInteger(value) && value >= 1;
    this.#highWaterMark = options.highWaterMark ?? Number.MAX_SAFE_INTEGER;
    this.#lowWaterMark = options.lowWaterMark ?? 1;
    checkArgumentRange('options.highWaterMark', this.#highWaterMark, isMark);
    checkArgumentRange('options.lowWaterMark', this.#lowWaterMark, isMark);
    this.#stream = source as EventSource & { pause(): void; resume(): void };
    const onError = (error: unknown): void => this.#fail(error);
    this.#listeners.addWait(source, name, signal, (args) => this.#push(args), onError);
    for (const closing of options.close ?? []) this.#listeners.add(source, closing, () => this.#close());
  }

  next(): Promise<EventResult> {
    const reader = Promise.withResolvers<EventResult>();
    const value = this.#unread.shift();
    if (value !== undefined) reader.resolve({ value, done: false });
    else if (this.#failure !== undefined) {
      reader.reject(this.#failure.error);
      this.#failure = undefined;
    } else if (this.#isClosed) reader.resolve({ value: undefined, done: true });
    else this.#readers.push(reader);
    if (this.#isPaused && this.#unread.length < this.#lowWaterMark) {
      this.#isPaused = false;
      this.#stream.resume();
    }
    return reader.promise;
  }

  return(): Promise<EventResult> {
    this.#close();
    return Promise.resolve({ value: undefined, done: true });
  }

  throw(error: unknown): Promise<EventResult> {
    if (!(error instanceof Error)) throw argumentTypeError('error', 'an instance of Error', error);
    this.#fail(error);
    return this.return();
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.return();
  }

  #push(value: unknown[]): void {
    const reader = this.#readers.shift();
    if (reader !== undefined) return reader.resolve({ value, done: false });
    this.#unread.push(value);
    if (this.#isPaused || this.#unread.length <= this.#highWaterMark) return;
    this.#isPaused = true;
    this.#stream.pause();
  }

  #fail(error: unknown): void {
    const reader = this.#readers.shift();
    if (reader === undefined) this.#failure = { error };
    else reader.reject(error);
    this.#close();
  }

  #close(): void {
    this.#listeners.removeAll();
    this.#isClosed = true;
    this.#isPaused = false;
    for (const reader of this.#readers.splice(0)) reader.resolve({ value: undefined, done: true });
  }
}

/** Calls a listener when the signal aborts, or in a microtask if it already has. */
export function addAbortListener(signal: AbortSignal, listener: (event: Event) => void): Disposable {
  checkSignalArgument('signal', signal);
  checkArgumentType('listener', listener, 'function');
  if (!signal.aborted) {
    signal.addEventListener('abort', listener, { once: true });
    return { [Symbol.dispose]: () => signal.removeEventListener('abort', listener) };
  }
  let isDisposed = false;
  queueMicrotask(() => {
    if (!isDisposed) listener(Object.defineProperty(new Event('abort'), 'target', { value: signal }));
  });
  return { [Symbol.dispose]: () => void (isDisposed = true) };
}
