import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Lead, Occurrence } from './leads.ts';
import { formatMs } from '../text/index.ts';
import { cut, MAX_NAME } from '../trace/bounded.ts';
import { detailOf } from '../trace/detail.ts';
import { listNodes } from './list-nodes.ts';
import { say } from './words.ts';

/** One batch that a node submitted to its disk. */
export interface Write {
  readonly node: NodeId;
  /** Virtual time of the submission, in ms. */
  readonly atMs: number;
  /** What the node was handling at the time, if that is known. */
  readonly trigger: Sentence | '';
  /** Keys with their scope. The value `undefined` deletes a key. */
  readonly entries: readonly (readonly [key: string, value: unknown])[];
}

/** An explanation, and the events that it mentions. */
export interface Finding {
  readonly sentence: Sentence;
  readonly events: readonly Occurrence[];
}

/** A write that added a value to a disk, or removed the disk's last copy of it. */
export interface Move {
  readonly write: Write;
  readonly isDrop: boolean;
  readonly key: string;
}

/** How much of a new value a sentence quotes. */
const QUOTED_CHARACTERS = 160;
/** How much of an entry a sentence quotes to compare two disks. The difference may be anywhere in it. */
const COMPARED_CHARACTERS = 320;

/** After this many failed searches of a disk, we stop looking for substrings and compare only whole strings. */
const MAX_MISSES = 10;

/**
 * The maximum total size of the writes that we keep. Without a limit, code that rewrites its whole state on every
 * change would exhaust memory. If the limit is exceeded, we drop the whole history, because an incomplete one could
 * blame the wrong write.
 */
const MAX_BYTES = 48_000_000;

/** Remembers the disk writes of a run, to find the write that lost a value or brought it back. */
export class DiskHistory {
  #durable: Write[] = [];
  #lost: (readonly [write: Write, crashedAtMs: number])[] = [];
  readonly #pending = new Set<Write>();
  #bytes = 0;

  /** Records a write that isn't durable yet. */
  submitted(write: Write): void {
    this.#pending.add(write);
  }

  /** Records a write that has become durable. */
  kept(write: Write, bytes: number): void {
    this.#pending.delete(write);
    if (this.#hasRoom(bytes)) this.#durable.push(write);
  }

  /** Records a write that a crash has discarded. */
  lost(write: Write, bytes: number, crashedAtMs: number): void {
    this.#pending.delete(write);
    if (this.#hasRoom(bytes)) this.#lost.push([write, crashedAtMs]);
  }

  /**
   * Explains what happened to a value that should still exist.
   *
   * @param text occurs in every copy of the value, and nowhere else.
   * @param value its name in sentences.
   * @param untilMs ignores the writes from this time on.
   */
  explainLost(text: string, value: string, untilMs = Infinity): Finding | undefined {
    const all = this.movesOf(text);
    const moves = all.filter(({ write }) => write.atMs < untilMs);
    if (all.length === 0) return this.#explainUnwritten(text, value);
    if (moves.length === 0) return findingOf([say('written only later', { value })], []);
    const isPast = untilMs < Infinity;
    const nodes = holdersAfter(moves);
    const drops = moves.filter(({ isDrop }) => isDrop);
    const [first, last] = [drops[0], drops.at(-1)];
    if (first === undefined || last === undefined) {
      const drop = isPast ? undefined : this.#pendingDrop(nodes, text);
      if (drop !== undefined) {
        const dropping = say('being dropped', { node: drop.write.node, write: describeMove(drop) });
        return findingOf([say('still stored', { value, nodes }), dropping], [drop]);
      }
      const id = isPast ? 'stored then' : nodes.length === 1 ? 'only stored' : 'stored';
      return findingOf([say(id, { value, nodes })], []);
    }
    const dropped = { node: first.write.node, value, write: describeMove(first) };
    const parts = [
      say(first === last && nodes.length === 0 ? 'only copy dropped' : 'first dropped', dropped),
    ];
    if (nodes.length > 0) parts.push(say(isPast ? 'stored then' : 'still stored', { value, nodes }));
    else if (first !== last)
      parts.push(say('last dropped', { node: last.write.node, write: describeMove(last, false) }));
    const { events } = findingOf([], nodes.length > 0 || first === last ? [first] : [first, last]);
    const reuse = this.#explainReuse(moves[0]?.write ?? first.write, first.write, value);
    return {
      sentence: say('sentences', { parts: reuse === undefined ? parts : [...parts, reuse.sentence] }),
      events: [...events, ...(reuse?.events ?? [])],
    };
  }

  /**
   * Checks whether a node may have reused a version number. Suppose that the node lost value A in a crash, and then
   * stored value B under the same version. A client that had read A could then overwrite B without having seen it.
   */
  #explainReuse({ node, atMs: storedMs }: Write, drop: Write, value: string): Finding | undefined {
    for (const other of String(drop.trigger).match(/<[^<>\s]+>/g) ?? []) {
      const lost = this.#lost.findLast(
        ([write, atMs]) => write.node === node && atMs <= storedMs && contains(write.entries, other),
      );
      if (lost === undefined || this.copyOn(node, storedMs, other) !== undefined) continue;
      const [{ atMs: writtenMs }, atMs] = lost;
      return {
        sentence: say('seen, then lost', { other, node, at: formatMs(atMs), value }),
        events: [writtenMs, atMs].map((ms) => ({ node, atMs: ms })),
      };
    }
    return undefined;
  }

