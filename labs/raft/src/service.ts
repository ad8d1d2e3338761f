import { sizeOf } from '@lockstep/api';
import type { ApplyMessage, NodeId, Raft } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { RaftStates } from '@lockstep/test-harness/services';
import { asWork } from '@lockstep/test-harness/suite';
import type { BootContext } from '@lockstep/test-harness/suite';
import { asCommand, change, makeCommand, show } from './commands.ts';
import type { Command } from './commands.ts';
import {
  everyType,
  FALSY_SNAPSHOT,
  isLate,
  isOneOfMany,
  isSameData,
  paddingOf,
  payloadOf,
  RELEASES_SNAPSHOT,
  STARTS_ANOTHER,
} from './payloads.ts';
import { isIndex, isTerm, readSnapshot } from './seen.ts';
import type { RaftObservation, SnapshotData } from './seen.ts';
import { say } from './words.ts';

/** In part D, the service takes a snapshot after this many entries. */
export const SNAPSHOT_INTERVAL = 10;

/** A placeholder for the commands covered by a snapshot whose data is falsy. */
export const UNKNOWN = makeCommand('unknown', '');
/** The handout's limit on the length of a log. */
const MAX_COMMANDS = 20_000;

const RESTORED = new WeakSet<Service>();

/** True if this service has received a snapshot, from its server's disk or from another server. */
export function hasRestored(service: Service | undefined): boolean {
  return service !== undefined && RESTORED.has(service);
}

/** Settings that the script may change during a run. Each server reads them when it boots. */
export interface BootSettings {
  /** See `RaftOptions.clockDriftBound`. Change it only while all servers are down. */
  clockDriftBound: number | undefined;
  /** The servers whose service stalls on its first message; see {@link Service.stall}. */
  stalled: readonly NodeId[];
}

/** The service settings that a test can choose; see `Test.settings`. */
export interface ServiceSettings {
  /** Take snapshots at indexes 9, 19, 29, … */
  readonly snapshots?: boolean;
  /** After each snapshot, pass the previous one again. Raft must ignore it. */
  readonly repeatsSnapshots?: boolean;
  /**
   * Delay each snapshot until this many more commands are applied. With the default of 0, it's passed from inside
   * `apply`.
   */
  readonly snapshotLag?: number;
  /** Mutate commands and snapshots after passing them to Raft, which must keep copies. */
  readonly changesData?: boolean;
  /** Start a no-op from `onLeader`, as a service does if it wants to serve reads at once. */
  readonly startsNoOps?: boolean;
  /** Require applied entries to be on disk, as from part C on; see `majorities`. */
  readonly isDurable?: boolean;
  /** How long `apply` takes, in ms. It then returns a promise. With the default of 0 it's synchronous. */
  readonly applyMs?: number;
  /**
   * False for algorithms other than Raft. In those algorithms, each candidate has its own ballots, so a late
   * candidate may depose a leader. Elections may also leave metadata on disk that snapshots never remove.
   */
  readonly isRaft?: boolean;
  /**
   * True if the leader never has to resend entries that a restarted server has on disk. The default is `isRaft`. In
   * Paxos, a restarted server may not know which values were chosen, so the leader may send it the whole log.
   */
  readonly keepsLog?: boolean;
  /**
   * Turns on the commands in `payloads.ts`, reads, and the judges for the contract's finer points. With `changesData`,
   * the service also mutates what `apply` delivers. Without it, a test uses plain commands and checks less.
   */
  readonly isStrict?: boolean;
  /** Fail if `start` rejects a command while `status` claims leadership. The default is `isStrict`. */
  readonly leaderMustAccept?: boolean;
  /** When a command asks for a snapshot, wait this many ms and then pass the snapshot to Raft from a timer. */
  readonly snapshotDelayMs?: number;
  /** The data of the snapshot that `FALSY_SNAPSHOT` asks for. */
  readonly falsyData?: null | 0 | '' | false;
  /** Leave `onLeader` out of the options. */
  readonly omitsOnLeader?: boolean;
  /** Each run needs its own object. */
  readonly atBoot?: BootSettings;
  /** Keep sending reads, and commands for followers to reject, while the script waits. */
  readonly hasTraffic?: boolean;
}

