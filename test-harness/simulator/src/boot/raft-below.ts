import { RAFT_CONTRACT, sizeOf } from '@lockstep/api';
import type { Apply, ApplyMessage, NodeId, Raft, RaftFactory, RaftStatus, StartRaft } from '@lockstep/api';
import type { BootContext, Observation } from '../suite/types.ts';
import { RaftStates } from './raft-states.ts';
import { say } from '../suite/words.ts';
import { TRACE } from '../trace/words.ts';
import { refused } from './contract-errors.ts';

/** The scope of Raft's messages, disk entries and counters on every server. It is also the id of the Raft lab. */
export const RAFT_SCOPE = 'raft';

/** Reports that a server's Raft status has changed. */
export interface StatusChanged extends Observation {
  readonly kind: 'status';
  readonly term: number;
  readonly isLeader: boolean;
  readonly leaderHint?: NodeId;
}

/** Raft has delivered a command to the service. */
export interface DeliveryEvent extends Observation {
  readonly kind: 'delivered';
  readonly command: unknown;
}

/** How a service uses its Raft. Only the record of a failed run has these observations. */
export type RaftUse =
  | { readonly kind: 'started'; readonly index: number; readonly term: number }
  | { readonly kind: 'read index' | 'lease' }
  | { readonly kind: 'log erased' }
  | { readonly kind: 'snapshot taken' | 'snapshot restored'; readonly index: number; readonly data: unknown };

/** A service has started its log. Only the record of a failed run has this observation. */
export interface LogStarted extends Observation {
  readonly kind: 'log started';
  readonly peers: readonly NodeId[];
}

/** How many bytes of snapshots one boot adds to the record. Replicas usually diverge soon after a boot. */
const RECORDED_BYTES = 200_000;

const RECENT_COMMANDS = 16;

/** The part of a server's boot context that {@link ObservedRaft} needs. */
export type RaftContext = Pick<BootContext<StatusChanged>, 'copy' | 'host' | 'layer' | 'observe' | 'show'> & {
  peek?(seen: Observation): void;
  /** Adds to `ScriptWorld.observed` only, without affecting the hash or counters. */
  readonly keep?: ((seen: DeliveryEvent) => void) | undefined;
};

/** Wraps and observes the Raft instance under one boot of a replicated service. */
export class ObservedRaft {
  readonly #context: RaftContext;
  readonly #peers: readonly NodeId[];
  readonly #states: RaftStates | undefined;
  #raft: Raft | undefined;
  /** The status after the node's last event. */
  status: RaftStatus = { term: 0, isLeader: false };
  /** The latest term in which Raft accepted a command from this boot of the service. */
  startedTerm: number | undefined;
  /** The size of the latest snapshot's data in bytes, whether it was taken or delivered. */
  snapshotBytes = 0;
  /** The number of snapshots taken on this server, and the number installed from a leader. */
  taken = 0;
  installed = 0;
  /**
   * Delays the delivery of entries and snapshots to the service, in ms, like a long queue or a slow state machine.
   * Their order is kept, and Raft sees them as applied immediately.
   */
  applyLagMs = 0;
  /** The latest commands that Raft has delivered, in no order. */
  readonly recent: unknown[] = [];
  #commands = 0;
  #recordedBytes = 0;
  #late = 0;
  #lastLate = Promise.resolve();

  /** @param peers the other servers in the group. */
  constructor(context: RaftContext, peers: readonly NodeId[]) {
    this.#context = context;
    this.#peers = peers;
    this.#states = context.show === undefined ? undefined : new RaftStates(context.show);
  }

