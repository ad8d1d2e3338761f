import type { NodeId } from '@lockstep/api';
import { Sentence } from '@lockstep/sentences';
import { cut, withEnd } from './bounded.ts';
import type { ContentText } from './content-texts.ts';
import { detailOf, MAX_DETAIL } from './detail.ts';
import type { TraceEvent } from './event.ts';
import type { Recorder } from './recorder.ts';
import { say } from './words.ts';

/**
 * A change in a node's state. From this event and virtual time on, `name` has `value`. Null removes it. `news`
 * describes the change as a predicate: `votes for n3 in term 2`.
 *
 * The part of the name before the first slash is its group. Labs can add groups to these:
 *
 * - `timers` and `machine`
 * - `disk`: durable entries
 * - `writing`: pending writes
 * - `network`: nodes that it can't reach
 * - `storage`: its data in shared storage
 * - `operations`: its clients' pending operations
 */
export type StateChange = readonly [
  sequence: number,
  atUs: number,
  node: NodeId,
  name: string,
  value: string | null,
  news?: string,
];

/**
 * How many changes a recording keeps. When there are twice this many, the older half is merged into one initial
 * state. With its phrase and its JSON, a change needs about 1 KB, and a run child has 256 MiB for the whole recording.
 */
const CAPACITY = 100_000;

/** The maximum length of a name, a shortened value, or the start of a change's description. */
const MAX_VALUE = 200;

/**
 * The limit on the total length of the long values in a recording. If it's exceeded, the oldest are shortened first.
 */
const LONG_VALUES = 2_000_000;

/** The state that holds the full content of a node's latest message, if the trace abbreviates it. */
export const RECEIVED = 'message/received';

/**
 * After this many messages, only previews are kept. More than that is a message storm, and the details would fill the
 * heap.
 */
const DETAILED_MESSAGES = 50_000;

/** These states survive a crash. */
const DURABLE = /^(disk|network|storage)\//;

/** This state is set while a node is down. */
const DOWN = 'machine/down';

/** Records every change in the nodes' states, alongside the trace. */
export class StateRecorder {
  readonly #recorder: Recorder;
  readonly #now = new Map<NodeId, Map<string, string>>();
  #changes: StateChange[] = [];
  #foldAt = 2 * CAPACITY;
  #messages = 0;
  /** The last trace event before the current simulation event. */
  #before = 0;
  /**
   * Tracks the long values added since the last shortening: their total length, and the index of the first change
   * that may hold one.
   */
  #long = { characters: 0, from: 0 };

  readonly #nowUs: () => number;

  /** @param nowUs returns the virtual time. */
  constructor(recorder: Recorder, nowUs: () => number) {
    this.#recorder = recorder;
    this.#nowUs = nowUs;
  }

  /** Starts a simulation event. All changes until the next call belong to it. */
  begin(): void {
    this.#before = this.#recorder.sequence;
  }