/** The names of the settings, so that a test can't mistype one. */
export const SETTINGS: Readonly<Record<keyof ServiceSettings, true>> = {
  snapshots: true,
  repeatsSnapshots: true,
  snapshotLag: true,
  changesData: true,
  startsNoOps: true,
  isDurable: true,
  applyMs: true,
  isRaft: true,
  keepsLog: true,
  isStrict: true,
  leaderMustAccept: true,
  snapshotDelayMs: true,
  falsyData: true,
  omitsOnLeader: true,
  atBoot: true,
  hasTraffic: true,
};

/**
 * The service on top of Raft in this lab's tests. Its state is the list of applied commands. It lives in memory, so
 * after a crash Raft must deliver everything again.
 */
export class Service {
  /**
   * The commands applied since boot, where command i is at position i - 1. A snapshot fills in the commands that it
   * covers.
   */
  readonly commands: Command[] = [];
  /** How many snapshots this server has received from a leader since it booted. */
  installed = 0;
  /** The latest term that `onLeader` was called with, or 0. */
  ledTerm = 0;
  /** The size of the latest snapshot's data, whether taken here or delivered. */
  snapshotBytes = 0;
  snapshotIndex = 0;
  /** The number of this boot, and the virtual time at which it began. */
  readonly boot: { readonly number: number; readonly atMs: number };
  /** Present when the run is recorded. */
  readonly states: RaftStates | undefined;
  readonly #context: BootContext<RaftObservation>;
  readonly #settings: ServiceSettings;
  #raft: Raft | undefined;
  #propose: ((command: Command) => unknown) | undefined;
  /** The latest snapshot, until it's passed to Raft. */
  #taken: SnapshotData | undefined;
  /** See `snapshottingLate`. */
  #heldBack: SnapshotData | undefined;
  /** The index of the message whose promise is still pending, or 0. */
  #busyWith = 0;
  /** See {@link slowDown}. */
  #slowness = { ms: 0, messages: 0 };
  /** See {@link stall}. */
  #stall: { end?: () => void } | undefined;

