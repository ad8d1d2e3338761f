/* Describes a run by what happened in it, so that a test can repeat it on another design. */
import type { Action, Call } from '@lockstep/simulator/picture';
import {
  LEEWAY_MS,
  POLL_MS,
  type PlaygroundEvent,
  type Message,
  type Script,
  type PlaygroundRun,
} from './take.ts';

/** A shorter pause after a milestone is the player's reaction time. A longer one is part of the scenario. */
const REACTION_MS = 100;

const TOKEN = /<\w+>/;

/** What a saved test needs of the run that the player saw. */
export type PlayedRun = Pick<PlaygroundRun, 'happenings' | 'messages' | 'verdict'>;

/** The calls that the picture itself offers. They take no time. */
const FAULTS = ['crash', 'restart', 'cutLink', 'mendLink'];

/**
 * A statement of a test. `call` takes no time, and `await` waits for a time or a milestone. An operation has a `start`
 * and perhaps a `wait`, or a `run` that does both. `leave` gives up on an operation at once.
 */
export type Step =
  | { readonly kind: 'call' | 'await' | 'start' | 'wait' | 'run' | 'leave'; readonly action: Action<string> }
  | {
      readonly kind: 'drop';
      readonly message: Pick<Message, 'from' | 'to' | 'isReply'>;
      /** The write whose commit the message follows. */
      readonly after: unknown;
      /** The token, such as `<a>`, of the request that the message answers. */
      readonly answers: string | undefined;
      readonly isAwaited: boolean;
    };

/** Returns the steps that repeat a script. Each move waits for the milestones and results that came before it. */
export function stepsOf(script: Script, run: PlayedRun | undefined): Step[] {
  const { moves, untilMs } = script;
  const all = happeningsOf(script, run);
  const messageOf = (one: PlaygroundEvent | undefined): Message | undefined =>
    one?.kind === 'returned'
      ? run?.messages.find(({ id }) => id === moves[one.move]?.message?.id)
      : undefined;
  const isMove = (one: PlaygroundEvent): boolean =>
    one.kind === 'made' || one.kind === 'begun' || messageOf(one) !== undefined;
  // In a run that fails, the bug may have caused whatever followed the last move.
  const shown = run?.verdict.status === 'pass' ? all : all.slice(0, all.findLastIndex(isMove) + 1);
  const steps: Step[] = [];
  let before: PlaygroundEvent | undefined;
  const pauseUntil = (
    atMs: number,
    leastMs = before === undefined || isMove(before) ? 1 : REACTION_MS,
  ): void => {
    const ms = Math.round(atMs - (before?.atMs ?? 0));
    if (ms >= leastMs) steps.push({ kind: 'await', action: { call: ['sleep', ms] } });
  };
  for (const [i, one] of shown.entries()) {
    const [message, next, last] = [messageOf(one), shown[i + 1], steps.at(-1)];
    const action = one.kind === 'milestone' ? one : moves[one.move];
    if (action === undefined) continue;
    if (one.kind === 'uncertain') {
      steps.push({ kind: 'leave', action });
      continue;
    }
    if (message !== undefined) {
      const sinceMs = (before?.atMs ?? 0) - (before?.kind === 'milestone' ? POLL_MS : 0);
      const isFirst = !run?.messages.some((other) => precedes(other, message) && other.atMs >= sinceMs);
      const [method, value] = before?.kind === 'milestone' && isFirst ? before.call : [];
      const after = method === 'committed' && typeof value === 'string' ? value : undefined;
      // The message may be sent in the very event that commits, so the drop must be waiting already.
      if (after !== undefined) steps.pop();
      const answers = isFirst ? undefined : tokenAnsweredBy(message, run, sinceMs);
      if (!isFirst && answers === undefined) pauseUntil(one.atMs - LEEWAY_MS, 1);
      const isAwaited = messageOf(next) === undefined || (next?.atMs ?? 0) - one.atMs > LEEWAY_MS;
      steps.push({ kind: 'drop', message, after, answers, isAwaited });
    } else if (one.kind === 'milestone' || one.kind === 'returned') {
      const isSuperseded =
        one.kind === 'milestone' && next?.kind === 'milestone' && next.call[0] === one.call[0];
      const isInline = last?.kind === 'start' && last.action === action;
      if (isInline) steps.pop();
      if (one.kind === 'returned') steps.push({ kind: isInline ? 'run' : 'wait', action });
      else if (!isSuperseded) steps.push({ kind: 'await', action });
      // A call that returns at once is no milestone, so the pause after it counts in full.
      if (isInline && one.atMs - (before?.atMs ?? 0) < POLL_MS) continue;
    } else {
      const isRepeated = last?.kind === 'call' && last.action.call[0] === action.call[0];
      pauseUntil(one.atMs, isRepeated ? POLL_MS : undefined);
      steps.push(moveStep(action, one.kind));
      for (const call of steeringOf(one, all[i + 1], moves[one.move]?.via?.[1], run))
        steps.push({ kind: 'await', action: { call } });
    }
    before = one;
  }
  pauseUntil(untilMs);
  return hurried(steps);
}

