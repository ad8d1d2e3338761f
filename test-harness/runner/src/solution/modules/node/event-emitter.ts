import { checkArgumentRange, checkArgumentType, withErrorCode } from './errors.ts';
import { inspectValue } from './inspect.ts';

/** The name of an event. */
export type EventName = string | symbol;

/** A listener. The wrapper that `once` adds has the original in `listener`. */
export type Listener = ((...args: never[]) => unknown) & { readonly listener?: Listener };

/** Listeners of this event see each `error` event first, without handling it. */
export const errorMonitorEvent: unique symbol = Symbol('events.errorMonitor');

/** Names the method that handles the rejections of an emitter's listeners. */
export const rejectionHandlerKey: unique symbol = Symbol.for('nodejs.rejection');

/** The settings of all emitters of one boot. */
export const emitterDefaults = { maxListeners: 10, captureRejections: false };

/** Throws unless the value can be a limit on listeners. */
export function checkListenerLimit(name: string, limit: number): void {
  checkArgumentRange(name, limit, (value) => value >= 0);
}

/** Node's `EventEmitter`, without its static members. Its state is private, so reports on a subclass don't show it. */
export class EventEmitter {
  /** A list is replaced and never changed, so an `emit` in progress keeps the listeners that it began with. */
  readonly #lists: Record<EventName, readonly Listener[]> = Object.create(null);
  #warnedOf: Set<EventName> | undefined;
  #maxListeners: number | undefined;
  #capturesRejections: boolean;

  constructor(options?: { readonly captureRejections?: boolean | undefined }) {
    if (options?.captureRejections)
      checkArgumentType('options.captureRejections', options.captureRejections, 'boolean');
    this.#capturesRejections = options?.captureRejections || emitterDefaults.captureRejections;
  }

  setMaxListeners(limit: number): this {
    checkListenerLimit('setMaxListeners', limit);
    this.#maxListeners = limit;
    return this;
  }

  getMaxListeners(): number {
    return this.#maxListeners ?? emitterDefaults.maxListeners;
  }