  constructor(context: BootContext<RaftObservation>) {
    this.#context = context;
    this.#settings = context.settings;
    if (this.#settings.atBoot?.stalled.includes(context.host.id) === true) this.stall();
    this.boot = { number: context.boot, atMs: context.worldMs?.() ?? 0 };
    this.states =
      context.show === undefined
        ? undefined
        : new RaftStates(context.show, (command) => show(asCommand(command)));
  }

  get lastApplied(): number {
    return this.commands.length;
  }

  /**
   * Connects the service to its Raft. It takes no snapshots before that.
   *
   * @param propose starts one of the service's own commands.
   */
  attach(raft: Raft, propose?: (command: Command) => unknown): void {
    this.#raft = raft;
    this.#propose = propose;
  }

  /** Makes each of the next `messages` calls of `apply` take `ms`. */
  slowDown(ms: number, messages: number): void {
    this.#slowness = { ms, messages };
  }

  /** Makes the next call of `apply` block until {@link hurry} is called. */
  stall(): void {
    this.#stall ??= {};
  }

  /** Ends a stall, and cancels {@link slowDown} for later messages. Must run inside an event of the node. */
  hurry(): void {
    this.#stall?.end?.();
    this.#stall = undefined;
    this.slowDown(0, 0);
  }

  /** Raft's `apply`. It never throws; the judges report a bad message. */
  apply(message: ApplyMessage): void | Promise<void> {
    const copy = this.#copyOf(message);
    if (copy === undefined) return;
    if (this.#busyWith > 0) {
      this.#misused(say('apply in apply', { index: copy.index, pending: this.#busyWith }));
      return;
    }
    if (copy.kind === 'snapshot') this.#restore(copy);
    else this.#applyCommand(copy);
    const isPlain = copy.kind === 'command' && typeof copy.command === 'string' && isOneOfMany(copy.command);
    if (this.#settings.isStrict === true && this.#settings.changesData === true && !isPlain) change(message);
    const applyMs = this.#slowness.messages-- > 0 ? this.#slowness.ms : (this.#settings.applyMs ?? 0);
    const stall = this.#stall;
    if (applyMs === 0 && stall === undefined) return;
    this.#busyWith = copy.index;
    const done =
      stall === undefined
        ? asWork(this.#context, 'apply', () => this.#context.host.clock.sleep(applyMs))
        : new Promise<void>((resolve) => (stall.end = resolve));
    return done.then(() => {
      this.#busyWith = 0;
    });
  }

  /** Raft's `onLeader`. */
  lead(term: unknown): void {
    if (!isTerm(term) || term < 1) {
      this.#misused(say('term of onLeader', { term: describe(term) }));
      return;
    }
    this.ledTerm = term;
    this.#context.observe({ kind: 'became-leader', text: say('wins', { term }), term });
    if (this.#settings.startsNoOps !== true) return;
    const { host, boot } = this.#context;
    this.#propose?.(makeCommand('no-op', `${host.id}.${boot}.${term}`));
  }

  #applyCommand({ index, term, command }: ApplyMessage & { kind: 'command' }): void {
    const applied = asCommand(command);
    const isPlain = this.#settings.isStrict === true && isOneOfMany(applied);
    const text = isPlain ? undefined : say('applies an entry', { command: show(applied), index, term });
    this.#context.observe(
      text === undefined
        ? { kind: 'applied', index, term, command: applied }
        : { kind: 'applied', text, index, term, command: applied },
    );
    this.states?.applied(index, applied);
    if (index !== this.lastApplied + 1) return; // The judges have already ended the run.
    this.commands.push(applied);
    if (this.#settings.isStrict === true && !isPlain) this.#execute(applied, command);
    const { snapshots = false, snapshotLag = 0 } = this.#settings;
    if (snapshots && (index + 1) % SNAPSHOT_INTERVAL === 0)
      this.#taken = { lastIncludedIndex: index, commands: [...this.commands] };
    if (this.#taken === undefined || index < this.#taken.lastIncludedIndex + snapshotLag) return;
    this.#handOver(this.#taken);
    this.#taken = undefined;
  }

  /** Checks a command's payload, and does what the command asks for. */
  #execute(command: Command, value: unknown): void {
    const { host, boot } = this.#context;
    const index = this.lastApplied;
    const payload = payloadOf(command);
    if (payload !== undefined && !isSameData(value, { text: command, payload }))
      this.#misused(say('changed command', { command: show(command), index }));
    if (command.startsWith(STARTS_ANOTHER))
      this.#propose?.(makeCommand('from apply', `${host.id}.${boot}.${index}`));
    if (command.startsWith(FALSY_SNAPSHOT)) this.#handOverFalsy(index);
    if (command.startsWith(RELEASES_SNAPSHOT) && this.#heldBack !== undefined) {
      this.#handOver(this.#heldBack);
      this.#heldBack = undefined;
    }
    const padding = paddingOf(command);
    if (padding === undefined) return;
    const data = { lastIncludedIndex: index, commands: [...this.commands], padding, payload: everyType() };
    const { snapshotDelayMs = 0 } = this.#settings;
    if (isLate(command)) this.#heldBack = data;
    else if (snapshotDelayMs === 0) this.#handOver(data);
    else
      asWork(this.#context, 'service.snapshot', () =>
        host.clock.after(snapshotDelayMs, () => this.#handOver(data)),
      );
  }

  #handOver(data: SnapshotData): void {
    if (this.#raft === undefined) return;
    const { lastIncludedIndex: index } = data;
    this.#context.observe({ kind: 'compacted', text: say('hands over a snapshot', { index }), index });
    if (index > this.snapshotIndex) this.#remember(data);
    this.#raft.snapshot(index, data);
    if (this.#settings.changesData === true) change(data);
    const old = index - SNAPSHOT_INTERVAL;
    if (this.#settings.repeatsSnapshots !== true || old < 1) return;
    this.#raft.snapshot(old, { lastIncludedIndex: old, commands: this.commands.slice(0, old) });
  }

  #handOverFalsy(index: number): void {
    if (this.#raft === undefined) return;
    this.#context.observe({ kind: 'compacted', text: say('hands over a snapshot', { index }), index });
    this.#raft.snapshot(index, this.#settings.falsyData);
  }

  /** The commands are lost, so a test must not ask for another snapshot afterward. */
  #restoreFalsy(index: number, term: number): void {
    this.#context.observe({ kind: 'restored', text: say('restores', { index, term }), index, term });
    this.states?.restored(index);
    // A wrong index has already ended the run, and may be huge.
    for (let i = this.lastApplied; i < Math.min(index, MAX_COMMANDS); i++) this.commands.push(UNKNOWN);
  }

  #restore({ index, term, data }: ApplyMessage & { kind: 'snapshot' }): void {
    if (data !== undefined && data === this.#settings.falsyData) return this.#restoreFalsy(index, term);
    const snapshot = readSnapshot(data);
    if (typeof snapshot === 'string') {
      this.#misused(say('foreign snapshot', { index, why: snapshot }));
      return;
    }
    this.#context.observe({
      kind: 'restored',
      text: say('restores', { index, term }),
      index,
      term,
      data: snapshot,
    });
    this.states?.restored(index);
    if (this.lastApplied > 0 && index > this.lastApplied) this.installed++;
    RESTORED.add(this);
    this.commands.splice(0, this.commands.length, ...snapshot.commands);
    const padding = this.#settings.isStrict === true ? paddingOf(snapshot.commands.at(-1) ?? '') : undefined;
    const extras = padding === undefined ? {} : { padding, payload: everyType() };
    const given = data as SnapshotData;
    if (padding !== given.padding || !isSameData(extras.payload, given.payload))
      this.#misused(say('changed snapshot', { index }));
    this.#remember({ ...snapshot, ...extras });
  }

  #remember(data: SnapshotData): void {
    this.snapshotBytes = sizeOf(data);
    this.snapshotIndex = data.lastIncludedIndex;
  }

  /** Copies and validates a message. If it's invalid, reports that to the judges and returns `undefined`. */
  #copyOf(message: ApplyMessage): ApplyMessage | undefined {
    let copy: Partial<Record<string, unknown>>;
    try {
      copy = this.#context.copy<object>(message, 'the message given to apply') as typeof copy;
    } catch (error) {
      this.#misused(
        error instanceof Error ? error.message : 'apply was called with something that cannot be copied',
      );
      return undefined;
    }
    if (typeof copy !== 'object' || copy === null || (copy.kind !== 'command' && copy.kind !== 'snapshot')) {
      this.#misused(say('no message', {}));
    } else if (!isIndex(copy.index)) {
      this.#misused(say('index of apply', { index: describe(copy.index) }));
    } else if (!isTerm(copy.term)) {
      this.#misused(say('term of apply', { term: describe(copy.term) }));
    } else {
      return copy as unknown as ApplyMessage;
    }
    return undefined;
  }

  #misused(what: string | Sentence): void {
    this.#context.observe({ kind: 'misused', what });
  }
}

/** Formats an invalid value for a message. */
export function describe(value: unknown): string {
  if (typeof value === 'number') return `${value}`;
  return typeof value === 'object' && value !== null ? 'an object' : String(value).slice(0, 40);
}
