/*
 * Collects the changes that a user asks for. An ordinary recording drops and merges changes to stay small, so `replay`
 * repeats the run with a query. Whatever a history can't hold gets an entry or a count, so it has no silent gap.
 */
import type { NodeId } from '@lockstep/api';
import { cut, cutFront, withoutSplitCharacters } from './bounded.ts';
import { DiskHistory } from './disk-history.ts';
import { FieldName } from './field-name.ts';
import type { HelperTest } from './helper-files.ts';
import type { SourceFile } from './source-lines.ts';

/** The changes to record. */
export interface HistoryQuery {
  /** With a field, the run records nothing else. Without one, the history has the changes of all fields. */
  readonly field?: string;
  readonly node?: NodeId;
  /** Both ends are rounded to hundredths of a ms, like the times that we print. */
  readonly fromMs?: number;
  readonly toMs?: number;
  /** How many changes to keep: the last ones of a field, or else the first ones. */
  readonly limit: number;
}

/** The kinds of entries in a history. */
export const HISTORY_KINDS = [
  'change',
  // The value that a field had when it was declared, or in Go when we first saw it after a boot.
  'initial',
  // The line changed the field, but only the code itself could read the value.
  'unreadable',
  // The line went on changing the field in this step, and those changes are left out.
  'repeated',
  // From now on, the field is too large to compare whole.
  'oversized',
  'crash',
  'restart',
  // An access to the disk. The name is the key. In a field's history, a read is where a value came from.
  'write',
  'removal',
  'read',
  // The access had this many more keys, up to the named one.
  'more keys',
  // What became of the value that the field had before a crash.
  'never saved',
  'save lost',
  'save removed',
  'save replaced',
  'never loaded',
  'loaded',
] as const;

const CHANGE_KINDS: ReadonlySet<HistoryEntry['kind']> = new Set([
  'change',
  'initial',
  'unreadable',
  'repeated',
]);

/** Something that happened to a field, or to its node. */
export interface HistoryEntry {
  readonly kind: (typeof HISTORY_KINDS)[number];
  readonly atUs: number;
  readonly node: NodeId;
  readonly name: string;
  /** A value is missing if it didn't exist. */
  readonly before?: string | undefined;
  readonly after?: string | undefined;
  /** The ids of the line and of its caller, as far as we know them. In Go, the outermost caller follows. */
  readonly stack: readonly number[];
  /** The write or the removal that a row about a restart refers to. */
  readonly write?:
    | { readonly key: string; readonly atUs: number; readonly stack: readonly number[] }
    | undefined;
}

/** The answer to a {@link HistoryQuery}. */
export interface History {
  readonly entries: readonly HistoryEntry[];
  /** How many changes the query matched, including those beyond its limit. */
  readonly total: number;
  /** False if the run has no such field. */
  readonly isKnown: boolean;
  /** Set if a field in TypeScript holds objects. Code can change an object in ways that we don't see. */
  readonly hasObjects?: true;
  /** The names that one could ask for. */
  readonly fields: readonly string[];
  readonly nodes: readonly NodeId[];
  /** The code that the stacks refer to. Without it, the entries are the states that the lab shows after each step. */
  readonly files?: readonly SourceFile[];
}

/** A change in the current step. */
export type Change = Omit<HistoryEntry, 'atUs' | 'node'>;

/** How many changes one line can add in a step. A loop may make millions. */
const MAX_REPEATS = { ofField: 1000, ofAll: 8 };

/** How many lines of its stack an access to the disk keeps. A save tends to go through two functions. */
export const HISTORY_LINES = 3;

const MAX_TEXT = 160;
const MAX_FIELDS = 200;

/** How many characters we show of a long value's start, and on each side of its first difference from another. */
const EXCERPT = 20;

/** These states belong to the simulator, and not to the code. */
const OWN_STATES = /^(?:timers|message|machine)\//;

/** Answers a {@link HistoryQuery} during a run. */
export class HistoryRecorder {
  /** Absent if all fields are wanted. */
  readonly field: FieldName | undefined;
  /** True during a step whose changes may be wanted. */
  isListening = false;
  /** See {@link History.hasObjects}. */
  hasObjects = false;
  /** Absent for code without lines. */
  readonly disks: DiskHistory | undefined;
  readonly isHelper: HelperTest;
  readonly #query: HistoryQuery;
  readonly #files: History['files'];
  readonly #fields = new Set<string>();
  readonly #nodes = new Set<NodeId>();
  /** The nodes that have the field. Only their crashes matter. */
  readonly #owners = new Set<NodeId>();
  readonly #repeats = new Map<number | undefined, number>();
  readonly #stateField: FieldName | undefined;
  readonly #wantedStates = new Map<string, boolean>();
  #entries: HistoryEntry[] = [];
  #trimAt: number;
  #total = 0;
  #node: NodeId = '';
  #atUs = 0;

