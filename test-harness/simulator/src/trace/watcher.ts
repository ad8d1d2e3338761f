/* Reads the state of instrumented code just before and after each change. */
import { cut } from './bounded.ts';
import type { Frame } from './call-stack.ts';
import type { ChangeLog, CodeNote } from './change-log.ts';

/** An expression that changes state. */
export interface ChangeSite {
  /** Its target, with `…` in place of each key: `nextIndex[…]`. */
  readonly name: string;
  /** It replaces the target's value, changes one of its entries, appends to it, or changes its size in another way. */
  readonly how: 'value' | 'entry' | 'push' | 'size';
}

/** Returns the target of a change, followed by the keys in its name, and by the key of an entry. */
export type Probe = () => readonly unknown[];

interface Reading {
  readonly name: string;
  readonly value: unknown;
  readonly text: string | undefined;
}

/** How many changes one site can note in a step. A loop may make millions. */
const MAX_REPEATS = 12;

/** In the steps that a trace leaves out, we stop watching a function or a change once it has run this often. */
const COMMON = 100;

/** How many lines of its stack a note keeps. */
const MAX_LINES = 2;

/** The text of a timer, a promise or a callback. Its change would tell the reader nothing. */
const OPAQUE = /^(?:…|\{(?:\w+: …(?:, )?)+\})$/;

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
  #isOmitted = false;
  readonly #counts = new Map<number | ChangeSite, number>();
  readonly #pending: (() => void)[] = [];

  begin(log: ChangeLog, isOmitted = false): void {
    this.isSkimming = this.#isOmitted = isOmitted;
    this.log = log;
    if (this.#counts.size > 0) this.#counts.clear();
  }

  /** True if a call needs no frame. Most calls only compute, and frames cost more than they do. */
  skips(start: number): boolean {
    return this.isSkimming && this.#isCommon(start);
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
    const note = (name: string, before?: string, after?: string): void =>
      log.add({ kind: 'changed', stack, name, before, after });
    const old = this.#read(site, probe);
    if (old === undefined) return;
    // The last note has no value, because the loop may go on and change it again.
    if (count === MAX_REPEATS) return note(old.name);
    this.#pending.push(() => {
      const now = this.#read(site, probe, old);
      if (now === undefined || OPAQUE.test(now.text ?? old.text ?? '')) return;
      if (now.name !== old.name) note(now.name, undefined, now.text);
      else if (now.text !== old.text) note(now.name, old.text, now.text);
      else if (!Object.is(now.value, old.value) && /…|items]/.test(now.text ?? ''))
        note(now.name, undefined, now.text);
    });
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
    this.isReading = true;
    try {
      const [target, ...keys] = probe();
      const name = site.name.replaceAll('…', () => textOf(keys.shift(), 1));
      const [suffix, value] = partOf(site.how, target, keys[0], old?.value) ?? [];
      if (suffix === undefined) return undefined;
      return { name: name + suffix, value, text: value === undefined ? undefined : textOf(value, 3) };
    } catch {
      // The target doesn't exist, or it's behind a getter.
      return undefined;
    } finally {
      this.isReading = false;
    }
  }
}

function stackAt(frame: Frame, line: number): number[] {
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

/** Formats a value. Unlike `preview`, it copes with all that code may hold, such as maps, timers and large buffers. */
function textOf(value: unknown, depth: number): string {
  if (typeof value === 'string')
    return JSON.stringify(value.length > 60 ? `${value.slice(0, 20)}…${value.slice(-36)}` : value);
  if (typeof value === 'function') return '…';
  if (typeof value !== 'object' || value === null) return String(value);
  if (ArrayBuffer.isView(value)) return `<${value.byteLength} bytes>`;
  if (Array.isArray(value) || value instanceof Set || value instanceof Map) {
    const size = Array.isArray(value) ? value.length : value.size;
    if (size > depth) return size === 1 ? '[1 item]' : `[${size} items]`;
    return `[${Array.from(value as Iterable<unknown>, (item) => textOf(item, depth - 1)).join(', ')}]`;
  }
  if (depth === 0 || (Object.getPrototypeOf(value) ?? Object.prototype) !== Object.prototype) return '…';
  const names = Object.keys(value);
  const fields = names.slice(0, 6).map((name) => {
    const field = Object.getOwnPropertyDescriptor(value, name) ?? {};
    return `${cut(name, 30)}: ${'value' in field ? textOf(field.value, depth - 1) : '…'}`;
  });
  return `{${fields.join(', ')}${names.length > fields.length ? ', …' : ''}}`;
}
