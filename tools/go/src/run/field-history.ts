import type { CodeHistory, FieldName, SourcePlace } from '@lockstep/test-harness/trace';
import { copyOf, type Copy, type Detail } from './copies.ts';
import { Fields } from './fields.ts';
import type { Machine } from './machine.ts';
import type { OutputOf } from './protocol.ts';
import { symbolsOf } from './symbols.ts';
import { Values, type Variable } from './values.ts';

/** A history compares far more than a report needs. It says so if even this isn't enough. */
const DETAIL: Detail = { parts: 2000, depth: 6, isExact: true };

/** A test may make thousands of clerks on one machine. We follow the latest ones. */
const MAX_CLERKS = 64;

/** A struct with a longer text is compared field by field. */
const MAX_CHARACTERS = 40;

/** A server's structs, or a clerk's. */
interface Root {
  /** What the names of its fields start with. */
  readonly prefix: string;
  readonly fields: Fields;
  readonly copies: Map<string, Copy>;
  /** The fields that `wanted` was chosen from. */
  all?: readonly Variable[];
  wanted?: readonly Variable[];
  field?: FieldName | undefined;
}

/** Feeds a history with the changes of one boot of a program. It only reads the instance's memory. */
export class FieldHistory {
  readonly #program: string;
  readonly #history: CodeHistory;
  readonly #roots: Root[] = [];
  readonly #oversized = new Set<string>();
  #clerks = 0;
  /** Returns the lines behind the changes that are being compared. Finding a caller takes time. */
  #stack: () => readonly SourcePlace[] = () => [];

  constructor(program: string, history: CodeHistory) {
    this.#program = program;
    this.#history = history;
  }

  /** The server's constructor has returned. */
  booted(machine: Machine, output: Pick<OutputOf<'booted'>, 'address' | 'type' | 'services'>): void {
    this.#follow('', output);
    this.compare(machine);
  }

  /** `MakeClerk` has returned. */
  clerkMade(machine: Machine, address: number, type: number): void {
    this.#follow(`clerk${++this.#clerks}.`, { address, type, services: [] });
    if (this.#clerks > MAX_CLERKS) {
      const oldest = this.#roots.findIndex(({ prefix }) => prefix !== '');
      if (this.#roots.splice(oldest, 1)[0]?.wanted?.length) this.#warn('clerks');
    }
    this.compare(machine);
  }

  /** The code has sent a value on a channel. */
  sent(channel: string, stack: readonly SourcePlace[]): void {
    const { recorder } = this.#history;
    if (!recorder.isListening) return;
    const isWanted = recorder.field?.among([]).covers(channel) ?? true;
    recorder.has(channel, isWanted);
    if (isWanted)
      recorder.add({ kind: 'change', name: `${channel} <-`, after: '…', stack: this.#history.idsOf(stack) });
  }

  /** Adds what has changed since the last call. Without a stack, we don't know which line did it. */
  compare({ bytes, words }: Machine, stack: () => readonly SourcePlace[] = () => []): void {
    if (!this.#history.recorder.isListening) return;
    this.#stack = stack;
    for (const root of this.#roots) {
      try {
        for (const variable of this.#wantedIn(root, bytes, words)) this.#update(root, variable, bytes, words);
      } catch {
        // A solution that uses `unsafe` can mislead us. An error here would end the program.
        this.#history.recorder.add({ kind: 'unreadable', name: root.wanted?.[0]?.name ?? '', stack: [] });
      }
    }
  }

  #follow(prefix: string, output: Parameters<Fields['watch']>[0]): void {
    if (output.address === 0) return;
    const fields = new Fields(this.#program, () => undefined);
    fields.watch(output);
    this.#roots.push({ prefix, fields, copies: new Map() });
  }

  /** Returns the fields that have the name. If none has, the name may be that of a part, so all are wanted. */
  #wantedIn(root: Root, bytes: Buffer, words: DataView): readonly Variable[] {
    const all = root.fields.variables({ bytes, words });
    if (all === root.all && root.wanted !== undefined) return root.wanted;
    const { recorder } = this.#history;
    const named = all
      .filter(({ layout }) => layout.Name !== 'sync.Mutex')
      .map(({ name, at, layout }) => ({ name: root.prefix + name, at, layout }));
    const field = recorder.field?.among(named.map(({ name }) => name));
    for (const { name } of named) recorder.has(name.slice(root.prefix.length), field?.covers(name) ?? true);
    const concerned = named.filter(({ name }) => field?.concerns(name) ?? true);
    root.all = all;
    root.field = field;
    return (root.wanted = concerned.length > 0 ? concerned : named);
  }

  #update({ copies, field, prefix }: Root, variable: Variable, bytes: Buffer, words: DataView): void {
    const { name, at } = variable;
    const old = copies.get(name);
    if (old?.at === at && old.reads.areUnchanged(words)) return;
    const values = new Values(bytes, symbolsOf(this.#program).layoutOf);
    const now = copyOf(values, words, variable, old, DETAIL);
    copies.set(name, now);
    if (now.isPartial) this.#warn(name);
    if (old !== undefined) this.#compare(field, name, old, now);
    // A restarted server's constructor has read the disk by now. Clerks have no disk, and most of them stay idle.
    else if (field?.covers(name) === true && prefix === '')
      this.#history.recorder.add({ kind: 'initial', name, after: now.text, stack: [] });
    else if (field !== undefined && prefix === '') this.#compare(field, name, undefined, now);
  }

  /** Adds the parts of the field in which two copies differ. */
  #compare(field: FieldName | undefined, name: string, old: Copy | undefined, now: Copy | undefined): void {
    if (old === now) return;
    const isCovered = field?.covers(name) ?? true;
    if (isCovered && (!old?.parts || !now?.parts || (isShortStruct(now) && old.text !== now.text)))
      return this.#add(name, old?.text, now?.text);
    if (field?.covers(`len(${name})`) ?? true)
      this.#add(`len(${name})`, old?.length?.toString(), now?.length?.toString());
    for (const [suffix, part] of now?.parts ?? []) {
      const before = old?.parts?.get(suffix);
      // A partial copy has only the end of a long slice.
      const isUnknown = before === undefined && Number(suffix.slice(1, -1)) < (old?.length ?? 0);
      if (before !== part && !isUnknown) this.#compare(field, name + suffix, before, part);
    }
    // The length already says which elements are gone.
    if (isCovered && now?.length !== undefined) return;
    for (const [suffix, part] of old?.parts ?? []) {
      const isOutOfSight =
        now?.isPartial === true && !(Number(suffix.slice(1, -1)) >= (now.length ?? Infinity));
      if (now?.parts?.has(suffix) !== true && !isOutOfSight)
        this.#compare(field, name + suffix, part, undefined);
    }
  }

  #add(name: string, before: string | undefined, after: string | undefined): void {
    if (before === after) return;
    const stack = this.#history.idsOf(this.#stack());
    this.#history.recorder.add({ kind: 'change', name, before, after, stack });
  }

  #warn(name: string): void {
    if (this.#oversized.has(name)) return;
    this.#oversized.add(name);
    this.#history.recorder.add({ kind: 'oversized', name, stack: [] });
  }
}

function isShortStruct({ text }: Copy): boolean {
  return text.startsWith('{') && text.length <= MAX_CHARACTERS;
}
