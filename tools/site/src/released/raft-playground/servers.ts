import type { NodeId } from '@lockstep/api';
import type { Inspected, RaftSeen } from '@lockstep/lab-raft/seen';
import type { Judge, Moment } from '@lockstep/simulator/suite';
import { initialState, type ServerState, type WriteEvent } from './recording.ts';

/**
 * Records the servers' states. It's an advisory judge, because only those see what `inspect()` returns. That method is
 * optional and ungraded, so terms, leaders and commits come from what the tests rely on.
 */
export class ServerWatcher implements Judge<RaftSeen> {
  readonly property = 'playground';
  readonly advisory = true;
  readonly states: ServerState[] = [];
  readonly writes: WriteEvent[] = [];
  readonly #latest = new Map<NodeId, ServerState>();

  observe(seen: RaftSeen, { node, atMs: exactMs }: Moment): undefined {
    if (node === undefined) return;
    const atMs = Math.round(exactMs);
    this.change(node, atMs, changeBy(seen, this.#stateOf(node)));
    if (!('command' in seen)) return;
    const write = { atMs, node, value: seen.command };
    if (seen.kind === 'refused') this.writes.push({ ...write, kind: 'rejected' });
    if (seen.kind === 'proposed') this.writes.push({ ...write, kind: 'accepted', index: seen.index });
    const isKnown = this.writes.some(({ kind, value }) => kind === 'committed' && value === seen.command);
    if (seen.kind === 'applied' && !isKnown)
      this.writes.push({ ...write, kind: 'committed', index: seen.index });
  }

  /** Changes a server's state. One event makes several observations, so changes in the same ms are merged. */
  change(node: NodeId, atMs: number, change: Partial<ServerState>): void {
    const before = this.#stateOf(node);
    if (JSON.stringify({ ...before, ...change }) === JSON.stringify(before)) return;
    const state = { ...before, ...change, atMs };
    if (this.#latest.has(node) && before.atMs === atMs) this.states[this.states.lastIndexOf(before)] = state;
    else this.states.push(state);
    this.#latest.set(node, state);
  }

  #stateOf(node: NodeId): ServerState {
    return this.#latest.get(node) ?? initialState(node);
  }
}

function changeBy(seen: RaftSeen, { role, log }: ServerState): Partial<ServerState> {
  switch (seen.kind) {
    case 'became-leader':
      return { role: 'leader', term: seen.term };
    case 'status':
      return {
        role: seen.isLeader ? 'leader' : role === 'candidate' ? role : 'follower',
        term: seen.term,
        commitIndex: seen.applied,
        // A server that has just booted has only what it reports from now on.
        ...(role === 'down' ? { log: [], votedFor: undefined } : {}),
      };
    case 'inspected':
      return {
        role: role === 'leader' ? role : seen.role === 'candidate' ? 'candidate' : 'follower',
        votedFor: typeof seen.votedFor === 'string' ? seen.votedFor : undefined,
        log: withEntries(log.slice(0, seen.lastIndex), seen.entries),
      };
    case 'proposed':
    case 'applied':
      return { log: withEntries(log, [seen]) };
    default:
      return {};
  }
}

function withEntries(log: ServerState['log'], entries: Inspected['entries']): ServerState['log'] {
  const changed = [...log];
  for (const { index, term, command } of entries)
    if (index <= changed.length + 1) changed[index - 1] = [Number(term), command];
  return changed;
}
