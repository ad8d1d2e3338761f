import type { NodeId } from '@lockstep/api';
import type { Fact, Scene } from '@lockstep/test-harness/explain';
import type { Command } from '../src/commands.ts';
import type { InspectedState, InspectedEntry, RaftObservation } from '../src/seen.ts';
import { say } from './words.ts';

/** A server's state. A server that is down keeps its last term and log. */
export interface Server {
  readonly node: NodeId;
  role: InspectedState['role'];
  term: number;
  votedFor?: NodeId | undefined;
  applied: number;
  /** The last index that the server's snapshot covers. */
  compacted: number;
  /** By index. It has gaps where the server hasn't shown its entries. */
  readonly log: (InspectedEntry | undefined)[];
  /** True from a boot until the server has reported its log. */
  isFresh: boolean;
}

/** Returns a command without its nonce. */
export function operationOf(command: Command): string {
  return command.replace(/#[^#]*$/, '');
}

/**
 * Follows the servers' states. `inspect()` is optional and ungraded, so terms, leaders and commits come from what the
 * tests rely on.
 */
export class Servers {
  readonly all: readonly Server[];
  /** The first command that any server applied at each index. */
  readonly committed = new Map<number, Command>();
  /** The commands that leaders accepted at each index. */
  readonly accepted = new Map<number, Command[]>();
  /** The servers that won each term. */
  readonly winners = new Map<number, Set<NodeId>>();
  /** The servers that stood for election in each term. */
  readonly candidates = new Map<number, Set<NodeId>>();
  /** The number of calls to `start`. */
  writes = 0;
  readonly #scene: Scene;

  constructor(scene: Scene) {
    this.#scene = scene;
    const start = { role: 'follower', term: 0, applied: 0, compacted: 0, isFresh: false } as const;
    this.all = scene.servers.map((node) => ({ node, ...start, log: [] }));
  }

  /** The running servers that claim to lead. */
  get leaders(): Server[] {
    return this.all.filter(({ node, role }) => role === 'leader' && !this.#scene.isDown(node));
  }

  /** Returns true if a state may have changed. */
  see(fact: Fact<RaftObservation>): boolean {
    if (fact.kind !== 'seen' && fact.kind !== 'crash') return false;
    const server = this.all.find(({ node }) => node === fact.node);
    if (server === undefined) return false;
    if (fact.kind === 'seen') this.#observe(server, fact.seen);
    else Object.assign(server, { role: 'follower', isFresh: true });
    return true;
  }

  #observe(server: Server, seen: RaftObservation): void {
    const { node } = server;
    if (seen.kind === 'offered') this.writes++;
    else if (seen.kind === 'refused')
      this.#scene.tell(say('rejects', { node, value: operationOf(seen.command) }));
    else if (seen.kind === 'inspected') this.#inspect(server, seen);
    else if (seen.kind === 'became-leader') this.#become(server, 'leader', seen.term);
    else if (seen.kind === 'restored' || seen.kind === 'compacted') server.compacted = seen.index;
    else if (seen.kind === 'status') {
      const isCandidate = server.role === 'candidate' && server.term === seen.term;
      this.#become(server, seen.isLeader ? 'leader' : isCandidate ? 'candidate' : 'follower', seen.term);
      server.applied = seen.applied;
    } else if (seen.kind === 'proposed') {
      this.#store(server, seen);
      this.accepted.getOrInsert(seen.index, []).push(seen.command);
    } else if (seen.kind === 'applied') {
      this.#store(server, seen);
      server.applied = seen.index;
      if (this.committed.has(seen.index)) return;
      this.committed.set(seen.index, seen.command);
      if (this.accepted.get(seen.index)?.includes(seen.command) === true)
        this.#scene.tell(say('is committed', { value: operationOf(seen.command) }), 'good');
    }
  }

  #inspect(server: Server, { role, currentTerm, votedFor, lastIndex, entries }: InspectedState): void {
    // The starter's `inspect()` is stale if the student keeps the term elsewhere.
    if (currentTerm !== server.term) return;
    const { node, term, log } = server;
    if (server.role !== 'leader') this.#become(server, role === 'candidate' ? role : 'follower', term);
    const candidate = typeof votedFor === 'string' ? votedFor : undefined;
    if (candidate !== undefined && candidate !== node && candidate !== server.votedFor)
      this.#scene.tell(say('votes', { node, candidate, term }));
    if (server.isFresh && candidate === undefined && server.votedFor !== undefined)
      this.#scene.tell(say('forgets', { node }), 'bad');
    server.votedFor = candidate;
    server.isFresh = false;
    if (Number.isSafeInteger(lastIndex) && lastIndex >= 0)
      for (const lost of log.splice(lastIndex + 1)) this.#drop(node, lost);
    for (const entry of entries) this.#store(server, entry);
  }

  #become(server: Server, role: Server['role'], term: number): void {
    const { node } = server;
    if (server.role === role && server.term === term) return;
    if (server.role === 'leader' && role !== 'leader') this.#scene.tell(say('steps down', { node }));
    if (role === 'candidate') this.#scene.tell(say('asks', { node, term }));
    if (role === 'leader') this.#scene.tell(say('elected', { node, term }), 'good');
    const byTerm = { leader: this.winners, candidate: this.candidates, follower: undefined }[role];
    byTerm?.getOrInsert(term, new Set()).add(node);
    if (term > server.term) server.votedFor = undefined;
    server.role = role;
    server.term = term;
  }

  #store({ node, log }: Server, { index, term, command }: InspectedEntry): void {
    if (!Number.isSafeInteger(index) || index < 1 || index > MAX_INDEX) return;
    if (log[index]?.command !== command) this.#drop(node, log[index]);
    log[index] = { index, term: Number(term), command };
  }

  #drop(node: NodeId, entry: InspectedEntry | undefined): void {
    if (entry !== undefined)
      this.#scene.tell(say('drops', { node, value: operationOf(entry.command) }), 'bad');
  }
}

/** Faulty code can report any index, and no test's log is this long. */
const MAX_INDEX = 1_000_000;
