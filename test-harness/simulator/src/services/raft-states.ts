import type { Raft, RaftInspection } from '@lockstep/api';
import type { Sentence } from '@lockstep/linearizability';
import type { BootContext } from '../suite/types.ts';
import { preview } from '../trace/preview.ts';
import { say } from '../trace/words.ts';

/** Only this many entries at the end of a log are shown. */
const MAX_ENTRIES = 400;

/** How many applied entries a page shows: the last ones. */
const MAX_APPLIED = 50;

/**
 * Records a server's Raft state for the failure page, from `inspect()` if it exists and otherwise from `status()`.
 */
export class RaftStates {
  readonly #show: NonNullable<BootContext['show']>;
  readonly #describe: (command: unknown) => string;
  #known = '';
  #leaseReads = 0;
  /** The log entries that are currently shown, by index. */
  #log = new Map<number, Sentence>();

  /** @param describe returns a short description of a command. */
  constructor(show: NonNullable<BootContext['show']>, describe: (command: unknown) => string = preview) {
    this.#show = show;
    this.#describe = describe;
  }

  /** Call this after each event of the server, while its Host rejects all calls. */
  look(raft: Raft): void {
    const inside = raft.inspect?.();
    // The starter's inspect() goes stale if its author keeps the term in another field.
    if (inside === undefined || inside.currentTerm < raft.status().term) return this.#lookAtStatus(raft);
    const { role, currentTerm, votedFor, commitIndex, lastApplied, lastIncludedIndex, lastIndex } = inside;
    const lastTerm = inside.entry(lastIndex)?.term ?? inside.lastIncludedTerm;
    const key = [
      role,
      currentTerm,
      votedFor,
      commitIndex,
      lastApplied,
      lastIncludedIndex,
      lastIndex,
      lastTerm,
    ];
    if (key.join() === this.#known) return;
    const isBoot = this.#known === '';
    this.#known = key.join();
    this.#show(
      'raft/role',
      role === 'follower' ? say(role, {}) : say('in a role', { role: say(role, {}), term: currentTerm }),
      newsOfRole(inside),
    );
    this.#show('raft/term', currentTerm);
    const vote = votedFor === undefined ? undefined : { candidate: votedFor, term: currentTerm };
    const news = vote === undefined ? say('votes for none', {}) : say('votes', vote);
    this.#show(
      'raft/vote',
      vote === undefined ? undefined : say('vote', vote),
      isBoot || role !== 'follower' ? undefined : news,
    );
    this.#show('raft/commitIndex', commitIndex, newsOfCommit(inside));
    this.#show('raft/lastApplied', lastApplied);
    this.#show(
      'raft/snapshot',
      lastIncludedIndex === 0 ? undefined : say('up to index', { index: lastIncludedIndex }),
    );
    this.#showLog(inside, isBoot);
  }

  /** Raft has handed a command to the service. */
  applied(index: unknown, command: unknown): void {
    if (typeof index !== 'number') return;
    this.#show(`applied/${index}`, typeof command === 'string' ? this.#describe(command) : command);
    this.#show(`applied/${index - MAX_APPLIED}`, undefined);
  }

  /** Raft has handed a snapshot to the service. */
  restored(index: unknown): void {
    if (typeof index === 'number') this.#show(`applied/${index}`, say('snapshot', {}));
  }

  /** Records that the service asked for a read index under a lease. */
  lease(index: unknown): void {
    if (typeof index !== 'number') this.#show('raft/lease', undefined, say('no lease', {}));
    else this.#show('raft/lease', say('read', { number: ++this.#leaseReads }), say('lease', { index }));
  }

  #lookAtStatus(raft: Raft): void {
    const { term, isLeader, leaderHint } = raft.status();
    const key = [term, isLeader, leaderHint].join();
    if (key === this.#known) return;
    this.#known = key;
    this.#show(
      'raft/role',
      isLeader ? say('in a role', { role: say('leader', {}), term }) : say('follower', {}),
    );
    this.#show('raft/term', term);
    this.#show('raft/leader', leaderHint);
  }

  #showLog(inside: RaftInspection, isBoot: boolean): void {
    const log = new Map<number, Sentence>();
    const first = Math.max(inside.lastIncludedIndex, inside.lastIndex - MAX_ENTRIES) + 1;
    for (let index = first; index <= inside.lastIndex; index++) {
      const entry = inside.entry(index);
      if (entry !== undefined)
        log.set(index, say('entry', { command: this.#describe(entry.command), term: entry.term }));
    }
    let isCut = false;
    for (const index of this.#log.keys()) {
      if (log.has(index)) continue;
      const isFirst: boolean = !isCut && index > inside.lastIndex;
      isCut ||= isFirst;
      this.#show(
        `log/${index}`,
        undefined,
        isFirst ? say('cuts its log off', { index: index - 1 }) : undefined,
      );
    }
    for (const [index, entry] of log) {
      const before = this.#log.get(index);
      if (String(before) === String(entry)) continue;
      const news =
        before === undefined ? say('stores', { entry, index }) : say('replaces', { before, index, entry });
      this.#show(`log/${index}`, entry, isBoot ? undefined : news);
    }
    this.#log = log;
  }
}

function newsOfRole({ role, currentTerm: term }: RaftInspection): Sentence | undefined {
  if (role === 'leader') return say('becomes leader', { term });
  return role === 'candidate' ? say('stands for election', { term }) : undefined;
}

/** Only a leader's commit is worth reporting, because followers just learn of it. */
function newsOfCommit(inside: RaftInspection): Sentence | undefined {
  const { commitIndex: index, currentTerm, role } = inside;
  if (role !== 'leader' || index === 0) return undefined;
  const term = inside.entry(index)?.term ?? currentTerm;
  return term === currentTerm ? say('commits', { index }) : say('commits of another term', { index, term });
}
