import type { NodeId } from '@lockstep/api';
import type { Verdict } from '@lockstep/simulator/suite';

/* What the playground asks of the simulator, and what it gets back. All times are virtual, in ms. */

/** How long every message travels. A real network is faster, but its messages would be too quick to see. */
export const LATENCY_MS = 40;

/** Something that the player does. */
export type Action =
  | { readonly kind: 'crash' | 'restart' | 'timeout'; readonly node: NodeId }
  | { readonly kind: 'write'; readonly node: NodeId; readonly value: string }
  | { readonly kind: 'cut' | 'mend'; readonly link: readonly [NodeId, NodeId] }
  | { readonly kind: 'drop'; readonly link: readonly [NodeId, NodeId]; readonly message: string };

/** An action at a time. */
export type Move = Action & { readonly atMs: number };

/** Everything besides the code that decides a run. */
export interface Script {
  readonly servers: number;
  /** In the order of their times. */
  readonly moves: readonly Move[];
  readonly untilMs: number;
  /** True if every boot starts with an empty disk. */
  readonly losesDisks?: boolean;
}

/** A server's state from a time on. A server that is down keeps its last term and log. */
export interface ServerState {
  readonly atMs: number;
  readonly node: NodeId;
  readonly role: 'follower' | 'candidate' | 'leader' | 'down';
  readonly term: number;
  readonly votedFor?: NodeId | undefined;
  readonly commitIndex: number;
  readonly log: readonly (readonly [term: number, value: string])[];
}

/** Something that lasts for a while. */
export interface Span {
  readonly atMs: number;
  readonly endMs: number;
}

/** A request or a reply. It ends when it arrives or is lost. */
export interface Message extends Span {
  readonly id: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly method: string;
  readonly isReply: boolean;
  readonly body: string;
  readonly isLost: boolean;
}

/** A timer that is long enough to be an election timeout. It ends when it fires or is cancelled. */
export interface Countdown extends Span {
  readonly node: NodeId;
  readonly dueMs: number;
}

/** A step in the life of a written value. Only the first server to apply a value counts as committing it. */
export interface WriteEvent {
  readonly atMs: number;
  readonly node: NodeId;
  readonly kind: 'accepted' | 'rejected' | 'committed';
  readonly value: string;
  readonly index?: number;
}

/** A whole run. Each list is in the order of time. */
export interface Recording {
  readonly nodes: readonly NodeId[];
  readonly endMs: number;
  readonly moves: readonly Move[];
  readonly states: readonly ServerState[];
  readonly messages: readonly Message[];
  readonly timers: readonly Countdown[];
  readonly writes: readonly WriteEvent[];
  readonly verdict: Verdict;
}

/** Returns the state of a server before its first event. */
export function initialState(node: NodeId): ServerState {
  return { atMs: 0, node, role: 'follower', term: 0, commitIndex: 0, log: [] };
}

/** Returns the state of each server at a time. */
export function serversAt({ nodes, states }: Recording, nowMs: number): ServerState[] {
  return nodes.map(
    (id) => states.findLast(({ node, atMs }) => node === id && atMs <= nowMs) ?? initialState(id),
  );
}

/** Reports whether the link between two servers is cut at a time. */
export function isCutAt(moves: readonly Move[], link: readonly NodeId[], nowMs: number): boolean {
  const isOfLink = (move: Move): boolean =>
    (move.kind === 'cut' || move.kind === 'mend') && move.link.every((end) => link.includes(end));
  return moves.findLast((move) => move.atMs <= nowMs && isOfLink(move))?.kind === 'cut';
}

/** Returns a server's election timer. Code doesn't label its timers, so we take the latest long one. */
export function electionTimerAt<T extends Countdown>(
  timers: readonly T[],
  id: NodeId,
  nowMs: number,
): T | undefined {
  return timers.findLast(({ node, atMs, endMs }) => node === id && atMs <= nowMs && nowMs < endMs);
}