  /** Starts Raft for the service, and returns a wrapper that has only the methods in the contract. */
  // oxlint-disable-next-line typescript/no-useless-default-assignment -- types do not bind the code under test
  readonly start: StartRaft = async (apply, options = {}) => {
    const { host } = this.#context;
    if (this.#raft !== undefined) throw refused(say('contract/second Raft', {}));
    const factory = readRaftFactory(this.#context.layer(RAFT_SCOPE));
    const seen: LogStarted = { kind: 'log started', peers: this.#peers };
    this.#context.peek?.(seen);
    const deliver: Apply = (message) => {
      this.#cameUp(message);
      return apply(message);
    };
    const watched: Apply = (message) =>
      this.applyLagMs === 0 && this.#late === 0 ? deliver(message) : this.#deliverLate(message, deliver);
    const raft = await factory(host.scope(RAFT_SCOPE), this.#peers, watched, options);
    this.#raft = raft;
    return Object.freeze({
      start: (command: unknown) => {
        const started = raft.start(command);
        if (typeof started?.index === 'number' && typeof started.term === 'number') {
          this.startedTerm = started.term;
          this.record({ kind: 'started', index: started.index, term: started.term });
        }
        return started;
      },
      status: () => raft.status(),
      snapshot: (index: number, data: unknown) => {
        // Measure the same copy that Raft gets, because a value that isn't plain data may differ on each read.
        const copied = this.#context.copy(data, 'the snapshot');
        this.taken++;
        this.snapshotBytes = sizeOf(copied);
        this.#recordedBytes += this.snapshotBytes;
        if (this.#recordedBytes <= RECORDED_BYTES && typeof index === 'number')
          this.record({ kind: 'snapshot taken', index, data: copied });
        raft.snapshot(index, copied);
      },
      ...(raft.readIndex === undefined
        ? {}
        : {
            readIndex: () => {
              this.record({ kind: 'read index' });
              return raft.readIndex?.() ?? lacking();
            },
          }),
      ...(raft.leaseReadIndex === undefined
        ? {}
        : {
            leaseReadIndex: () => {
              const index = raft.leaseReadIndex?.();
              this.#states?.lease(index);
              if (index !== undefined) this.record({ kind: 'lease' });
              return index;
            },
          }),
    });
  };

  /** The number of entries that Raft has delivered but the service hasn't received yet. */
  get late(): number {
    return this.#late;
  }

  #deliverLate(message: ApplyMessage, deliver: Apply): void {
    const { clock } = this.#context.host;
    const dueMs = clock.now() + this.applyLagMs;
    this.#late++;
    this.#lastLate = this.#lastLate.then(async () => {
      await clock.sleep(Math.max(0, dueMs - clock.now()));
      await deliver(message);
      this.#late--;
    });
  }

  #cameUp(message: ApplyMessage): void {
    if (message.kind === 'command') {
      this.recent[this.#commands++ % RECENT_COMMANDS] = message.command;
      this.#context.keep?.({ kind: 'delivered', command: message.command });
      this.#states?.applied(message.index, message.command);
      return;
    }
    this.snapshotBytes = sizeOf(message.data, 'the snapshot');
    this.#states?.restored(message.index);
    if (this.#commands > 0) this.installed++;
    const data = this.snapshotBytes <= RECORDED_BYTES ? message.data : undefined;
    this.record({ kind: 'snapshot restored', index: message.index, data });
  }

  /** Adds a fact to the record of a failed run. */
  record(use: RaftUse): void {
    this.#context.peek?.(use);
  }

  /** Samples Raft's status after each event of the server. */
  sample(): void {
    if (this.#raft === undefined) return;
    const { term, isLeader, leaderHint } = readStatus(this.#raft.status());
    this.#states?.look(this.#raft);
    const before = this.status;
    if (term === before.term && isLeader === before.isLeader && leaderHint === before.leaderHint) return;
    const hint = leaderHint === undefined ? {} : { leaderHint };
    this.status = { term, isLeader, ...hint };
    const news = isLeader && !before.isLeader ? { text: TRACE.say('leads term', { term }) } : {};
    this.#context.observe({ kind: 'status', term, isLeader, ...hint, ...news });
  }
}

/** Validates and copies Raft's status, so that scripts can read it later. */
function readStatus(status: unknown): RaftStatus {
  const given: unknown = typeof status === 'object' && status !== null ? status : {};
  const { term, isLeader, leaderHint } = given as Partial<RaftStatus>;
  const isTerm = typeof term === 'number' && Number.isSafeInteger(term) && term >= 0;
  const isHint = leaderHint === undefined || typeof leaderHint === 'string';
  if (isTerm && typeof isLeader === 'boolean' && isHint)
    return leaderHint !== undefined ? { term, isLeader, leaderHint } : { term, isLeader };
  throw refused(say('contract/status below', {}));
}

function lacking(): never {
  throw new TypeError('this Raft has no readIndex()');
}

function readRaftFactory(exports: Readonly<Record<string, unknown>>): RaftFactory {
  const { default: factory, contract = RAFT_CONTRACT } = exports;
  if (contract !== RAFT_CONTRACT) throw refused(say('contract/Raft below', { contract: RAFT_CONTRACT }));
  if (typeof factory !== 'function') throw refused(say('contract/no Raft below', {}));
  return factory as RaftFactory;
}
