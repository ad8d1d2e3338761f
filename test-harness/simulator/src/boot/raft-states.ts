import type { Raft, RaftInspection } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { BootContext } from '../suite/types.ts';
import { preview } from '../trace/preview.ts';
import { say } from '../trace/words.ts';
import { fieldsOf, isUnchanged, type Fields } from './changes-in-place.ts';

/** Only this many entries at the end of a log are shown. */
const MAX_ENTRIES = 400;

/** How many of the most recently applied entries a page shows. */
const MAX_APPLIED = 50;

/**
 * A store's log is long and changes often, and reading all of it each time would take most of a recording's time. So
 * there is an allowance for reading old entries again: this many at first, and a few more with each change.
 */
const REREADS = { atFirst: 5000, perChange: 10 };

/** A log entry as a page shows it. */
interface ShownEntry {
  readonly term: number;
  readonly command: unknown;
  /** Used to detect a command that was modified in place, which is much cheaper than describing the command again. */
  readonly fields: Fields;
  readonly description: string;
  readonly sentence: Sentence;
}

/** The part of a log that is currently shown, starting at index `first`. */
interface ShownLog {
  readonly first: number;
  /** The entries up to here were applied, so they should never change. */
  readonly applied: number;
  readonly term: number;
  readonly entries: readonly (ShownEntry | undefined)[];
}

/**
 * Records a server's Raft state for the failure page, from `inspect()` if it exists and otherwise from `status()`.
 */
export class RaftStates {
  #rereads = REREADS.atFirst;
  readonly #show: NonNullable<BootContext['show']>;
  readonly #describe: (command: unknown) => string;
  #known = '';
  #votedFor: string | undefined;
  #leaseReads = 0;
  #log: ShownLog = { first: 0, applied: 0, term: 0, entries: [] };

  /** @param describe returns a short description of a command. */
  constructor(show: NonNullable<BootContext['show']>, describe: (command: unknown) => string = preview) {
    this.#show = show;
    this.#describe = describe;
  }

  /** Call this after each event of the server, while its Host rejects all calls. */
  look(raft: Raft): void {
    const inside = raft.inspect?.();
    // If the student stores the term in another field, the starter's inspect() returns stale values. Use status() in
    // that case.
    if (inside === undefined || inside.currentTerm < raft.status().term) return this.#pollStatus(raft);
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
    // The same candidate in a later term may be a new vote, or an old one that was never cleared.
    const id = votedFor === this.#votedFor ? 'has a vote' : 'votes';
    const news = vote === undefined ? say('votes for none', {}) : say(id, vote);
    this.#votedFor = votedFor;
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

  #pollStatus(raft: Raft): void {
    const { term, isLeader, leaderHint } = raft.status();
    const key = [term, isLeader, leaderHint].join();
    if (key === this.#known) return;
    this.#known = key;
    // status() doesn't distinguish a candidate from a follower.
    this.#show(
      'raft/role',
      isLeader ? say('in a role', { role: say('leader', {}), term }) : say('not leader', {}),
    );
    this.#show('raft/term', term);
    this.#show('raft/leader', leaderHint);
  }

  /** This runs after most events, so it uses arrays and plain loops. */
  #showLog(inside: RaftInspection, isBoot: boolean): void {
    const { lastIncludedIndex, lastIndex } = inside;
    const old = this.#log;
    const first = Math.max(lastIncludedIndex, lastIndex - MAX_ENTRIES) + 1;
    const entries = this.#trustedEntries(inside, first);
    const firstRead = first + entries.length;
    for (let index = firstRead; index <= lastIndex; index++) {
      const entry = inside.entry(index);
      entries.push(entry === undefined ? undefined : this.#entryOf(entry, entryAt(old, index)));
    }
    const log = { first, entries, applied: inside.lastApplied, term: inside.currentTerm };
    let isCut = false;
    for (let index = old.first; index < old.first + old.entries.length; index++) {
      if (index === first) index = firstRead;
      if (entryAt(old, index) === undefined || entryAt(log, index) !== undefined) continue;
      const isFirst: boolean = !isCut && index > lastIndex;
      isCut ||= isFirst;
      this.#show(
        `log/${index}`,
        undefined,
        isFirst ? say('cuts its log off', { index: index - 1 }) : undefined,
      );
    }
    for (let index = firstRead; index <= lastIndex; index++) {
      const before = entryAt(old, index)?.sentence;
      const entry = entryAt(log, index)?.sentence;
      if (entry === undefined || entry === before) continue;
      // This code does change old entries, so show each such change at once.
      if (before !== undefined && index <= old.applied) this.#rereads = Infinity;
      const news =
        before === undefined ? say('stores', { entry, index }) : say('replaces', { before, index, entry });
      this.#show(`log/${index}`, entry, isBoot ? undefined : news);
    }
    this.#log = log;
  }

  /** Returns the entries from `first` on that needn't be read this time. */
  #trustedEntries({ currentTerm, lastIndex }: RaftInspection, first: number): (ShownEntry | undefined)[] {
    const old = this.#log;
    const count = Math.max(0, old.applied - first + 1);
    const hasOnlyGrown =
      currentTerm === old.term && first >= old.first && lastIndex >= old.first + old.entries.length - 1;
    // A log's own lab has plain commands, which are cheap to compare.
    if (!hasOnlyGrown || typeof old.entries.at(-1)?.command !== 'object') return [];
    this.#rereads += REREADS.perChange;
    if (this.#rereads < count) return old.entries.slice(first - old.first, first - old.first + count);
    this.#rereads -= count;
    return [];
  }

  /** Reuses the description in `before` if the entry hasn't changed, which is almost always the case. */
  #entryOf({ term, command }: Pick<ShownEntry, 'term' | 'command'>, before?: ShownEntry): ShownEntry {
    const isSameTerm = before?.term === term;
    const isKnown = isSameTerm && command === before.command;
    if (isKnown && isUnchanged(before.fields)) return before;
    const fields = isKnown && before.fields === undefined ? undefined : fieldsOf(command);
    const description = this.#describe(command);
    const isSame = isSameTerm && description === before.description;
    const sentence = isSame ? before.sentence : say('entry', { command: description, term });
    return { term, command, fields, description, sentence };
  }
}

function entryAt({ first, entries }: ShownLog, index: number): ShownEntry | undefined {
  return index >= first ? entries[index - first] : undefined;
}

function newsOfRole({ role, currentTerm: term }: RaftInspection): Sentence | undefined {
  if (role === 'leader') return say('becomes leader', { term });
  return role === 'candidate' ? say('stands for election', { term }) : undefined;
}

/** Report only a leader's commits, because followers just learn about them from the leader. */
function newsOfCommit(inside: RaftInspection): Sentence | undefined {
  const { commitIndex: index, currentTerm, role } = inside;
  if (role !== 'leader' || index === 0) return undefined;
  const term = inside.entry(index)?.term ?? currentTerm;
  return term === currentTerm ? say('commits', { index }) : say('commits of another term', { index, term });
}
