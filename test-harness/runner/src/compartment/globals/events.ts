/* The platform's events, as in Node: a target has no parent, so nothing bubbles. */
import { hostWork, WORK_STEPS } from '@lockstep/simulator/world';
import { DOMException } from './exception.ts';

/** What a dispatch changes about an event. */
interface EventState {
  type: string;
  bubbles: boolean;
  cancelable: boolean;
  timeStamp: number;
  isTrusted: boolean;
  target: EventTarget | null;
  isInDispatch: boolean;
  isPassive: boolean;
  isPrevented: boolean;
  propagation: 'goes on' | 'stopped' | 'stopped at once';
}

interface EventInit {
  readonly bubbles?: unknown;
  readonly cancelable?: unknown;
  readonly composed?: unknown;
  readonly detail?: unknown;
}

/** Gives the harness an event's state. Code under test can't import this. */
export let stateOf: (event: Event) => EventState;

/** The platform's `Event`. */
export class Event {
  static readonly NONE = 0;
  static readonly CAPTURING_PHASE = 1;
  static readonly AT_TARGET = 2;
  static readonly BUBBLING_PHASE = 3;

  static {
    stateOf = (event) => event.#state;
  }

  readonly #state: EventState;
  readonly #composed: boolean;

  constructor(type: unknown, init?: EventInit | null) {
    if (type === undefined) throw new TypeError('an Event needs a type');
    this.#composed = Boolean(init?.composed);
    this.#state = {
      type: String(type as string),
      bubbles: Boolean(init?.bubbles),
      cancelable: Boolean(init?.cancelable),
      timeStamp: 0,
      isTrusted: false,
      target: null,
      isInDispatch: false,
      isPassive: false,
      isPrevented: false,
      propagation: 'goes on',
    };
  }

  get type(): string {
    return this.#state.type;
  }

  get bubbles(): boolean {
    return this.#state.bubbles;
  }

  get cancelable(): boolean {
    return this.#state.cancelable;
  }

  get composed(): boolean {
    return this.#composed;
  }

  get timeStamp(): number {
    return this.#state.timeStamp;
  }

  get isTrusted(): boolean {
    return this.#state.isTrusted;
  }

  get target(): EventTarget | null {
    return this.#state.target;
  }

  get srcElement(): EventTarget | null {
    return this.#state.target;
  }

  get currentTarget(): EventTarget | null {
    return this.#state.isInDispatch ? this.#state.target : null;
  }

  get eventPhase(): number {
    return this.#state.isInDispatch ? Event.AT_TARGET : Event.NONE;
  }

  get defaultPrevented(): boolean {
    return this.#state.isPrevented;
  }

  get returnValue(): boolean {
    return !this.#state.isPrevented;
  }

  get cancelBubble(): boolean {
    return this.#state.propagation !== 'goes on';
  }

  set cancelBubble(isStopped: unknown) {
    if (isStopped) this.stopPropagation();
  }

  composedPath(): EventTarget[] {
    return this.currentTarget === null ? [] : [this.currentTarget];
  }

  preventDefault(): void {
    if (this.#state.cancelable && !this.#state.isPassive) this.#state.isPrevented = true;
  }

  stopPropagation(): void {
    if (this.#state.propagation === 'goes on') this.#state.propagation = 'stopped';
  }

  stopImmediatePropagation(): void {
    this.#state.propagation = 'stopped at once';
  }

  initEvent(type: unknown, bubbles?: unknown, cancelable?: unknown): void {
    if (this.#state.isInDispatch) return;
    Object.assign(this.#state, {
      type: String(type),
      bubbles: Boolean(bubbles),
      cancelable: Boolean(cancelable),
    });
  }
}

/** The platform's `CustomEvent`. */
export class CustomEvent extends Event {
  readonly #detail: unknown;

  constructor(type: unknown, init?: EventInit | null) {
    super(type, init);
    this.#detail = init?.detail ?? null;
  }

  get detail(): unknown {
    return this.#detail;
  }
}

interface ListenerOptions {
  readonly capture?: unknown;
  readonly once?: unknown;
  readonly passive?: unknown;
  readonly signal?: EventTarget & { readonly aborted: boolean };
}

/** One call of `addEventListener`. */
interface Registration {
  readonly type: string;
  readonly listener: object;
  readonly isCapture: boolean;
  readonly isOnce: boolean;
  readonly isPassive: boolean;
  /** Unsubscribes from the signal in the options. */
  release?: () => void;
}

/** Dispatches the harness's own event. Unlike `dispatchEvent`, code under test can't override this. */
export let fire: (target: EventTarget, event: Event) => void;

/** The platform's `EventTarget`. */
export class EventTarget {
  static {
    fire = (target, event) => target.#dispatch(event);
  }

  /** In the order of their calls. */
  readonly #registrations = new Set<Registration>();
  /** A signal has a listener for each call in flight, so adding and removing one must not search them all. */
  readonly #byListener = new Map<unknown, Registration[]>();

  addEventListener(type: unknown, listener: unknown, options?: unknown): void {
    if (listener === null || listener === undefined) return;
    if (Object(listener) !== listener) throw new TypeError('addEventListener() wants a function to call');
    const [name, { capture, once, passive, signal }] = [String(type), optionsOf(options)];
    if (signal?.aborted === true || this.#find(name, listener, capture) !== undefined) return;
    const registration: Registration = {
      type: name,
      listener,
      isCapture: Boolean(capture),
      isOnce: Boolean(once),
      isPassive: Boolean(passive),
    };
    if (signal !== undefined) {
      const remove = (): void => this.#remove(registration);
      signal.addEventListener('abort', remove);
      registration.release = () => signal.removeEventListener('abort', remove);
    }
    this.#registrations.add(registration);
    this.#byListener.getOrInsert(listener, []).push(registration);
  }

  removeEventListener(type: unknown, listener: unknown, options?: unknown): void {
    const registration = this.#find(String(type), listener, optionsOf(options).capture);
    if (registration !== undefined) this.#remove(registration);
  }

  dispatchEvent(event: unknown): boolean {
    if (!(event instanceof Event)) throw new TypeError('dispatchEvent() wants an Event');
    const state = stateOf(event);
    if (state.isInDispatch)
      throw new DOMException('The event is already being dispatched', 'InvalidStateError');
    state.isTrusted = false;
    this.#dispatch(event);
    return !state.isPrevented;
  }

  #find(type: string, listener: unknown, capture: unknown): Registration | undefined {
    return this.#byListener
      .get(listener)
      ?.find((one) => one.type === type && one.isCapture === Boolean(capture));
  }

  #remove(registration: Registration): void {
    if (!this.#registrations.delete(registration)) return;
    const siblings = this.#byListener.get(registration.listener) ?? [];
    if (siblings.length === 1) this.#byListener.delete(registration.listener);
    else siblings.splice(siblings.indexOf(registration), 1);
    registration.release?.();
  }

  #dispatch(event: Event): void {
    const state = stateOf(event);
    state.target = this;
    state.isInDispatch = true;
    // A listener that is added during the dispatch isn't called, and neither is one that is removed.
    for (const registration of Array.from(this.#registrations)) {
      hostWork.steps += WORK_STEPS.call;
      if (state.propagation === 'stopped at once') break;
      if (registration.type !== state.type || !this.#registrations.has(registration)) continue;
      if (registration.isOnce) this.#remove(registration);
      state.isPassive = registration.isPassive;
      call(registration.listener, this, event);
    }
    state.isInDispatch = state.isPassive = false;
    state.propagation = 'goes on';
  }
}

const NO_OPTIONS: ListenerOptions = {};

function optionsOf(given: unknown): ListenerOptions {
  if (given === undefined || given === null) return NO_OPTIONS;
  return typeof given === 'object' ? given : { capture: given };
}

function call(listener: object, target: EventTarget, event: Event): void {
  try {
    if (typeof listener === 'function') Reflect.apply(listener, target, [event]);
    else (listener as { handleEvent?: (event: Event) => void }).handleEvent?.(event);
  } catch (error) {
    // If a listener throws, the others still run. The unhandled rejection then crashes the node.
    void Promise.reject(error as Error);
  }
}
