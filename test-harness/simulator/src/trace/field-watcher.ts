/* Feeds a history with the changes of instrumented code. Unlike the notes for a report, it skips no step. */
import { Aliases } from './aliases.ts';
import type { Frame } from './call-stack.ts';
import {
  isContainer,
  isPlain,
  keysOf,
  partAt,
  sampleOf,
  shallowCopy,
  sizeOf,
  suffixOf,
} from './containers.ts';
import type { FieldName } from './field-name.ts';
import type { HistoryRecorder } from './history.ts';
import { MAX_COMPARED_PARTS, ReadBudget } from './read-budget.ts';
import { textOf } from './value-text.ts';
import {
  holdsCallbacks,
  nameWith,
  OPAQUE,
  stackAt,
  type ChangeSite,
  type Probe,
  type Watcher,
} from './watcher.ts';

/** How many levels of two values we compare. */
const MAX_DEPTH = 4;

/** How deep inside another value we look for the field, as in `state = {...state, votedFor}`. */
const HOLDER_DEPTH = 2;

/**
 * A property, or a variable that a closure keeps, gets its first value. `isState` is false for a constant that may only
 * name a value from elsewhere, as in `const term = this.term`. The owner is the instance that has the property.
 */
export type Declaration = readonly [name: string, line: number, isState: boolean, owner?: unknown];

/** Watches one field, or all of them. */
export class FieldWatcher {
  readonly #history: HistoryRecorder;
  readonly #watcher: Watcher;
  readonly #field: FieldName | undefined;
  readonly #head: string;
  /**
   * True if the code neither declares nor changes the field by its name. Only then do we look for it inside lists.
   * Otherwise the history of a server's `term` would drown in the terms of its log's entries.
   */
  readonly #searchesLists: boolean;
  readonly #aliases = new Aliases();
  /** For each site that has run: whether its name concerns the field. */
  readonly #concerns = new Map<ChangeSite, boolean>();
  /** The line whose change is being compared, and its caller. */
  #stack: readonly number[] = [];
  #kind: 'change' | 'initial' = 'change';
  /** For each declared name: whether it concerns the field. */
  readonly #declared = new Map<string, boolean>();

  /** @param names what the code declares or changes. */
  constructor(history: HistoryRecorder, watcher: Watcher, names: readonly string[]) {
    this.#history = history;
    this.#watcher = watcher;
    this.#field = history.field?.among(names);
    this.#head = this.#field?.head ?? '';
    this.#searchesLists = !names.some((name) => this.#field?.concerns(name) ?? true);
  }

  get isListening(): boolean {
    return this.#history.isListening;
  }

  /** Follows the objects that a field starts with. No change stores them there, so nothing else would name them. */
  declare(value: unknown, [name, line, isState, owner]: Declaration): void {
    const field = this.#field;
    if (field === undefined || !this.isListening || !(isState || isContainer(value))) return;
    this.#watcher.settle();
    const isConcerned = this.#declared.getOrInsertComputed(name, () => field.concerns(name));
    if (isState) this.#history.has(name, false);
    this.#watcher.quietly(() => {
      if (!isConcerned && !this.#holdsField(value)) return;
      this.#history.has(name, field.covers(`${isConcerned ? name : this.#head}[…]`));
      this.#aliases.addOwner(owner);
      this.#aliases.addDeclared(name, value);
      this.#noteObject(name, value);
      if (!isConcerned || !isState) return;
      [this.#kind, this.#stack] = ['initial', [line]];
      this.#compareWhole(name, undefined, value);
    });
  }

  /** A change is about to happen. */
  watch(frame: Frame, line: number, site: ChangeSite, probe: Probe | undefined): void {
    if (site.how === 'entry' && this.#history.isHelper(line)) this.#noteQueued(frame, probe);
    if (this.#history.isFull(line)) return;
    const values = probe && this.#watcher.quietly(probe);
    if (probe === undefined || values === undefined) return this.#noteUnreadable(frame, line, site);
    const [target] = values;
    if (this.#field === undefined && this.#watcher.quietly(() => holdsCallbacks(target))) return;
    if (ArrayBuffer.isView(target) && !isAssignment(site)) return this.#noteUnreadable(frame, line, site);
    // The code's own classes report their changes themselves.
    if (site.how !== 'value' && sizeOf(target) === undefined) return;
    const alias = this.#watcher.quietly(() => this.#aliasOf(site, values));
    const isConcerned = this.#isConcerned(site) || alias !== undefined;
    // Most changes are counters and queues, which can't hold the field.
    const isQueue = (site.how === 'push' || site.how === 'size') && !this.#searchesLists;
    if (!isConcerned && (typeof target === 'number' || isQueue)) return;

    if (isConcerned && alias === undefined) this.#aliases.addOwner(values.at(-1));
    const stack = stackAt(frame, line);
    const name = (): string => alias ?? nameWith(site, values.slice(1));
    const finish = this.#watcher.quietly(() =>
      isAssignment(site)
        ? this.#assignment(name, target, probe, isConcerned)
        : this.#mutation(name, site, values, isConcerned),
    );
    this.#watcher.afterChange(() => {
      [this.#kind, this.#stack] = ['change', stack];
      if (finish !== undefined) this.#watcher.quietly(finish);
    });
  }

  /** A helper may collect a batch in a map, and write it later, when its callers are gone. */
  #noteQueued(frame: Frame, probe: Probe | undefined): void {
    const key = probe && this.#watcher.quietly(probe)?.at(-2);
    if (typeof key === 'string') this.#history.queued(key, frame.lines());
  }