  emit(name: EventName, ...args: unknown[]): boolean {
    if (name === 'error' && errorMonitorEvent in this.#lists) this.emit(errorMonitorEvent, ...args);
    const list = this.#lists[name];
    if (list === undefined && name === 'error') throw unhandledErrorFor(args[0]);
    if (list === undefined) return false;
    for (const listener of list) {
      const result: unknown = Reflect.apply(listener, this, args);
      if (this.#capturesRejections) this.#captureRejection(result, name, args);
    }
    return true;
  }

  addListener(name: EventName, listener: Listener): this {
    return this.#add(name, listener, 'last');
  }

  on(name: EventName, listener: Listener): this {
    return this.#add(name, listener, 'last');
  }

  prependListener(name: EventName, listener: Listener): this {
    return this.#add(name, listener, 'first');
  }

  once(name: EventName, listener: Listener): this {
    this.on(name, this.#forOneEvent(name, listener));
    return this;
  }

  prependOnceListener(name: EventName, listener: Listener): this {
    this.prependListener(name, this.#forOneEvent(name, listener));
    return this;
  }

  removeListener(name: EventName, listener: Listener): this {
    return this.#remove(name, listener);
  }

  off(name: EventName, listener: Listener): this {
    return this.#remove(name, listener);
  }

  removeAllListeners(...given: [name?: EventName]): this {
    // Listeners of `removeListener` go last, so that they see the others go.
    const others = (): EventName[] =>
      Reflect.ownKeys(this.#lists).filter((name) => name !== 'removeListener');
    for (const name of given.length === 0 ? [...others(), 'removeListener'] : [given[0] as EventName]) {
      if (!('removeListener' in this.#lists)) this.#forget(name);
      for (const listener of this.#lists[name]?.toReversed() ?? []) this.removeListener(name, listener);
    }
    if (given.length === 0) for (const name of Reflect.ownKeys(this.#lists)) this.#forget(name);
    return this;
  }

  listeners(name: EventName): Listener[] {
    return (this.#lists[name] ?? []).map((one) => one.listener ?? one);
  }

  rawListeners(name: EventName): Listener[] {
    return [...(this.#lists[name] ?? [])];
  }

  listenerCount(name: EventName, listener?: Listener): number {
    const list = this.#lists[name] ?? [];
    return listener
      ? list.filter((one) => one === listener || one.listener === listener).length
      : list.length;
  }

  eventNames(): EventName[] {
    return Reflect.ownKeys(this.#lists);
  }

  #add(name: EventName, listener: Listener, place: 'first' | 'last'): this {
    checkArgumentType('listener', listener, 'function');
    if ('newListener' in this.#lists) this.emit('newListener', name, listener.listener ?? listener);
    const list = this.#lists[name] ?? [];
    this.#lists[name] = place === 'first' ? [listener, ...list] : [...list, listener];
    const limit = this.#maxListeners ?? emitterDefaults.maxListeners;
    if (limit > 0 && list.length >= limit) this.#warnOfLeak(name, list.length + 1, limit);
    return this;
  }

  #remove(name: EventName, listener: Listener): this {
    checkArgumentType('listener', listener, 'function');
    const list = this.#lists[name] ?? [];
    const index = list.findLastIndex((one) => one === listener || one.listener === listener);
    if (index === -1) return this;
    if (list.length === 1) this.#forget(name);
    else this.#lists[name] = list.toSpliced(index, 1);
    if ('removeListener' in this.#lists) this.emit('removeListener', name, listener.listener ?? listener);
    return this;
  }

  #forget(name: EventName): void {
    delete this.#lists[name];
    this.#warnedOf?.delete(name);
  }

  #forOneEvent(name: EventName, listener: Listener): Listener {
    checkArgumentType('listener', listener, 'function');
    // An earlier listener may emit the event again, and both calls of `emit` then have this one in their list.
    let hasFired = false;
    const wrapper = (...args: unknown[]): unknown => {
      if (hasFired) return undefined;
      hasFired = true;
      this.removeListener(name, wrapper);
      return Reflect.apply(listener, this, args);
    };
    wrapper.listener = listener;
    return wrapper;
  }

  #warnOfLeak(name: EventName, count: number, limit: number): void {
    if (this.#warnedOf?.has(name)) return;
    (this.#warnedOf ??= new Set()).add(name);
    // A call on the object itself would make Lockstep tell every user of this module how to see what their code prints.
    const { warn } = console;
    warn(
      `MaxListenersExceededWarning: Possible EventEmitter memory leak detected. ${count} ${String(name)} listeners ` +
        `added. MaxListeners is ${limit}. Use emitter.setMaxListeners() to increase limit`,
    );
  }

  #captureRejection(result: unknown, name: EventName, args: readonly unknown[]): void {
    const promise = result as Partial<PromiseLike<unknown>> | null | undefined;
    if (typeof promise?.then !== 'function') return;
    promise.then(undefined, (error) => queueMicrotask(() => this.#reportRejection(error, name, args)));
  }

  #reportRejection(error: unknown, name: EventName, args: readonly unknown[]): void {
    const handler: unknown = Reflect.get(this, rejectionHandlerKey);
    if (typeof handler === 'function') return void handler.call(this, error, name, ...args);
    // Otherwise a listener of `error` that rejects would be called forever.
    this.#capturesRejections = false;
    try {
      this.emit('error', error);
    } finally {
      this.#capturesRejections = true;
    }
  }
}

function unhandledErrorFor(value: unknown): Error {
  if (value instanceof Error) return value;
  const error = withErrorCode('ERR_UNHANDLED_ERROR', new Error(`Unhandled error. (${inspectValue(value)})`));
  return Object.assign(error, { context: value });
}