function moveStep(action: Action<string>, kind: PlaygroundEvent['kind']): Step {
  if (action.call[0] !== 'drop') return { kind: kind === 'made' ? 'call' : 'start', action };
  // The run never got to this drop, so only the call describes its message.
  const { from, to, reply } = action.call[1] as Pick<Message, 'from' | 'to'> & { readonly reply?: string };
  const message = { from, to, isReply: reply !== undefined };
  return { kind: 'drop', message, after: undefined, answers: undefined, isAwaited: false };
}

/** A drop happens when its message is sent. If the run never got to a move, only the move's time is known. */
function happeningsOf({ moves, untilMs }: Script, run: PlayedRun | undefined): PlaygroundEvent[] {
  const seen = (run?.happenings ?? []).filter((one) => {
    if (one.kind === 'milestone') return one.atMs <= untilMs;
    const move = moves[one.move];
    return (
      one.atMs <= untilMs && move !== undefined && (move.message === undefined || one.kind === 'returned')
    );
  });
  const missed = moves.flatMap(({ atMs, call, message }, move): PlaygroundEvent[] => {
    if (seen.some((one) => one.kind !== 'milestone' && one.move === move)) return [];
    if (message !== undefined || FAULTS.includes(call[0]))
      return [{ kind: 'made', move, atMs: message?.sinceMs ?? atMs }];
    return [
      { kind: 'begun', move, atMs },
      { kind: 'uncertain', move, atMs },
    ];
  });
  return [...seen, ...missed].sort((a, b) => a.atMs - b.atMs);
}

/** Returns the call that sends an operation to a deposed leader, if that is where it went. */
function steeringOf(
  begun: PlaygroundEvent,
  next: PlaygroundEvent | undefined,
  client: unknown,
  run: PlayedRun | undefined,
): Call[] {
  // A message's time is rounded down.
  const isDuring = (atMs: number): boolean => atMs + 1 >= begun.atMs && atMs < (next?.atMs ?? Infinity);
  const deposed = begun.kind === 'begun' ? (begun.deposed ?? []) : [];
  const sent = run?.messages.find(
    ({ from, to, atMs, isLost }) => from === client && deposed.includes(to) && isDuring(atMs) && !isLost,
  );
  return sent === undefined ? [] : [['steer', client, sent.to]];
}

/** A deposed leader may soon step down. If a step needs one, the election before it can't wait for a timer. */
function hurried(steps: readonly Step[]): Step[] {
  const calls = steps.map((step) => (step.kind === 'drop' ? [] : step.action.call));
  return steps.flatMap((step, i): Step[] => {
    const [method, winner] = calls[i] ?? [];
    const next = calls.slice(i + 1).find(([one]) => one === 'elected' || one === 'steer');
    const isUrgent = method === 'elected' && next?.[0] === 'steer' && calls[i - 1]?.[0] !== 'world.timeOut';
    return isUrgent ? [{ kind: 'call', action: { call: ['world.timeOut', winner] } }, step] : [step];
  });
}

/** Returns a token if this is the first reply since a request carried it. Designs differ in what they send earlier. */
function tokenAnsweredBy(reply: Message, run: PlayedRun | undefined, sinceMs: number): string | undefined {
  const earlier = run?.messages.filter(({ atMs }) => atMs >= sinceMs && atMs < reply.atMs) ?? [];
  const request = earlier.find(
    ({ from, to, body }) => from === reply.to && to === reply.from && TOKEN.test(body),
  );
  if (!reply.isReply || request === undefined) return undefined;
  const isFirst = !earlier.some((other) => precedes(other, reply) && other.atMs >= request.atMs);
  return isFirst ? TOKEN.exec(request.body)?.[0] : undefined;
}

/** True if a drop of the second message could take the first instead. */
function precedes(first: Message, { from, to, isReply, atMs }: Message): boolean {
  return (
    first.from === from && first.to === to && first.isReply === isReply && first.atMs < atMs && !first.isLost
  );
}