  /** Sets a value in a node's state. `undefined` removes it. */
  set(node: NodeId, name: string, value: unknown, news?: string | Sentence): void {
    const shortName = cut(name, MAX_VALUE);
    const sentence = value === undefined || isText(value) ? value : detailOf(value);
    const text = sentence === undefined ? undefined : cut(String(sentence), MAX_DETAIL);
    // Labs show many values again after each event. Storing their phrases each time would be slow.
    const before = this.#now.get(node)?.get(shortName);
    if (before === text) return;
    this.#recorder.history?.stateChanged(node, this.#nowUs(), shortName, before, text);
    this.#setText(
      node,
      shortName,
      sentence === undefined ? sentence : this.#recorder.phrases.add(sentence, text),
      news,
    );
  }

  /** The node starts to handle a message with this content. */
  received(node: NodeId, content: unknown, text: ContentText): void {
    if (++this.#messages > DETAILED_MESSAGES) return this.#setText(node, RECEIVED, undefined);
    const detail = text.detail(content);
    this.#setText(node, RECEIVED, detail === text.preview ? undefined : detail);
  }

  /** Removes everything that isn't durable, and marks the node as down until `boot`. */
  crash(node: NodeId): void {
    for (const name of this.#now.get(node)?.keys() ?? [])
      if (!DURABLE.test(name)) this.#setText(node, name, undefined);
    this.set(node, DOWN, say('down', {}));
  }

  boot(node: NodeId): void {
    this.#setText(node, DOWN, undefined);
  }

  /** Returns all changes, oldest first. Changes before the first of these events are moved to that event. */
  changesSince(events: readonly TraceEvent[]): readonly StateChange[] {
    const first = events[0]?.sequence ?? 0;
    return this.#changes[0] === undefined || this.#changes[0][0] >= first
      ? this.#changes
      : folded(this.#changes, first);
  }

  #setText(node: NodeId, name: string, text: string | undefined, news?: string | Sentence): void {
    let held = this.#now.get(node);
    if (held === undefined) this.#now.set(node, (held = new Map()));
    if (held.get(name) === text) return;
    if (text === undefined) held.delete(name);
    else held.set(name, text);
    const { sequence } = this.#recorder;
    const anchor = sequence > this.#before ? this.#before + 1 : sequence;
    const change = [anchor, this.#nowUs(), node, name, text ?? null] as const;
    this.#changes.push(news === undefined ? change : [...change, this.#newsText(news)]);
    if (this.#changes.length > this.#foldAt) this.#foldOlderHalf();
    if (text !== undefined && text.length > MAX_VALUE) this.#long.characters += text.length;
    if (this.#long.characters > LONG_VALUES)
      this.#long = { characters: 0, from: shortenOldValues(this.#changes, LONG_VALUES, this.#long.from) };
  }

  #newsText(news: string | Sentence): string {
    return this.#recorder.phrases.add(news, withEnd(cut(String(news), MAX_VALUE), String(news)));
  }

  #foldOlderHalf(): void {
    const kept = folded(this.#changes, this.#changes.at(-CAPACITY)?.[0] ?? 0);
    const used = new Set(kept.flatMap(textsOf));
    for (const text of this.#changes.flatMap(textsOf))
      if (!used.has(text)) this.#recorder.phrases.remove(text);
    this.#changes = kept;
    // Little is saved if the values are all still set, or if one event has set them.
    this.#foldAt = 2 * Math.max(CAPACITY, kept.length);
    this.#long.from = 0;
  }
}

function textsOf([, , , , value, news]: StateChange): string[] {
  return [value ?? '', news ?? ''];
}

/**
 * Shortens long values in place, except for the newest ones that fit into `characters`. Returns the index of the first
 * change that may still be long.
 *
 * @param from the changes before this index are short already.
 */
export function shortenOldValues(changes: StateChange[], characters: number, from = 0): number {
  let [left, first] = [characters, changes.length];
  for (let i = changes.length - 1; i >= from; i--) {
    const [sequence = 0, atUs = 0, node = '', name = '', value = null, news] = changes[i] ?? [];
    if (value === null || value.length <= MAX_VALUE) continue;
    left -= value.length;
    if (left >= 0) {
      first = i;
      continue;
    }
    // A plain slice would keep the long string in memory.
    const short = [sequence, atUs, node, name, cut(value, MAX_VALUE).split('').join('')] as const;
    changes[i] = news === undefined ? short : [...short, news];
  }
  return first;
}

function isText(value: unknown): value is string | Sentence {
  return typeof value === 'string' || (typeof value === 'object' && value !== null && Sentence.isOne(value));
}

/** Collapses all changes before the event `first` into a single change for each value that existed at that point. */
function folded(changes: readonly StateChange[], first: number): StateChange[] {
  const start = changes.findIndex(([sequence]) => sequence >= first);
  const held = new Map<string, StateChange>();
  for (const [, atUs, node, name, value] of start < 0 ? changes : changes.slice(0, start)) {
    const key = `${node} ${name}`;
    if (value === null) held.delete(key);
    else held.set(key, [first, atUs, node, name, value]);
  }
  return [...held.values(), ...(start < 0 ? [] : changes.slice(start))];
}
