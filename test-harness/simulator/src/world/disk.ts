import { DiskError } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { SITE } from './chooser.ts';
import type { Accessor } from '../trace/disk-history.ts';
import type { DiskRead, DiskWrite } from '../trace/disk-log.ts';
import { preview } from '../trace/preview.ts';
import type { DiskWriteFact } from '../trace/record.ts';
import { say } from '../trace/words.ts';
import { copyValue } from './copy.ts';
import type { ValueCopy } from './copy.ts';
import { crossing } from './crossing.ts';
import { keyOf } from './fact-log.ts';
import type { CausalPast } from './happened-before.ts';
import type { DiskDraw, DiskModel } from '../faults/disk-model.ts';
import { hostWork, WORK_STEPS } from './host-work.ts';
import type { Incarnation } from './incarnation.ts';
import { NodeWork } from './node-work.ts';
import type { SimNode, WritesAtCrash } from './node.ts';
import { MILLION } from './network.ts';
import { CODE, ScheduledEvent } from './world.ts';
import type { World } from './world.ts';
import { hostError } from './reasons.ts';
import { ERRORS } from './words.ts';

/** A stored value. */
class Entry {
  readonly value: unknown;
  readonly #name: string;
  #bytes: number | undefined;

  constructor(name: string, value: unknown) {
    this.#name = name;
    this.value = value;
  }

  /** The encoded size of the name and the value. It's computed lazily, because most runs never need it. */
  get bytes(): number {
    return (this.#bytes ??= copyValue(this.#name, 'a name').bytes + copyValue(this.value, 'a value').bytes);
  }
}

/** The entries of one scope. */
type Contents = Map<string, Entry>;

/** A batch that the disk hasn't confirmed yet. */
interface PendingWrite {
  readonly scope: string;
  /** `undefined` deletes the entry. */
  readonly entries: readonly (readonly [name: string, entry: Entry | undefined])[];
  readonly incarnation: Incarnation;
  readonly operation: number;
  readonly bytes: number;
  /** When the write will finish. */
  endUs: number;
  /** The result of `kindsOf` for the entries, once a search has asked for it. */
  kinds?: ReadonlySet<string>;
  /** What the node knew when it submitted the batch; see `HappenedBefore`. */
  readonly past: CausalPast | undefined;
  /** Set only in a run that keeps a record. */
  fact?: DiskWriteFact | undefined;
  /** Set only in a run that records a history. */
  logged?: DiskWrite[] | undefined;
  readonly resolve: () => void;
  readonly reject: (error: DiskError) => void;
}

const PURPOSES = { latency: 0, failure: 1, fate: 2, 'rejected-fate': 3 } as const;

/** A node's disk. It survives crashes, but unconfirmed writes may be lost. */
export class SimDisk {
  readonly #node: SimNode;
  #durable = new Map<string, Contents>();
  /** What the running node reads: the durable entries plus its own pending writes. */
  #visible = new Map<string, Contents>();
  #pending: PendingWrite[] = [];
  #lastEndUs = 0;
  #model: DiskModel;

  constructor(node: SimNode, model: DiskModel) {
    this.#node = node;
    this.#model = model;
  }

  get model(): DiskModel {
    return this.#model;
  }

  /**
   * Switches to another model. A faster model also speeds up the queued batches. Otherwise a long queue would keep
   * the server busy well after the disk has recovered.
   */
  use(model: DiskModel): void {
    this.#model = model;
    let endUs = this.#pending[0]?.endUs ?? 0;
    for (const write of this.#pending.slice(1)) {
      endUs += this.#latencyOf(write);
      if (endUs < write.endUs) this.#endAt(endUs, write);
      endUs = write.endUs;
    }
    this.#lastEndUs = endUs;
  }

