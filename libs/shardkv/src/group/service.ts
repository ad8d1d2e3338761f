import { shardOf } from '@lockstep/api';
import { SingleFlight } from '@lockstep/rsm';
import type { NotLeader } from '@lockstep/rsm';
import type {
  AttemptStatusReply,
  Prepare,
  PrepareArgs,
  Settle,
  SettleArgs,
  DecisionAcks,
  TransactInSession,
  Transacted,
  TransactionId,
  Votes,
} from '../transactions/messages.ts';
import { nameOf } from '../transactions/participant.ts';
import type { Arrival } from './ownership.ts';
import type { GroupRpc, Outcome, Read, InstallReply, WriteInSession, Written } from './messages.ts';
import type { Refusal } from './operation.ts';
import type { Replica } from './replica.ts';

/** How long an operation waits for a lock before it's rejected. Locks are normally held for a few round trips. */
const LOCK_PATIENCE_MS = 250;

/**
 * How long a prepare request waits for a lock. This is short because its transaction already holds other locks. If
 * the lock's holder needs one of those other locks, both transactions are stuck until one of them gives up.
 */
const PREPARE_PATIENCE_MS = 20;

/**
 * Handles RPCs from clerks and other groups. A handler first looks at this server's state machine, to answer
 * duplicates and wait out locks without a log entry. That look may be stale, so the state machine checks everything
 * again when it applies the command.
 */
export class GroupService implements GroupRpc {
  readonly #replica: Replica;
  /** The commands in progress on this server. A duplicate waits for the original instead of adding a log entry. */
  readonly #inProgress = new SingleFlight<Outcome | NotLeader>();

  constructor(replica: Replica) {
    this.#replica = replica;
  }

  write(command: WriteInSession): Promise<Written | NotLeader> {
    const { machine } = this.#replica;
    const known = machine.look(command);
    // Even a follower can return a stored result, because it's committed and never changes.
    if (known?.kind === 'written' || known?.kind === 'settled') return Promise.resolve(known);
    if (!this.#replica.isLeader) return Promise.resolve(this.#replica.notLeader());
    const work = this.#inProgress.run(operationName(command), () =>
      this.#whenUnlocked<Written | NotLeader>(
        () => machine.look(command),
        async () => (await this.#submit(command)) as Written | NotLeader,
      ),
    );
    return work as Promise<Written | NotLeader>;
  }

  get({ key }: { readonly key: string }): Promise<Read | NotLeader> {
    const { machine } = this.#replica;
    if (!this.#replica.isLeader) return Promise.resolve(this.#replica.notLeader());
    return this.#whenUnlocked<Read | NotLeader>(
      // Reject a key of another shard at once. A value needs `read`, because this leader may have been replaced.
      // This never reports a lock, so a get doesn't wait for one here. Its clerk retries instead.
      () => (machine.ownership.served(shardOf(key)) === undefined ? machine.get(key) : undefined),
      async () => (await this.#replica.read(() => machine.get(key))) ?? this.#replica.notLeader(),
    );
  }

  transact(command: TransactInSession): Promise<Transacted | Refusal | NotLeader> {
    const { transactions } = this.#replica.machine;
    // Even a follower can answer with a stored outcome. `settled` marks a late duplicate, whose clerk has the outcome.
    const known = transactions.look(command);
    if (known?.kind === 'transacted' || known?.kind === 'settled') return Promise.resolve(known);
    if (!this.#replica.isLeader) return Promise.resolve(this.#replica.notLeader());
    const work = this.#inProgress.run(operationName(command), () =>
      this.#whenUnlocked<Transacted | Refusal | NotLeader>(
        () => {
          // `look` finds this request's own attempt. `obstacle` finds what would abort a new one, such as a lock.
          const seen = transactions.look(command) ?? transactions.obstacle(command);
          // An attempt in progress is no reason to reject the request. `#transact` waits for its outcome.
          return seen?.kind === 'begun' ? undefined : seen;
        },
        () => this.#transact(command),
      ),
    );
    return work as Promise<Transacted | Refusal | NotLeader>;
  }