  /** Describes the last completed write that a node submitted at or before `untilMs`. */
  describeLastWrite(node: NodeId, untilMs = Infinity): Sentence | undefined {
    const write = this.#durable.findLast((one) => one.node === node && one.atMs <= untilMs);
    return write && say('last write', { node, at: formatMs(write.atMs), what: describeKeys(write) });
  }

  /** For each text, returns whether it is on a node's disk now. */
  holds(node: NodeId, texts: readonly string[]): boolean[] {
    const disk = new Map(this.#durable.flatMap((write) => (write.node === node ? write.entries : [])));
    const values = [...disk.values()].filter((value) => value !== undefined);
    const strings = stringsOf(values);
    // A text may be part of a longer string or of binary data. Searching for those is slow, so we limit the misses.
    let misses = 0;
    return texts.map((text) => {
      if (strings.has(text) || (misses < MAX_MISSES && contains(values, text))) return true;
      misses++;
      return false;
    });
  }

  /** Returns the write that removed the text from a node's disk, unless the node has stored the text again. */
  lastDrop(
    node: NodeId,
    text: string,
  ): { readonly atMs: number; readonly description: Sentence } | undefined {
    const move = this.movesOf(text).findLast(({ write }) => write.node === node);
    return move?.isDrop === true ? { atMs: move.write.atMs, description: describeMove(move) } : undefined;
  }

  /** Describes the write that a crash interrupted, or else the last one that the node finished. */
  describeCrash(node: NodeId, atMs: number): Sentence | undefined {
    const [lost] = this.#lost.findLast(([one, ms]) => one.node === node && ms === atMs) ?? [];
    const write = lost ?? this.#durable.findLast((one) => one.node === node && one.atMs <= atMs);
    if (write === undefined) return undefined;
    const values = { node, at: formatMs(atMs), written: formatMs(write.atMs), what: describeKeys(write) };
    return say(lost === undefined ? 'crashed after a write' : 'crashed in a write', values);
  }

  /**
   * Returns the entries that a node wrote during a period, with the contents that they had at a later boot. The
   * result is empty if a crash discarded one of those writes.
   */
  survivors(node: NodeId, fromMs: number, toMs: number, bootMs: number): Write['entries'] {
    const isDuring = (write: Write): boolean =>
      write.node === node && write.atMs >= fromMs && write.atMs <= toMs;
    if (this.#lost.some(([write]) => isDuring(write))) return [];
    const keys = new Set(
      this.#durable.filter(isDuring).flatMap(({ entries }) => entries.map(([key]) => key)),
    );
    const earlier = this.#durable.filter((write) => write.node === node && write.atMs < bootMs);
    const disk = new Map(earlier.flatMap(({ entries }) => entries));
    return [...disk].filter(([key, value]) => keys.has(key) && value !== undefined);
  }

  /** Returns the writes that added the text to a disk or removed it, in the order they were submitted. */
  movesOf(text: string): Move[] {
    const keysByNode = new Map<NodeId, Set<string>>();
    const moves: Move[] = [];
    for (const write of this.#durable) {
      const keys = keysByNode.get(write.node) ?? new Set<string>();
      keysByNode.set(write.node, keys);
      const [before] = keys;
      for (const [key, value] of write.entries) {
        if (value !== undefined && contains([key, value], text)) keys.add(key);
        else keys.delete(key);
      }
      const [after] = keys;
      if (before === undefined && after !== undefined) moves.push({ write, isDrop: false, key: after });
      if (before !== undefined && after === undefined) moves.push({ write, isDrop: true, key: before });
    }
    // Disks differ in speed, so a later write on one node may become durable before an earlier one on another.
    return moves.sort((a, b) => a.write.atMs - b.write.atMs);
  }

  /** Returns the writes to one key of a node's disk. The content of a deletion is `undefined`. */
  writesTo(node: NodeId, key: string): { readonly atMs: number; readonly content: unknown }[] {
    return this.#durable
      .filter((write) => write.node === node)
      .flatMap(({ atMs, entries }) =>
        entries.flatMap(([name, content]) => (name === key ? [{ atMs, content }] : [])),
      );
  }

  /** Returns the first write that removed a disk's last copy of the text. */
  firstDrop(text: string): Write | undefined {
    return this.movesOf(text).find(({ isDrop }) => isDrop)?.write;
  }

  /** True if the text has ever been on a disk. */
  wasStored(text: string): boolean {
    return this.#durable.some(({ entries }) => contains(entries, text));
  }

  /** True if the node submitted a write containing this text at the given time. */
  wroteAt(node: NodeId, atMs: number, text: string): boolean {
    return this.#durable.some(
      (write) => write.node === node && write.atMs === atMs && contains(write.entries, text),
    );
  }

  /** Finds a key on a node's disk that held the text just before `atMs`, and the write that stored it. */
  copyOn(
    node: NodeId,
    atMs: number,
    text: string,
  ): { readonly key: string; readonly write: Write } | undefined {
    const copies = new Map<string, Write>();
    for (const write of this.#durable) {
      if (write.node !== node || write.atMs >= atMs) continue;
      for (const [key, value] of write.entries) {
        if (value === undefined || !contains([key, value], text)) copies.delete(key);
        else if (!copies.has(key)) copies.set(key, write);
      }
    }
    const [first] = copies;
    return first === undefined ? undefined : { key: first[0], write: first[1] };
  }

  /** Returns what a key held on a node's disk just before a time. */
  contentOf(node: NodeId, key: string, atMs = Infinity): unknown {
    const writes = this.#durable.filter((write) => write.node === node && write.atMs < atMs);
    return writes.flatMap(({ entries }) => entries).findLast(([name]) => name === key)?.[1];
  }

  /** Names the first value that has too few copies, and the disks that hold or held it. */
  explainScarce({ values, copies }: Lead & { readonly kind: 'scarce' }, nowMs: number): Finding | undefined {
    for (const { key, text: value } of values) {
      const moves = this.movesOf(value);
      const nodes = holdersAfter(moves);
      // If no disk has the text, the value may be stored in another encoding.
      if (nodes.length === 0 || nodes.length >= copies) continue;
      const drop = moves.findLast(({ write }) => !nodes.includes(write.node));
      const parts = [
        say('few copies', { key, value, nodes }),
        drop === undefined
          ? say('no other copy', {})
          : say('copy dropped', { node: drop.write.node, write: describeMove(drop, false) }),
      ];
      const { sentence, events } = findingOf(parts, moves);
      // The disks were measured at this instant, so the timeline doesn't need the latest calls.
      return { sentence, events: [{ atMs: nowMs }, { atMs: nowMs }, ...events] };
    }
    return undefined;
  }

  /**
   * Finds the key under which another node stores the text, and describes what this node has under that key.
   *
   * @param ifAbsent whether to say anything if this node doesn't have the key.
   */
  describeDifference(node: NodeId, text: string, ifAbsent = true): Sentence[] {
    const [other] = holdersAfter(this.movesOf(text));
    const key = other === undefined ? undefined : this.copyOn(other, Infinity, text)?.key;
    if (other === undefined || key === undefined) return [];
    const [content, theirs] = [node, other].map((one) => {
      const value = this.contentOf(one, key);
      return value === undefined ? undefined : detailOf(value, COMPARED_CHARACTERS);
    });
    if (theirs === undefined || content === theirs) return [];
    // If the key holds nothing but the value, quoting its contents adds no information.
    if (content === undefined)
      return !ifAbsent || theirs === JSON.stringify(text)
        ? []
        : [say('holds nothing', { key, node, other, theirs })];
    return [say('holds instead', { key, node, content, other, theirs })];
  }

  /** Finds an unfinished write that overwrites a node's copy of the text without storing it under another key. */
  #pendingDrop(holders: readonly NodeId[], text: string): Move | undefined {
    for (const node of holders) {
      const key = this.copyOn(node, Infinity, text)?.key;
      const own = [...this.#pending].filter((write) => write.node === node);
      const write = own.find(({ entries }) => entries.some(([name]) => name === key));
      if (key !== undefined && write !== undefined && !own.some(({ entries }) => contains(entries, text)))
        return { write, key, isDrop: true };
    }
    return undefined;
  }

  #hasRoom(bytes: number): boolean {
    this.#bytes += bytes;
    if (this.#bytes <= MAX_BYTES) return true;
    this.#durable = [];
    this.#lost = [];
    return false;
  }

  #explainUnwritten(text: string, value: string): Finding | undefined {
    const lost = this.#lost.findLast(([{ entries }]) =>
      entries.some(([key, item]) => contains([key, item], text)),
    );
    // Some parts of some labs use no disk at all.
    if (lost === undefined)
      return this.#durable.length === 0 ? undefined : findingOf([say('never written', { value })], []);
    const [{ node }, atMs] = lost;
    return {
      sentence: say('lost in a crash', { value, node, at: formatMs(atMs) }),
      events: [{ node, atMs }],
    };
  }
}

