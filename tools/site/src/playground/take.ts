import type { NodeId } from '@lockstep/api';
import type { Call, Film, Story } from '@lockstep/simulator/picture';
import type { Verdict } from '@lockstep/simulator/suite';
import type { PhraseOfText } from '@lockstep/simulator/trace';
import type { Challenge, Guide, MessageKind, Move, Opening } from './guide.ts';
import type { LocalizedFailure } from '@lockstep/viewer/run-view';

/* What the playground asks of the simulator, and what it gets back. All times are virtual, in ms. */

/** Everything besides the code that decides a run. */
export interface Script
  extends Pick<Guide, 'latencyMs' | 'ignores' | 'messages'>, Pick<Opening, 'servers' | 'settings'> {
  /** In the order of their times. */
  readonly moves: readonly Move[];
  readonly untilMs: number;
  /** True if every boot starts with an empty disk. */
  readonly losesDisks?: boolean;
}

/** A request or a reply. It ends when it arrives or is lost. */
export interface Message extends Pick<MessageKind, 'tone' | 'isMinor'> {
  readonly id: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly atMs: number;
  readonly endMs: number;
  /** With its scope, such as `raft.requestVote`. */
  readonly method: string;
  readonly isReply: boolean;
  readonly body: string;
  readonly isLost: boolean;
}

/** A timer that is long enough to be an election timeout. It ends when it fires or is cancelled. */
export interface Countdown {
  readonly node: NodeId;
  readonly atMs: number;
  readonly dueMs: number;
  endMs: number;
}

/**
 * A milestone of the run, or news of a move by its index. A move that takes time is `begun`; any other is `made`. A
 * move is `uncertain` if it was rejected, or if correct code may never answer it.
 */
export type PlaygroundEvent = { readonly atMs: number } & (
  | { readonly kind: 'milestone'; readonly call: Call }
  | {
      readonly kind: 'made' | 'begun' | 'returned' | 'uncertain';
      readonly move: number;
      /** The servers that still claim to lead, although another has been elected. */
      readonly deposed?: readonly unknown[];
    }
);

/** One run of the playground. Each list is in the order of time. */
export interface PlaygroundRun extends Story {
  readonly endMs: number;
  readonly moves: readonly Move[];
  /** Recordings leave these out. */
  readonly happenings?: readonly PlaygroundEvent[] | undefined;
  readonly film: Film;
  readonly messages: readonly Message[];
  readonly timers: readonly Countdown[];
  readonly verdict: Verdict;
  readonly failure?: LocalizedFailure | undefined;
  /** The texts as data, for translation. */
  readonly phrases: readonly PhraseOfText[];
}

/** Returns the script with which a challenge or free play begins. */
export function scriptOf(guide: Guide, challenge: Challenge | undefined, untilMs: number): Script & Opening {
  const { latencyMs, messages } = guide;
  const ignores = challenge?.ignores ?? guide.ignores ?? [];
  return { moves: [], ...guide.opening, ...challenge?.opening, latencyMs, messages, ignores, untilMs };
}

/** Returns the time at which a run meets a challenge, if it does. */
export function solvedAt(
  { id, breaks = [] }: Challenge,
  { goals, verdict, endMs }: PlaygroundRun,
): number | undefined {
  return goals[id] ?? (verdict.status === 'fail' && breaks.includes(verdict.property) ? endMs : undefined);
}

/** Returns the moves in the order in which their calls are made, each with the time of its call. */
export function inOrderOfCalls<One extends Move>(moves: readonly One[]): One[] {
  return moves
    .map((move) => ({ ...move, atMs: move.message?.sinceMs ?? move.atMs }))
    .sort((a, b) => a.atMs - b.atMs);
}

/** Returns a method without its scope. */
export function shortMethod({ method }: Message): string {
  return method.slice(method.indexOf('.') + 1);
}

/** How often a run looks for new milestones. */
export const POLL_MS = 10;

/** A drop begins to watch for its message at most this long before the message is sent. */
export const LEEWAY_MS = 30;

/** Returns the move that drops a message. */
export function dropOf(message: Message, { messages }: PlaygroundRun): Omit<Move, 'atMs'> {
  const { id, from, to, atMs, method, isReply } = message;
  const alike = messages.filter(
    (one) => one.from === from && one.to === to && one.method === method && one.isReply === isReply,
  );
  // Watch from a little earlier, because a change to the code shifts the message in time.
  const beforeMs = alike.findLast((one) => one.atMs < atMs)?.atMs ?? 0;
  const sinceMs = Math.max(atMs - LEEWAY_MS, Math.ceil((beforeMs + 1 + atMs) / 2));
  const nth = alike.filter((one) => one.atMs === atMs).indexOf(message) + 1;
  const awaited = {
    [isReply ? 'reply' : 'request']: shortMethod(message),
    from,
    to,
    ...(nth > 1 && { nth }),
  };
  return { call: ['drop', { ...awaited, withinMs: Infinity }], message: { id, sinceMs } };
}