  /**
   * @param files absent if the code has no lines.
   * @param shorten returns a key as reports print it.
   * @param isHelper the changes on these lines are listed only for someone who asks for their field.
   */
  constructor(
    query: HistoryQuery,
    files?: History['files'],
    shorten?: (key: string) => string,
    isHelper: HelperTest = () => false,
  ) {
    this.isHelper = isHelper;
    const list = query.field === undefined ? (entry: HistoryEntry) => this.#listAccess(entry) : undefined;
    this.disks = files && new DiskHistory(list);
    this.#query = query;
    this.#files = files;
    this.#trimAt = 2 * query.limit;
    this.field = query.field === undefined ? undefined : FieldName.parse(query.field, shorten);
    const hasGroup = query.field?.includes('/') === true;
    this.#stateField = files === undefined && !hasGroup ? this.field?.among([]) : this.field;
  }

  /** A node's step begins. */
  begin(node: NodeId, nowMs: number): void {
    this.#node = node;
    this.#atUs = Math.round(nowMs * 1000);
    // To know a field's parts and whether it exists at all, we follow it outside the range too.
    this.isListening = this.#isWanted(node) && (this.field !== undefined || this.#isInRange(this.#atUs));
    if (this.#repeats.size > 0) this.#repeats.clear();
  }

  end(): void {
    this.isListening = false;
  }

  /** The running node has a field with this name. */
  has(name: string, isAskedFor: boolean, node = this.#node): void {
    if (this.#fields.size < MAX_FIELDS) this.#fields.add(cut(name, MAX_TEXT));
    if (isAskedFor) this.#owners.add(node);
  }

  /** True if we want no more of a line's changes in this step. */
  isFull(line: number | undefined): boolean {
    if (this.field === undefined && line !== undefined && this.isHelper(line)) return true;
    return (this.#repeats.get(line) ?? 0) > this.#maxRepeats;
  }

  /** The running node has changed the field. */
  add(change: Change): void {
    const [line] = change.stack;
    if (!this.isListening || this.isFull(line)) return;
    this.#repeats.set(line, (this.#repeats.get(line) ?? 0) + 1);
    const { name, stack } = change;
    const kept: Change = this.isFull(line) ? { kind: 'repeated', name, stack } : change;
    const entry = { ...kept, atUs: this.#atUs, node: this.#node };
    if (this.field !== undefined) this.disks?.recoveries.changed(entry);
    else if (kept.kind === 'repeated') this.#dropRepeats(line);
    this.#keep(entry);
  }

  /** These lines have given one of the starter's helpers a key to write. */
  queued(key: string, lines: readonly number[]): void {
    this.disks?.queued(this.#node, key, lines.filter((line) => !this.isHelper(line)).slice(0, HISTORY_LINES));
  }

  /** A loop over a buffer's bytes would fill a range. Its first change says enough. */
  #dropRepeats(line: number | undefined): void {
    const start = this.#entries.findLastIndex(({ atUs }) => atUs !== this.#atUs) + 1;
    const step = this.#entries.splice(start);
    const [, ...repeats] = step.filter(
      (one) => isChange(one) && one.node === this.#node && one.stack[0] === line,
    );
    this.#entries.push(...step.filter((one) => !repeats.includes(one)));
    this.#total -= repeats.length;
  }

  #listAccess(entry: HistoryEntry): void {
    if (this.#isWanted(entry.node)) this.#keep(entry);
  }

  /** A state that the lab shows has changed. These stand in for the fields of code without lines. */
  stateChanged(node: NodeId, atUs: number, name: string, before?: string, after?: string): void {
    if (this.#files !== undefined || !this.#isWanted(node) || OWN_STATES.test(name)) return;
    let isWanted = this.#wantedStates.get(name);
    if (isWanted === undefined) {
      this.#wantedStates.set(name, (isWanted = this.#stateField?.covers(name) === true));
      this.has(name.replace(/[/[]\d.*/, ''), false);
    }
    if (isWanted) this.#keep({ kind: 'change', atUs, node, name, before, after, stack: [] });
  }

  /** A node has booted or crashed. */
  lifeChanged(kind: 'boot' | 'crash', node: NodeId, atUs: number): void {
    const isFirstBoot = !this.#nodes.has(node);
    this.#nodes.add(node);
    if (kind === 'boot' && !isFirstBoot && this.field !== undefined)
      this.disks?.recoveries.restarted(node, atUs);
    // A timeline has its own rows for these.
    if (isFirstBoot || this.field === undefined || !this.#isWanted(node) || !this.#isInRange(atUs)) return;
    this.#entries.push({ kind: kind === 'boot' ? 'restart' : kind, atUs, node, name: '', stack: [] });
  }

  get recorded(): History {
    if (this.field !== undefined) this.#trim();
    return {
      entries: this.#withRecoveries(this.#entries.filter(({ node }) => this.#owners.has(node))),
      total: this.#total,
      isKnown: this.#owners.size > 0,
      ...(this.hasObjects && { hasObjects: true }),
      // The result of a call, as in `batch().size`, is no field.
      fields: [...this.#fields].filter((name) => !name.endsWith(')')),
      nodes: [...this.#nodes],
      ...(this.#files && { files: this.#files }),
    };
  }

  #withRecoveries(entries: readonly HistoryEntry[]): HistoryEntry[] {
    const rowsAfter = ({ kind, node, atUs }: HistoryEntry): HistoryEntry[] =>
      kind === 'restart' ? (this.disks?.recoveries.rowsOf(node, atUs) ?? []).map(shortened) : [];
    return entries.flatMap((entry) => [entry, ...rowsAfter(entry)]).sort((a, b) => a.atUs - b.atUs);
  }

  get #maxRepeats(): number {
    return this.field === undefined ? MAX_REPEATS.ofAll : MAX_REPEATS.ofField;
  }

  #isWanted(node: NodeId): boolean {
    return (this.#query.node ?? node) === node;
  }

  #isInRange(atUs: number): boolean {
    const { fromMs = 0, toMs } = this.#query;
    if (fromMs === 0 && toMs === undefined) return true;
    const at = hundredths(atUs / 1000);
    return at >= hundredths(fromMs) && (toMs === undefined || at <= hundredths(toMs));
  }

  #keep(entry: HistoryEntry): void {
    this.#owners.add(entry.node);
    // This warning holds for the rest of the run, so a later range needs it too.
    const isWarning = entry.kind === 'oversized';
    if (!isWarning && !this.#isInRange(entry.atUs)) return;
    if (!isWarning && ++this.#total > this.#query.limit && this.field === undefined) return;
    this.#entries.push(shortened(entry));
    if (this.field !== undefined && this.#entries.length > this.#trimAt) this.#trim();
  }

  /** Drops the changes beyond the limit, and the crashes before the first change that stays. */
  #trim(): void {
    const first = this.#entries.filter(isChange).at(-this.#query.limit);
    if (first !== undefined && this.#total > this.#query.limit) {
      const start = this.#entries.indexOf(first);
      this.#entries = this.#entries.filter(({ kind }, i) => i >= start || kind === 'oversized');
    }
    this.#trimAt = 2 * Math.max(this.#query.limit, this.#entries.length);
  }
}

/** True if an entry is a change of a field. */
export function isChange({ kind }: HistoryEntry): boolean {
  return CHANGE_KINDS.has(kind);
}

function shortened(entry: HistoryEntry): HistoryEntry {
  const write = entry.write && { write: { ...entry.write, key: cut(entry.write.key, MAX_TEXT) } };
  return { ...entry, name: cut(entry.name, MAX_TEXT), ...shortValues(entry), ...write };
}

/** Rounds a time in ms like the first column of a timeline. */
export function hundredths(ms: number): number {
  return Math.round(Number(ms.toFixed(2)) * 100);
}

/** Shortens a change's values. If they would then look the same, it keeps the place where they first differ. */
function shortValues({ before, after }: Change): Pick<Change, 'before' | 'after'> {
  const ends = { before: short(before), after: short(after) };
  if (before === undefined || after === undefined || before === after || ends.before !== ends.after)
    return ends;
  let same = 0;
  while (before[same] === after[same]) same++;
  const excerpt = (text: string): string =>
    withoutSplitCharacters(cut(text, EXCERPT) + cut(text.slice(same - EXCERPT), 2 * EXCERPT));
  return { before: excerpt(before), after: excerpt(after) };
}

/** Keeps both ends of a long value, because an append changes only its end. */
function short(text: string | undefined): string | undefined {
  if (text === undefined || text.length <= MAX_TEXT) return text;
  return cut(text, MAX_TEXT / 2) + cutFront(text, MAX_TEXT / 2).slice(1);
}
