/* Reads the state of instrumented code just before and after each change. */
import type { Frame } from './call-stack.ts';
import type { ChangeLog, CodeNote } from './change-log.ts';
import type { FieldWatcher } from './field-watcher.ts';
import { changedParts, partsOf } from './in-place.ts';
import { textOf } from './value-text.ts';

/** An expression that changes state. */
export interface ChangeSite {
  /** Its target, with `…` in place of each key: `nextIndex[…]`. */
  readonly name: string;
  /** It replaces the target's value, changes one of its entries, appends to it, or changes its size in another way. */
  readonly how: 'value' | 'entry' | 'push' | 'size';
  /** It can change any of the target's fields or elements, as `Object.assign` and `sort` do. */
  readonly isInPlace?: true;
}

/**
 * Returns the target of a change, followed by the keys in its name. Two values come last: the key of an entry or
 * the object whose part is assigned, and `this` if the target's path starts there.
 */
export type Probe = () => readonly unknown[];

interface Reading {
  readonly name: string;
  readonly value: unknown;
  readonly text: string | undefined;
}

type Note = (name: string, before?: string, after?: string) => void;

/** How many changes one site can note in a step. A loop may make millions. */
const MAX_REPEATS = 12;

/** In the steps that a trace leaves out, we stop watching a function or a change once it has run this often. */
const COMMON = 100;

/** How many lines of its stack a note keeps. */
const MAX_LINES = 2;

/** The text of a timer, a promise or a callback. Its change would tell the reader nothing. */
export const OPAQUE = /^(?:…|\{(?:\w+: …(?:, )?)+\})$/;

/** Writes the notes of instrumented code. */
export class Watcher {
  /** Set during a node's step. */
  log: ChangeLog | undefined = undefined;
  /** While this is set, the code's functions refuse to start. So a getter or a proxy never notices that we look. */
  isReading = false;
  /** Set during a step that the trace leaves out. */
  isSkimming = false;
  /** How often each function or change has run in such steps, by its statement. */
  skimmed: number[] = [];
  /** Present if the run records a history. */
  fields: FieldWatcher | undefined = undefined;
  #isOmitted = false;
  readonly #counts = new Map<number | ChangeSite, number>();
  readonly #pending: (() => void)[] = [];

  begin(log: ChangeLog | undefined, isOmitted = false): void {
    this.isSkimming = this.#isOmitted = isOmitted;
    this.log = log;
    if (this.#counts.size > 0) this.#counts.clear();
  }

  /** True if a call needs no frame. Most calls only compute, and frames cost more than they do. */
  skips(start: number): boolean {
    return this.isSkimming && this.#isCommon(start) && this.fields?.isListening !== true;
  }

  /** Code that polls does its real work in steps that the trace leaves out. So their rare changes still count. */
  ignores(site: number): boolean {
    return this.log === undefined || (this.#isOmitted && this.#isCommon(site));
  }

  #isCommon(statement: number): boolean {
    return (this.skimmed[statement] = (this.skimmed[statement] ?? 0) + 1) > COMMON;
  }

  /** A fact names a line of this function, so it always gets a frame. */
  acts(start: number): void {
    this.skimmed[start] = -Infinity;
  }

  /** The code has left at the condition on this line, or has skipped its branch. */
  decided(frame: Frame, kind: CodeNote['kind'], line: number): void {
    if (this.log !== undefined && !this.#isOmitted && this.#count(line) === 1)
      this.log.add({ kind, stack: stackAt(frame, line) });
  }

  /** A change is about to happen. */
  watch(frame: Frame, line: number, site: ChangeSite, probe: Probe): void {
    const { log } = this;
    const count = this.#count(site);
    if (log === undefined || count > MAX_REPEATS) return;
    const stack = stackAt(frame, line);
    const note: Note = (name, before, after) => log.add({ kind: 'changed', stack, name, before, after });
    if (site.isInPlace) return this.#watchParts(site, probe, note);
    const old = this.#read(site, probe);
    if (old === undefined) return;
    // The last note has no value, because the loop may go on and change it again.
    if (count === MAX_REPEATS) return note(old.name);
    this.#pending.push(() => {
      const now = this.#read(site, probe, old);
      if (now !== undefined) noteDifference(old, now, note);
    });
  }

