import type { Arrival } from '../suite/arrival.ts';
import type { Call } from './call.ts';
import type { NodeWork } from './node-work.ts';
import { CODE } from './world.ts';

/** Deep enough to reach the kind of a command in the first entry of a request. */
const DEPTH = 4;
/** Matches a field's name, or a constant such as `put-if`. Ids, keys and values contain digits or other signs. */
const WORD = /^[a-z][a-z_-]{0,23}$/i;

/** The duplicates that a script has made. It doesn't see them arrive. */
const DUPLICATES = new WeakSet<NodeWork>();

/** What a node must do about an event that a script has seen. */
export interface EventWatch {
  readonly isHeld: boolean;
  /** Wakes the script. */
  readonly notify: () => void;
}

/** Shows each event to a script, just before its node handles it. See `ScriptWorld.watch`. */
export class Arrivals {
  readonly #listener: (arrival: Arrival) => void;
  readonly #later: (act: () => void) => void;
  readonly #skipsFault: () => boolean;
  readonly #requests = new WeakMap<Call, string>();

  /**
   * @param later schedules a step of the script.
   * @param skipsFault returns true if shrinking has left the next fault out.
   */
  constructor(
    listener: (arrival: Arrival) => void,
    later: (act: () => void) => void,
    skipsFault: () => boolean,
  ) {
    this.#listener = listener;
    this.#later = later;
    this.#skipsFault = skipsFault;
  }

  /** Called when an event reaches its node. */
  meet(work: NodeWork): EventWatch | undefined {
    const kind = DUPLICATES.has(work) ? undefined : this.#kindOf(work);
    if (kind === undefined) return undefined;
    let isHeld = false;
    let wake: (() => void) | undefined;
    this.#listener({
      node: work.node.id,
      from: work.from?.id,
      scope: work.message?.call.scope,
      type: work.code === CODE.request ? 'request' : work.code === CODE.reply ? 'reply' : 'disk',
      method: work.what,
      kind,
      handled: () => new Promise((resolve) => (wake = resolve)),
      hold: () => {
        if (this.#skipsFault()) return () => undefined;
        isHeld = true;
        work.noteHeld();
        return () => work.deliver();
      },
      copy: () => {
        const copy = work.duplicate();
        return () => {
          const duplicate = this.#skipsFault() ? undefined : copy?.duplicate();
          if (duplicate !== undefined) DUPLICATES.add(duplicate);
          duplicate?.deliver();
        };
      },
    });
    return { isHeld, notify: () => wake && this.#later(wake) };
  }

  #kindOf(work: NodeWork): string | undefined {
    const { code, kind, message } = work;
    if (code === CODE.disk) return kind;
    if (message === undefined) return undefined;
    const shape = shapeOf(message.content, DEPTH);
    if (code === CODE.request) this.#requests.set(message.call, shape);
    return code === CODE.request
      ? `${kind} ${shape}`
      : `${kind} ${this.#requests.get(message.call) ?? ''} ${shape}`;
  }
}

/** Describes plain data by its fields, flags and constants, and by which of its lists are empty. */
export function shapeOf(value: unknown, depth: number): string {
  if (typeof value === 'boolean' || value === undefined || value === null) return String(value);
  if (typeof value === 'string') return WORD.test(value) ? value : '';
  if (typeof value !== 'object' || depth === 0) return '';
  if (Array.isArray(value)) return value.length === 0 ? '[]' : `[${shapeOf(value[0], depth - 1)}…]`;
  if (Object.getPrototypeOf(value) !== Object.prototype) return '';
  // This runs for each message of a watched run, so it makes no lists.
  let fields = '';
  for (const name in value) {
    if (!WORD.test(name)) continue;
    const field = `${name}:${shapeOf(Reflect.get(value, name), depth - 1)}`;
    fields = fields === '' ? field : `${fields},${field}`;
  }
  return `{${fields}}`;
}
