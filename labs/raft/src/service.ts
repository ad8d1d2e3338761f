import { sizeOf } from '@lockstep/api';
import type { ApplyMessage, Raft } from '@lockstep/api';
import type { Sentence } from '@lockstep/linearizability';
import { RaftStates } from '@lockstep/test-harness/services';
import type { BootContext } from '@lockstep/test-harness/suite';
import { asCommand, change, makeCommand, show } from './commands.ts';
import type { Command } from './commands.ts';
import { isIndex, isTerm, readSnapshot } from './seen.ts';
import type { RaftSeen, SnapshotData } from './seen.ts';
import { say } from './words.ts';

/** After how many entries the service of part D hands Raft a snapshot. */
export const SNAPSHOT_INTERVAL = 10;

/** The settings of the service that a test may make; see `Test.settings`. */
export interface ServiceSettings {
  /** Hand Raft a snapshot at the indexes 9, 19, 29, … */
  readonly snapshots?: boolean;
  /** Hand Raft the snapshot before once more, behind each new one; Raft has to ignore it. */
  readonly repeatsSnapshots?: boolean;
  /** Hand over each snapshot when so many more commands have been applied. Default 0: from inside `apply`. */
  readonly snapshotLag?: number;
  /** Change commands and snapshots once they are handed over: Raft keeps copies. */
  readonly changesData?: boolean;
  /** Start a command of its own from `onLeader`, as a service does that wants to read at once. */
  readonly startsNoOps?: boolean;
  /** An entry has to be on disks when it is applied; see `majorities`. So from part C on. */
  readonly isDurable?: boolean;
  /** Take so long to apply a message, in ms: `apply` returns a promise then. Default 0: no promise. */
  readonly applyMs?: number;
  /**
   * False for another algorithm: a later candidate may displace a leader, as ballots are each candidate's own, and what
   * an election leaves on a disk is no command, which no snapshot replaces.
   */
  readonly isRaft?: boolean;
}

/**
 * The service above Raft in this lab's tests: its state is the list of all commands applied. Lives in
 * the node's memory, so a crash empties it, and Raft has to bring everything back.
 */
export class Service {
  /** The commands applied since the boot, by index - 1; a snapshot fills in those that it replaces. */
  readonly commands: Command[] = [];
  /** Snapshots that came up to the service after its boot, from a leader that had no entries left to send. */
  installed = 0;
  /** The latest term that `onLeader` was called with, or 0. */
  ledTerm = 0;
  /** Bytes that the data of the newest snapshot takes, taken or delivered. */
  snapshotBytes = 0;
  snapshotIndex = 0;
  /** Present when the run is recorded. */
  readonly states: RaftStates | undefined;
  readonly #context: BootContext<RaftSeen>;
  readonly #settings: ServiceSettings;
  #raft: Raft | undefined;
  #propose: ((command: Command) => unknown) | undefined;
  /** The newest snapshot, until it is handed over. */
  #taken: SnapshotData | undefined;
  /** The message whose promise is still pending, if any. */
  #busyWith = 0;

  constructor(context: BootContext<RaftSeen>) {
    this.#context = context;
    this.#settings = context.settings;
    this.states =
      context.show === undefined
        ? undefined
        : new RaftStates(context.show, (command) => show(asCommand(command)));
  }

  get lastApplied(): number {
    return this.commands.length;
  }

  /**
   * Connects the service with the Raft below it; before that, it takes no snapshots.
   *
   * @param propose starts a command of the service's own.
   */
  attach(raft: Raft, propose?: (command: Command) => unknown): void {
    this.#raft = raft;
    this.#propose = propose;
  }

  /** Raft's `apply`. Never throws: what is wrong with a message, the judges say. */
  apply(message: ApplyMessage): void | Promise<void> {
    const copy = this.#copyOf(message);
    if (copy === undefined) return;
    if (this.#busyWith > 0) {
      this.#misused(say('apply in apply', { index: copy.index, pending: this.#busyWith }));
      return;
    }
    if (copy.kind === 'snapshot') this.#restore(copy);
    else this.#applyCommand(copy);
    const { applyMs = 0 } = this.#settings;
    if (applyMs === 0) return;
    this.#busyWith = copy.index;
    return this.#context.host.clock.sleep(applyMs).then(() => {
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
    this.#context.observe({
      kind: 'applied',
      text: say('applies an entry', { command: show(applied), index, term }),
      index,
      term,
      command: applied,
    });
    this.states?.applied(index, applied);
    if (index !== this.lastApplied + 1) return; // out of order: the judges have ended the run
    this.commands.push(applied);
    const { snapshots = false, snapshotLag = 0 } = this.#settings;
    if (snapshots && (index + 1) % SNAPSHOT_INTERVAL === 0)
      this.#taken = { lastIncludedIndex: index, commands: [...this.commands] };
    if (this.#taken === undefined || index < this.#taken.lastIncludedIndex + snapshotLag) return;
    this.#handOver(this.#taken);
    this.#taken = undefined;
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

  #restore({ index, term, data }: ApplyMessage & { kind: 'snapshot' }): void {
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
    this.commands.splice(0, this.commands.length, ...snapshot.commands);
    this.#remember(snapshot);
  }

  #remember(data: SnapshotData): void {
    this.snapshotBytes = sizeOf(data);
    this.snapshotIndex = data.lastIncludedIndex;
  }

  /** The message as our own data, checked; `undefined` when the judges have been told what is wrong with it. */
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

/** A wrong value, for a message. */
export function describe(value: unknown): string {
  if (typeof value === 'number') return `${value}`;
  return typeof value === 'object' && value !== null ? 'an object' : String(value).slice(0, 40);
}