  async prepare(args: PrepareArgs): Promise<Votes | NotLeader> {
    const { changes, machine, isLeader } = this.#replica;
    if (!isLeader) return this.#replica.notLeader();
    const isLocked = (): boolean =>
      args.parts.some((part) => {
        const participant = machine.ownership.served(part.shard)?.participant;
        return participant?.isBlocked(args.id, part) ?? false;
      });
    await changes.until(() => !isLocked(), PREPARE_PATIENCE_MS);
    const command: Prepare = { kind: 'prepare', ...args };
    const shards = args.parts.map(({ shard }) => shard).join('.');
    const work = this.#inProgress.run(`prepare.${nameOf(args.id)}:${shards}`, () => this.#submit(command));
    return work as Promise<Votes | NotLeader>;
  }

  settle(args: SettleArgs): Promise<DecisionAcks | NotLeader> {
    const command: Settle = { kind: 'settle', ...args };
    const work = this.#inProgress.run(`settle.${nameOf(args.id)}:${args.shards.join('.')}`, () =>
      this.#submit(command),
    );
    return work as Promise<DecisionAcks | NotLeader>;
  }

  async fate(id: TransactionId): Promise<AttemptStatusReply | Refusal | NotLeader> {
    const { machine } = this.#replica;
    return (await this.#replica.read(() => machine.transactions.fate(id))) ?? this.#replica.notLeader();
  }

  async announce(args: Omit<Arrival, 'contents'>): Promise<InstallReply | NotLeader> {
    const welcome = this.#replica.machine.ownership.installResult(args);
    // Any server can reply `known`, because an arrival that it has applied is already committed.
    if (welcome !== 'known' && !this.#replica.isLeader) return this.#replica.notLeader();
    return { kind: 'welcome', welcome };
  }

  async install(arrival: Arrival): Promise<InstallReply | NotLeader> {
    const answer = await this.announce(arrival);
    if (answer.kind === 'elsewhere' || answer.welcome !== 'wanted') return answer;
    const work = this.#inProgress.run(`install.${arrival.shard}.${arrival.hop}`, () =>
      this.#submit({ kind: 'install', arrival }),
    );
    return work as Promise<InstallReply | NotLeader>;
  }

  async #submit(command: Parameters<Replica['submit']>[0]): Promise<Outcome | NotLeader> {
    return (await this.#replica.submit(command)) ?? this.#replica.notLeader();
  }

  /**
   * Runs `work` as soon as this server sees no conflicting lock, or gives up after a timeout. The leader's view may
   * be stale, but in that case it will soon step down and the clerk will try another server.
   *
   * @param look returns the reply that this server's state already implies, or `undefined` if `work` should run.
   */
  async #whenUnlocked<Reply extends { readonly kind: string }>(
    look: () => Reply | undefined,
    work: () => Promise<Reply>,
  ): Promise<Reply> {
    const { changes, host } = this.#replica;
    const deadline = host.clock.now() + LOCK_PATIENCE_MS;
    for (;;) {
      const seen = look();
      if (seen !== undefined && seen.kind !== 'locked') return seen;
      const reply = seen ?? (await work());
      const remainingMs = deadline - host.clock.now();
      if (reply.kind !== 'locked' || remainingMs <= 0) return reply;
      // An attempt can also abort because of a lock in another group. We wouldn't see that lock's release.
      if (look()?.kind !== 'locked') return reply;
      await changes.until(() => look()?.kind !== 'locked', remainingMs);
    }
  }

  /**
   * Makes one attempt, either locally or with other groups. If the attempt aborts, the clerk decides when to retry.
   */
  async #transact(command: TransactInSession): Promise<Transacted | Refusal | NotLeader> {
    const reply = (await this.#submit(command)) as Outcome | NotLeader;
    if (reply.kind !== 'begun') return reply as Transacted | Refusal | NotLeader;
    const { machine, changes } = this.#replica;
    const look = () => machine.transactions.look(command);
    while (this.#replica.isLeader) {
      const seen = look();
      // Neither a result nor an attempt: the attempt was aborted. `locked` makes the clerk back off and retry.
      if (seen === undefined) return { kind: 'locked' };
      if (seen.kind !== 'begun') return seen;
      await changes.until(() => look()?.kind !== 'begun', LOCK_PATIENCE_MS);
    }
    return this.#replica.notLeader();
  }
}

function operationName({ clerk, shard, sequence }: WriteInSession | TransactInSession): string {
  return `${clerk}.${shard}.${sequence}`;
}