  /** Submits a batch. The promise settles in a later event on the node. */
  write(incarnation: Incarnation, scope: string, batch: Readonly<Record<string, unknown>>): Promise<void> {
    const { world } = this.#node;
    // An invalid batch throws here, before it has any effect.
    const copy = copyValue(batch, 'the batch');
    hostWork.steps += copy.bytes;
    const submit = (resolve: () => void, reject: (error: DiskError) => void): void => {
      if (!incarnation.effect()) return;
      const operation = ++incarnation.diskOperations;
      hostWork.steps += WORK_STEPS.operation;
      const entries = toEntries(copy);
      const past = world.happenedBefore?.sent(this.#node.index);
      const { bytes } = copy;
      const write: PendingWrite = {
        scope,
        entries,
        incarnation,
        operation,
        bytes,
        endUs: 0,
        past,
        resolve,
        reject,
      };
      this.#account(scope, incarnation, copy);
      apply(this.#visible, write);
      this.#pending.push(write);
      const endUs = Math.max(this.#lastEndUs, this.#node.departureUs) + this.#latencyOf(write);
      this.#lastEndUs = endUs;
      if (world.recorder?.isOmitting === true) world.recorder.omit();
      else if (world.recorder !== undefined) {
        const what = describeBatch(entries);
        world.trace('disk-write', this.#node.id, say('begins to write', { what }));
        world.states?.set(this.#node.id, writingName(write), what);
      }
      write.fact = world.facts?.wrote(this.#node.id, scope, valuesOf(entries), bytes);
      write.logged = world.recorder?.history?.disks?.wrote(
        this.#accessor,
        withScope(scope, valuesOf(entries)),
      );
      world.facts?.waits.begin(entries, this.#node.id, { kind: 'disk' });
      this.#endAt(endUs, write);
      incarnation.afterEffect();
    };
    // Wrap the executor itself, because the Promise constructor would catch a stack overflow in it and hide it from
    // us.
    return new Promise<void>(crossing(world.crossings, submit));
  }

  #latencyOf({ bytes, incarnation, operation }: PendingWrite): number {
    return Math.max(1, Math.floor(this.#model.writeLatencyUs(bytes, this.#draw(incarnation, operation))));
  }

  /** Schedules the end of a write. This overrides any later end that was already scheduled. */
  #endAt(endUs: number, write: PendingWrite): void {
    write.endUs = endUs;
    this.#node.world.schedule(endUs, this.#node.index, new WriteEnd(this, write));
  }

  read(incarnation: Incarnation, scope: string, name: string): Promise<unknown> {
    const value = this.#visible.get(scope)?.get(name)?.value;
    this.#node.world.facts?.read(this.#node.id, scope, name, false);
    const logged = this.#logRead(scope, name, value === undefined ? [] : [[name, value]]);
    return this.#respond(incarnation, name, value, logged);
  }

  entries(incarnation: Incarnation, scope: string, prefix: string): Promise<unknown> {
    const contents = this.#visible.get(scope) ?? new Map<string, Entry>();
    const names = [...contents.keys()].filter((name) => name.startsWith(prefix)).sort(byCodeUnits);
    this.#node.world.facts?.read(this.#node.id, scope, prefix, true);
    const found = names.map((name) => [name, contents.get(name)?.value] as const);
    return this.#respond(
      incarnation,
      prefix === '' ? say('all entries', {}) : say('entries that begin', { prefix }),
      found,
      this.#logRead(scope, `${prefix}*`, found),
    );
  }

  #logRead(scope: string, name: string, found: DiskWriteFact['entries']): DiskRead | undefined {
    const disks = this.#node.world.recorder?.history?.disks;
    return disks?.read(this.#accessor, keyOf(scope, name), withScope(scope, found));
  }

  get #accessor(): Accessor {
    const { nowUs, recorder } = this.#node.world;
    return { node: this.#node.id, atUs: nowUs, stack: recorder?.lines?.callers ?? [] };
  }

  get isWriting(): boolean {
    return this.#pending.length > 0;
  }

  /**
   * Lists the kinds of entries being written. A search reads this at every event, so we cache the result for each
   * write.
   */
  get writing(): string {
    const all = new Set<string>();
    for (const write of this.#pending)
      for (const kind of (write.kinds ??= kindsOf(write.entries))) all.add(kind);
    return listKinds(all);
  }

  /** Returns the bytes used by `scope` and its subscopes, or by all scopes if none is given. */
  usedBytes(scope?: string, exactly = false): number {
    let bytes = 0;
    for (const [name, contents] of this.#visible) {
      if (scope !== undefined && name !== scope && (exactly || !name.startsWith(`${scope}/`))) continue;
      for (const entry of contents.values()) bytes += entry.bytes;
    }
    return bytes;
  }

  /** Returns the values of all scopes, including those of unfinished writes. */
  values(): unknown[] {
    return [...this.#visible.values()].flatMap((contents) =>
      Array.from(contents.values(), ({ value }) => value),
    );
  }

  /** Finishes a write. */
  end(write: PendingWrite): void {
    const index = this.#pending.indexOf(write);
    if (index < 0) return;
    this.#pending.splice(index, 1);
    const { world } = this.#node;
    const draw = this.#draw(write.incarnation, write.operation);
    const fails = this.#model.writeFails(draw);
    if (fails) {
      world.countFault('writes failed');
      if (write.fact !== undefined) write.fact.rejectedMs = world.nowUs / 1000;
      if (draw.below('rejected-fate', 2) === 0) this.#keep(write);
      else markLost(write);
      this.#rebuildVisible();
    } else this.#keep(write);
    world.states?.set(this.#node.id, writingName(write), undefined);
    const settle = (): void => {
      if (fails) write.reject(hostError(DiskError, ERRORS.say('write failed', {})));
      else write.resolve();
    };
    const describe = (): Sentence =>
      say(fails ? 'failed to write' : 'has written', { what: describeBatch(write.entries) });
    this.#node.arrive(new DiskDone(this.#node, write, write.entries, settle, describe));
  }

  /** Makes a write durable. */
  #keep(write: PendingWrite): void {
    apply(this.#durable, write);
    const { states, happenedBefore, facts } = this.#node.world;
    if (write.fact !== undefined) facts?.durable(write.fact, valuesOf(write.entries));
    if (write.past !== undefined) happenedBefore?.wrote(this.#node.index, write.past);
    if (states === undefined) return;
    for (const [name, entry] of write.entries)
      states.set(this.#node.id, `disk/${write.scope === '' ? '' : `${write.scope}/`}${name}`, entry?.value);
  }

  /** Handles a crash. Each unconfirmed batch either survives whole or is lost. */
  crash(): WritesAtCrash {
    const pending = this.#pending;
    this.#pending = [];
    this.#lastEndUs = 0;
    const lost = new Set(pending);
    for (const write of pending) {
      const survives = this.#model.survives(this.#draw(write.incarnation, write.operation));
      if (survives) {
        this.#keep(write);
        lost.delete(write);
      } else {
        this.#node.world.countFault('unsynced writes lost');
        if (this.#model.order === 'ordered') break;
      }
    }
    for (const { fact } of pending) if (fact !== undefined) fact.interrupted = this.#model.order;
    for (const { fact } of lost) if (fact !== undefined) fact.lostMs = this.#node.world.nowUs / 1000;
    for (const write of lost) markLost(write);
    this.#rebuildVisible();
    const isRecorded = this.#node.world.recorder !== undefined;
    return {
      unfinished: pending.length,
      lost: [...lost].map((write) => (isRecorded ? describeBatch(write.entries) : '')),
    };
  }

  #rebuildVisible(): void {
    this.#visible = new Map();
    for (const [scope, contents] of this.#durable) this.#visible.set(scope, new Map(contents));
    for (const write of this.#pending) apply(this.#visible, write);
  }

  #respond(
    incarnation: Incarnation,
    what: string | Sentence,
    value: unknown,
    logged?: DiskRead,
  ): Promise<unknown> {
    const { world } = this.#node;
    const operation = ++incarnation.diskOperations;
    const { value: copy, bytes } = copyValue(value, 'the stored value');
    world.actionLog?.add('disk', this.#node.index, 0);
    hostWork.steps += WORK_STEPS.operation + bytes;
    const latency = Math.max(1, Math.floor(this.#model.readLatencyUs(this.#draw(incarnation, operation))));
    const submit = (resolve: (value: unknown) => void): void => {
      const describe = (): Sentence => say('has read', { what });
      const settle = (): void => {
        if (logged !== undefined) logged.answeredUs = world.nowUs;
        resolve(copy);
      };
      const done = new DiskDone(this.#node, { incarnation, operation }, [], settle, describe);
      world.schedule(this.#node.departureUs + latency, this.#node.index, done);
    };
    return new Promise(crossing(world.crossings, submit));
  }

  #account(scope: string, incarnation: Incarnation, copy: ValueCopy): void {
    const accounts = [this.#node.counters, incarnation.scopes.get(scope)?.counters];
    for (const counters of accounts) {
      if (counters === undefined) continue;
      counters.diskWrites++;
      counters.diskBytes += copy.bytes;
    }
    this.#node.world.hash.add(this.#node.index, CODE.diskWrite, copy.hash);
    this.#node.world.actionLog?.add('disk', this.#node.index, copy.hash);
  }

  #draw(incarnation: Incarnation, operation: number): DiskDraw {
    const { chooser } = this.#node.world;
    const place = this.#node.index * 65_536 + incarnation.boot;
    const below = (purpose: keyof typeof PURPOSES, n: number): number =>
      chooser.choose(SITE.disk, place, operation, PURPOSES[purpose], n);
    return { below, chance: (purpose, p) => p > 0 && below(purpose, MILLION) >= MILLION - p * MILLION };
  }
}

/** The disk finishes a write on time, even if the node is busy. */
class WriteEnd extends ScheduledEvent {
  readonly #disk: SimDisk;
  readonly #write: PendingWrite;

  constructor(disk: SimDisk, write: PendingWrite) {
    super();
    this.#disk = disk;
    this.#write = write;
  }

  fire(world: World): void {
    world.cause = this.parent;
    this.#disk.end(this.#write);
  }
}

/** Delivers the result of a disk operation to the node. */
class DiskDone extends NodeWork {
  readonly code = CODE.disk;
  readonly detail: number;
  readonly #written: PendingWrite['entries'];
  readonly #settle: () => void;
  readonly #describe: () => Sentence;

  /** @param describe is called only if the run is recorded. */
  constructor(
    node: SimNode,
    { incarnation, operation }: Pick<PendingWrite, 'incarnation' | 'operation'>,
    written: PendingWrite['entries'],
    settle: () => void,
    describe: () => Sentence,
  ) {
    super(node, incarnation);
    this.detail = operation;
    this.#written = written;
    this.#settle = settle;
    this.#describe = describe;
    this.parent = node.world.cause;
  }

  override get kind(): string {
    return `${this.code} ${listKinds(kindsOf(this.#written))}`;
  }

  execute(world: World): void {
    if (world.recorder?.isOmitting === true) world.cause = world.recorder.omit();
    else if (world.recorder !== undefined)
      world.cause = world.trace('disk-done', this.node.id, this.#describe());
    world.facts?.waits.end(this.#written);
    this.#settle();
  }
}

/** Returns the entries' names with the digits removed. */
function kindsOf(entries: PendingWrite['entries']): Set<string> {
  return new Set(entries.map(([name]) => name.replace(/\d+/g, '')));
}

function listKinds(kinds: ReadonlySet<string>): string {
  return [...kinds].sort(byCodeUnits).join();
}

/** How many entries of a batch an event lists, and how many characters of each value. */
const NAMED_ENTRIES = 6;
const VALUE_CHARACTERS = 60;

/** Describes a batch: `currentTerm: 3, votedFor: "n2"`. */
function describeBatch(entries: PendingWrite['entries']): string {
  const named = entries
    .slice(0, NAMED_ENTRIES)
    .map(([name, entry]) =>
      entry === undefined ? `no ${name}` : `${name}: ${preview(entry.value, VALUE_CHARACTERS)}`,
    );
  return [...named, ...(entries.length > NAMED_ENTRIES ? ['…'] : [])].join(', ');
}

function writingName({ operation }: PendingWrite): string {
  return `writing/${operation}`;
}

function toEntries(batch: ValueCopy): PendingWrite['entries'] {
  return Object.entries(batch.value as Record<string, unknown>).map(([name, value]) => [
    name,
    value === undefined ? undefined : new Entry(name, value),
  ]);
}

function valuesOf(entries: PendingWrite['entries']): DiskWriteFact['entries'] {
  return entries.map(([name, entry]) => [name, entry?.value]);
}

function withScope(scope: string, entries: DiskWriteFact['entries']): DiskWriteFact['entries'] {
  return entries.map(([name, value]) => [keyOf(scope, name), value]);
}

function markLost({ logged = [] }: PendingWrite): void {
  for (const write of logged) write.isLost = true;
}

function apply(disk: Map<string, Contents>, write: PendingWrite): void {
  let contents = disk.get(write.scope);
  if (contents === undefined) {
    contents = new Map();
    disk.set(write.scope, contents);
  }
  for (const [name, entry] of write.entries) {
    if (entry === undefined) contents.delete(name);
    else contents.set(name, entry);
  }
}

function byCodeUnits(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
