import type { Clock } from '@lockstep/api';
import { hostWork, WORK_STEPS } from '@lockstep/simulator/world';
import { Event, EventTarget, fire, stateOf } from './events.ts';
import { DOMException } from './exception.ts';
import { milliseconds } from './timers.ts';

const SECRET = Symbol('made by the harness');

/** Aborts a signal. `nowMs` becomes the event's `timeStamp`. */
let abort: (signal: AbortSignal, reason: unknown, nowMs: number) => void;

/** The platform's `AbortSignal`, apart from `timeout`, which needs a node's clock. */
export class AbortSignal extends EventTarget {
  static {
    abort = (signal, reason, nowMs) => signal.#abort(reason, nowMs);
  }

  #aborted = false;
  #reason: unknown = undefined;
  #onabort: unknown = null;
  #callOnabort: ((event: Event) => unknown) | undefined;
  /** For a result of `any`, the original signals that it follows. */
  #sources: ReadonlySet<AbortSignal> | undefined;
  #followers: Set<AbortSignal> | undefined;

  constructor(secret: symbol) {
    if (secret !== SECRET) throw new TypeError('an AbortSignal is made by an AbortController');
    super();
  }

  static abort(reason: unknown = abortError()): AbortSignal {
    const signal = new AbortSignal(SECRET);
    signal.#mark(reason);
    return signal;
  }

  static any(signals: Iterable<unknown>): AbortSignal {
    const given = [...signals].map((one) => {
      if (Object(one) === one && #aborted in (one as object)) return one as AbortSignal;
      throw new TypeError('AbortSignal.any() wants a list of signals');
    });
    const aborted = given.find((one) => one.#aborted);
    if (aborted !== undefined) return AbortSignal.abort(aborted.#reason);
    const signal = new AbortSignal(SECRET);
    signal.#sources = new Set(given.flatMap((one) => [...(one.#sources ?? [one])]));
    hostWork.steps += WORK_STEPS.call * signal.#sources.size;
    for (const source of signal.#sources) (source.#followers ??= new Set()).add(signal);
    return signal;
  }

  get aborted(): boolean {
    return this.#aborted;
  }

  get reason(): unknown {
    return this.#reason;
  }

  get onabort(): unknown {
    return this.#onabort;
  }

  /** A new handler takes the old one's place among the listeners. */
  set onabort(handler: unknown) {
    this.#onabort = typeof handler === 'function' ? handler : null;
    this.#callOnabort ??= (event) => Reflect.apply(this.#onabort as () => unknown, this, [event]);
    if (this.#onabort === null) super.removeEventListener('abort', this.#callOnabort);
    else super.addEventListener('abort', this.#callOnabort);
  }

  throwIfAborted(): void {
    if (this.#aborted) throw this.#reason;
  }

  #abort(reason: unknown, nowMs: number): void {
    if (this.#aborted) return;
    // Every listener must see all of these signals as aborted.
    const signals = [this, ...(this.#followers ?? [])];
    for (const signal of signals) signal.#mark(reason);
    for (const signal of signals) {
      const event = new Event('abort');
      const state = stateOf(event);
      state.isTrusted = true;
      state.timeStamp = nowMs;
      fire(signal, event);
    }
  }

  #mark(reason: unknown): void {
    this.#aborted = true;
    this.#reason = reason;
    // Otherwise a term's signal would hold on to the signal of every call in that term.
    for (const source of this.#sources ?? []) source.#followers?.delete(this);
  }
}

/** Tells a controller which clock stamps its event. */
export let setClock: (controller: AbortController, clock: Clock) => void;

/** Creates an {@link AbortSignal} and aborts it. */
export class AbortController {
  static {
    setClock = (controller, clock) => void (controller.#clock = clock);
  }

  readonly #signal = new AbortSignal(SECRET);
  #clock: Clock | undefined;

  get signal(): AbortSignal {
    return this.#signal;
  }

  abort(reason: unknown = abortError()): void {
    abort(this.#signal, reason, this.#clock?.now() ?? 0);
  }
}

/** `AbortSignal.timeout` on a node's clock. */
export function timeoutSignal(clock: Clock, delay: unknown): AbortSignal {
  if (typeof delay !== 'number') throw new TypeError('AbortSignal.timeout() wants a number of milliseconds');
  if (!(delay >= 0)) throw new RangeError(`AbortSignal.timeout() can't wait for ${delay} ms`);
  const signal = new AbortSignal(SECRET);
  // Created now, so that its stack has the line that set the timeout.
  const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
  clock.after(milliseconds(delay), () => abort(signal, reason, clock.now()));
  return signal;
}

function abortError(): Error {
  return new DOMException('This operation was aborted', 'AbortError');
}