/** Returns the nodes that still have a value on disk after these moves. */
export function holdersAfter(moves: readonly Move[]): NodeId[] {
  const latest = new Map(moves.map(({ write, isDrop }) => [write.node, isDrop]));
  return listNodes([...latest].flatMap(([node, isDrop]) => (isDrop ? [] : [node])));
}

/** Says when and why a write added or dropped a value. With `quotes`, it includes the key's new content. */
export function describeMove({ write, key, isDrop }: Move, quotes = true): Sentence {
  const values = { at: formatMs(write.atMs), trigger: write.trigger, key };
  const [, content] = write.entries.find(([name]) => name === key) ?? [];
  if (!isDrop) return say('wrote', values);
  if (content === undefined) return say('deleted', values);
  return quotes
    ? say('overwrote', { ...values, content: detailOf(content, QUOTED_CHARACTERS) })
    : say('replaced', values);
}

/** Names the keys of a write. */
export function describeKeys({ entries }: Write): Sentence {
  const keys = entries.map(([key]) => cut(key, MAX_NAME));
  const ends = { first: keys[0] ?? '', last: keys.at(-1) ?? '' };
  return keys.length === 1 ? say('one key', ends) : say('several keys', { ...ends, count: keys.length });
}

/** Collects all strings in plain data. */
function stringsOf(value: unknown, strings = new Set<string>()): Set<string> {
  if (typeof value === 'string') strings.add(value);
  else if (typeof value === 'object' && value !== null && !(value instanceof Uint8Array))
    for (const item of Object.values(value)) stringsOf(item, strings);
  return strings;
}

/** Joins sentences into a finding whose events are these moves. */
export function findingOf(parts: readonly Sentence[], moves: readonly Move[]): Finding {
  return {
    sentence: say('sentences', { parts }),
    events: moves.map(({ write: { node, atMs } }) => ({ node, atMs })),
  };
}

/** True if the text occurs in plain data: in a string, in a key, or as ASCII in bytes. */
export function contains(value: unknown, text: string): boolean {
  if (typeof value === 'string') return value.includes(text);
  if (typeof value !== 'object' || value === null) return false;
  if (Array.isArray(value)) return value.some((item) => contains(item, text));
  if (value instanceof Uint8Array) return containsAscii(value, text);
  return Object.entries(value).some(([key, item]) => key.includes(text) || contains(item, text));
}

function containsAscii(bytes: Uint8Array, text: string): boolean {
  const codes = Array.from(text, (character) => character.charCodeAt(0));
  const [first] = codes;
  if (first === undefined) return true;
  for (let at = bytes.indexOf(first); at >= 0; at = bytes.indexOf(first, at + 1))
    if (codes.every((code, i) => bytes[at + i] === code)) return true;
  return false;
}