  #watchParts(site: ChangeSite, probe: Probe, note: Note): void {
    const old = this.quietly(() => {
      const [target, ...keys] = probe();
      if (holdsCallbacks(target)) return undefined;
      return { target, name: nameWith(site, keys), parts: partsOf(target) };
    });
    if (old === undefined) return;
    const compare = (): void => {
      for (const [suffix, before, after] of changedParts(old.parts, partsOf(old.target))) {
        const name = (old.name + suffix).replace(/^this\./, '');
        noteDifference(readingOf(name, before), readingOf(name, after), note);
      }
    };
    this.#pending.push(() => this.quietly(compare));
  }

  /** Calls `finish` once the change that the code has announced has happened. */
  afterChange(finish: () => void): void {
    this.#pending.push(finish);
  }

  /** The code has moved on, so the changes that it announced have happened. */
  settle(): void {
    if (this.#pending.length > 0) for (const finish of this.#pending.splice(0)) finish();
  }

  #count(key: number | ChangeSite): number {
    const count = (this.#counts.get(key) ?? 0) + 1;
    this.#counts.set(key, count);
    return count;
  }

  #read(site: ChangeSite, probe: Probe, old?: Reading): Reading | undefined {
    return this.quietly(() => {
      const [target, ...keys] = probe();
      if (holdsCallbacks(target)) return undefined;
      const name = nameWith(site, keys);
      const [suffix, value] = partOf(site.how, target, keys[0], old?.value) ?? [];
      return suffix === undefined ? undefined : readingOf(name + suffix, value);
    });
  }

  /** Looks at the code's state without running any of the code. */
  quietly<T>(read: () => T): T | undefined {
    this.isReading = true;
    try {
      return read();
    } catch {
      // The target doesn't exist, or it's behind a getter.
      return undefined;
    } finally {
      this.isReading = false;
    }
  }
}

/** Fills in the keys of a site's name, and removes them from the list. */
export function nameWith(site: ChangeSite, keys: unknown[]): string {
  return site.name.replaceAll('…', () => textOf(keys.shift(), 1));
}

function readingOf(name: string, value: unknown): Reading {
  return { name, value, text: value === undefined ? undefined : textOf(value, 3) };
}

function noteDifference(old: Reading, now: Reading, note: Note): void {
  if (OPAQUE.test(now.text ?? old.text ?? '')) return;
  // Two values can differ in a part that their texts leave out.
  const isAbridged = /…|items]/.test(now.text ?? '');
  if (now.name !== old.name) note(now.name, undefined, now.text);
  else if (now.text !== old.text) note(now.name, old.text, now.text);
  else if (isAbridged && !Object.is(now.value, old.value)) note(now.name, undefined, now.text);
}

/** True for a list of waiters or listeners. That it grows or shrinks would tell the reader nothing. */
export function holdsCallbacks(value: unknown): boolean {
  const first: unknown =
    value instanceof Set ? value.values().next().value : Array.isArray(value) && value[0];
  return typeof first === 'function';
}

/** Returns a line of the running function, and the line that called that function. */
export function stackAt(frame: Frame, line: number): number[] {
  return frame.lines(MAX_LINES).with(0, line);
}

/** Returns the part of a target that changes. The code's own classes report their changes themselves. */
function partOf(
  how: ChangeSite['how'],
  target: unknown,
  key: unknown,
  old: unknown,
): [suffix: string, value: unknown] | undefined {
  if (how === 'value') return ['', target];
  if (Array.isArray(target)) {
    const last = target.length - 1;
    return how === 'push' && old === last ? [`[${last}]`, target[last]] : ['.length', target.length];
  }
  if (!(target instanceof Map || target instanceof Set)) return undefined;
  if (how !== 'entry') return ['.size', target.size];
  return target instanceof Map
    ? [`[${textOf(key, 1)}]`, target.get(key)]
    : [`.has(${textOf(key, 1)})`, target.has(key)];
}