  /** Returns the full name of a site's target, if that is inside one of the field's objects. */
  #aliasOf(site: ChangeSite, values: readonly unknown[]): string | undefined {
    const holder = isAssignment(site) ? values.at(-2) : values[0];
    const outer = this.#aliases.nameOf(holder);
    if (outer !== undefined) {
      if (!isAssignment(site)) return outer;
      if (site.name.endsWith(']')) return outer + suffixOf(holder, values.at(-3));
      return `${outer}.${site.name.slice(site.name.lastIndexOf('.') + 1)}`;
    }
    // We can't look into an instance's private fields, but its methods reach them through `this`.
    const instance = this.#aliases.nameOf(values.at(-1));
    return instance === undefined ? undefined : `${instance}.${nameWith(site, values.slice(1))}`;
  }

  #isConcerned(site: ChangeSite): boolean {
    let isConcerned = this.#concerns.get(site);
    if (isConcerned === undefined) {
      this.#concerns.set(site, (isConcerned = this.#field?.concerns(site.name) ?? true));
      const name = site.name.replace(/(?:\[…\]|\.length)+$/, '');
      if (name !== 'this') this.#history.has(name, this.#field?.covers(`${site.name}[…]`) ?? true);
      const container = isAssignment(site) ? site.name.replace(/(?:^|\.)[^.[]*$|\[…\]$/, '') : site.name;
      if (this.#field?.covers(container) === true) this.#history.hasObjects = true;
    }
    return isConcerned;
  }

  /** Notes whether a value with this name puts an object into the field. */
  #noteObject(name: string, value: unknown, depth = HOLDER_DEPTH, budget = comparing()): void {
    if (this.#history.hasObjects || !isContainer(value)) return;
    if (this.#covers(name)) this.#history.hasObjects = true;
    else if (depth > 0 && !budget.isSpent)
      for (const key of budget.pay(keysOf(value)))
        this.#noteObject(partName(name, value, key), partAt(value, key), depth - 1, budget);
  }

  /** The target is behind a call or a getter. A method such as `add` may then belong to any class. */
  #noteUnreadable(frame: Frame, line: number, site: ChangeSite): void {
    if (site.how !== 'value' && this.#field === undefined) return;
    if (this.#isConcerned(site) && this.#covers(site.how === 'value' ? site.name : `${site.name}[…]`))
      this.#history.add({ kind: 'unreadable', name: site.name, stack: stackAt(frame, line) });
  }

  /** Returns what to do once a variable or a field has its new value. */
  #assignment(nameOf: () => string, before: unknown, probe: Probe, isConcerned: boolean): () => void {
    return () => {
      const [after] = probe();
      if (!isConcerned && !this.#holdsField(before) && !this.#holdsField(after)) return;
      const name = nameOf();
      this.#compareWhole(name, before, after);
      if (this.#field === undefined) return;
      this.#aliases.remove(name, before);
      this.#aliases.add(name, after);
      this.#noteObject(name, after);
    };
  }

  /** Returns what to do once a call has changed a container. */
  #mutation(
    nameOf: () => string,
    { how }: ChangeSite,
    values: readonly unknown[],
    isConcerned: boolean,
  ): () => void {
    const [target, key] = [values[0], values.at(-2)];
    const oldSize = sizeOf(target) ?? 0;
    // A copy of the whole container is needed only if the call can change any of its parts.
    const before = how === 'entry' ? partAt(target, key) : how === 'push' ? undefined : shallowCopy(target);
    return () => {
      const after = how === 'entry' ? partAt(target, key) : target;
      if (!isContainer(target)) return;
      if (!isConcerned && !this.#holdsField(before) && !this.#holdsField(after)) return;
      const name = nameOf();
      const size = sizeOf(target) ?? 0;
      let keys: unknown[];
      if (how === 'entry') keys = [key];
      else if (how === 'push') keys = Array.from({ length: size - oldSize }, (_, i) => oldSize + i);
      else keys = [...new Set([...keysOf(before), ...keysOf(target)])];

      // If an array's length differs after a `shift` or a `splice`, its other elements have only moved.
      const isResized = how === 'size' && size !== oldSize && this.#covers(name);
      if (isResized || !this.#covers(name)) this.#compareSizes(name, target, oldSize, size);
      const budget = comparing();
      for (const one of isResized ? [] : keys) {
        const old = how === 'entry' ? before : partAt(before, one);
        this.#compare(partName(name, target, one), old, partAt(target, one), MAX_DEPTH, budget);
        if (budget.isSpent) break;
      }
      if (budget.isSpent || (!isResized && keys.length >= MAX_COMPARED_PARTS)) this.#giveUp(name);

      if (this.#field === undefined || name === 'this') return;
      if (this.#aliases.nameOf(target) === undefined) this.#aliases.add(name, target);
      if (how !== 'size') this.#aliases.addParts(target, keys);
    };
  }

  #compareWhole(name: string, before: unknown, after: unknown): void {
    const budget = comparing();
    this.#compare(name, before, after, MAX_DEPTH, budget);
    if (budget.isSpent) this.#giveUp(name);
  }

  /** The history must not look complete if a change was too large to compare. */
  #giveUp(name: string): void {
    this.#history.add({ kind: 'oversized', name, stack: this.#stack });
  }

  /** Adds the parts of the field in which two values differ. */
  #compare(name: string, before: unknown, after: unknown, depth: number, budget: ReadBudget): void {
    if (Object.is(before, after)) return;
    if (this.#covers(name)) {
      const [old, now] = [shown(before, budget), shown(after, budget)];
      // Two long strings may differ only in their middle, and the text of binary data is only its size.
      if (old === now && typeof after === 'string')
        return this.#add(name, JSON.stringify(before), JSON.stringify(after));
      if (old === now && ArrayBuffer.isView(after))
        return this.#history.add({ kind: 'unreadable', name, stack: this.#stack });
      const isAbridged = /…|items?]/.test(`${old} ${now}`);
      if (!isAbridged && old === now) return;
      if (!isAbridged || depth === 0 || !areComparable(before, after)) return this.#add(name, old, now);
    } else {
      this.#compareSizes(name, after ?? before, sizeOf(before), sizeOf(after));
    }
    if (depth === 0) return;
    for (const key of new Set(budget.pay([...keysOf(before), ...keysOf(after)]))) {
      if (budget.isSpent) return;
      const [old, now] = [partAt(before, key), partAt(after, key)];
      if (old !== now)
        this.#compare(partName(name, now === undefined ? before : after, key), old, now, depth - 1, budget);
    }
  }

  #compareSizes(
    name: string,
    container: unknown,
    before: number | undefined,
    after: number | undefined,
  ): void {
    const sizeName = name + (Array.isArray(container) ? '.length' : '.size');
    if (before !== after && this.#covers(sizeName)) this.#add(sizeName, shown(before), shown(after));
  }

  #add(name: string, before: string | undefined, after: string | undefined): void {
    // A new timer or promise is news only to someone who has asked for it.
    if (this.#field === undefined && OPAQUE.test(after ?? before ?? '')) return;
    this.#history.add({ kind: this.#kind, name, before, after, stack: this.#stack });
  }

  #covers(name: string): boolean {
    return this.#field?.covers(name) ?? true;
  }

  #holdsField(value: unknown, depth = HOLDER_DEPTH, budget = comparing()): boolean {
    const holder = this.#searchesLists && sizeOf(value) !== undefined ? sampleOf(value) : value;
    if (!isContainer(holder) || sizeOf(holder) !== undefined || budget.isSpent) return false;
    return budget.pay(Object.keys(holder)).some((key) => {
      const isNamed = key.length === this.#head.length && key.toLowerCase() === this.#head;
      // A method, such as the disk's `entries`, is no field.
      if (isNamed) return typeof partAt(holder, key) !== 'function';
      return depth > 1 && this.#holdsField(partAt(holder, key), depth - 1, budget);
    });
  }
}

function isAssignment({ how, isInPlace }: ChangeSite): boolean {
  return how === 'value' && isInPlace !== true;
}

function partName(name: string, container: unknown, key: unknown): string {
  return (name + suffixOf(container, key)).replace(/^this\./, '');
}

/** True if the differing parts say more than the two values. An array that shrinks may have moved all elements. */
function areComparable(before: unknown, after: unknown): boolean {
  if (Array.isArray(before) && Array.isArray(after)) return before.length <= after.length;
  if (before instanceof Set && after instanceof Set) return true;
  return (before instanceof Map && after instanceof Map) || (isPlain(before) && isPlain(after));
}

function shown(value: unknown, budget?: ReadBudget): string | undefined {
  return value === undefined ? undefined : textOf(value, 3, budget);
}

function comparing(): ReadBudget {
  return new ReadBudget(MAX_COMPARED_PARTS);
}
