import { textsOfFilm } from '@lockstep/simulator/failure';
import { uniformDelay } from '@lockstep/simulator/faults';
import { defineLab, OWN_PART } from '@lockstep/simulator/suite';
import type { Lab, RunOptions, RunResult } from '@lockstep/simulator/suite';
import { readMessage, type StateChange, type TraceEvent } from '@lockstep/simulator/trace';
import { localizedFailure } from '@lockstep/viewer/view-of';
import { perform } from './perform.ts';
import type { Countdown, PlaygroundEvent, Message, Script, PlaygroundRun } from './take.ts';

/** Several times what correct code needs in the longest run. The page couldn't draw a message storm. */
const BUDGET = { messages: 15_000, events: 300_000 };
/** The Raft paper's shortest election timeout. Shorter timers are for heartbeats, retries and polling. */
const SHORTEST_COUNTDOWN_MS = 150;
/** A message on a cut link travels this share of its way. */
const UP_TO_THE_CUT = 0.3;

/** Returns the options for one run of a lab's playground. It runs as a saved test would, under the lab's judges. */
export function optionsFor(own: Lab, script: Script): Omit<RunOptions, 'implementation'> {
  const { servers, settings = {}, latencyMs, ignores = [], losesDisks = false } = script;
  const test = {
    id: `${own.id}/${OWN_PART}/playground`,
    title: '',
    about: '',
    points: 0,
    servers,
    settings,
    budget: BUDGET,
    network: () => uniformDelay(latencyMs, latencyMs),
    // A result contains the run's plan, so this list comes back with it.
    plan: (): PlaygroundEvent[] => [],
    run: (cluster: unknown, plan: unknown) => perform(cluster, script, plan as PlaygroundEvent[]),
  };
  const lab = defineLab({
    ...own,
    parts: [{ id: OWN_PART, title: '', tests: [test] }],
    judges: (world) => own.judges(world).filter(({ property }) => !ignores.includes(property)),
    boot: (context) => {
      const { host, boot } = context;
      const scope: typeof host.scope = (name) => ({
        ...host.scope(name),
        disk: host.scope(`${name}-${boot}`).disk,
      });
      return own.boot(losesDisks ? { ...context, host: { ...host, scope } } : context);
    },
  });
  return { lab, test: test.id, seed: '1', record: true, inspect: true, isPlayed: true };
}

/** Converts the result of a run. One that hangs has no pictures. */
export function playgroundRunOf(result: RunResult, script: Script): PlaygroundRun {
  const { verdict, trace = [], states = [], story = { news: [], goals: {} } } = result;
  const { film = { width: 440, height: 400, frames: [], isSampled: false } } = result;
  const hasTimers = film.frames.some(({ parts }) =>
    parts.some((one) => one.kind === 'machine' && one.hasTimer === true),
  );
  const texts = new Set([...textsOfFilm(film), ...story.news.map(({ text }) => text)]);
  return {
    ...story,
    endMs: verdict.status === 'fail' ? Math.ceil(failedAtMs(verdict, script)) : script.untilMs,
    moves: script.moves,
    happenings: Array.isArray(result.plan) ? (result.plan as PlaygroundEvent[]) : [],
    film,
    messages: messagesIn(trace, script),
    timers: hasTimers ? countdownsIn(states) : [],
    verdict,
    ...(verdict.status === 'fail' && { failure: localizedFailure(verdict, result.seed) }),
    phrases: (result.phrases ?? []).filter(([text]) => texts.has(text)),
  };
}

/** Some judges decide only when the run ends. The player should see that failure when it happens. */
function failedAtMs(
  { atMs, explanation }: RunResult['verdict'] & { status: 'fail' },
  { untilMs, latencyMs }: Script,
): number {
  // A wrong reply must still reach its client.
  return atMs < untilMs ? atMs : Math.min(atMs, (explanation?.atMs ?? atMs) + latencyMs + 1);
}

function messagesIn(trace: readonly TraceEvent[], { moves, latencyMs, messages: kinds }: Script): Message[] {
  const patterns = kinds.map(({ match }) => new RegExp(match, 'i'));
  const messages = new Map<string, Message>();
  for (const event of trace) {
    const { message: id, kind } = event;
    const part = readMessage(event);
    if (id === undefined || part === undefined) continue;
    const { from, to, method, isReply, body } = part;
    // Round down, so that the picture at an event's time shows the messages that the event has sent.
    const atMs = Math.ceil(event.atUs / 1000) - 1;
    const sent = messages.get(id);
    if (kind === 'send') {
      const { tone = 'active', isMinor } =
        kinds[patterns.findIndex((one) => one.test(`${method} ${body}`))] ?? {};
      const look = { tone, ...(isMinor === true && { isMinor }) };
      messages.set(id, {
        id,
        from,
        to,
        atMs,
        endMs: atMs + latencyMs,
        method,
        isReply,
        isLost: false,
        body,
        ...look,
      });
    } else if (kind === 'lost' && sent !== undefined) {
      // The simulator drops these as they're sent. We let them travel to the player's click, or up to the cut.
      const dropped = moves.find(({ message }) => message?.id === id);
      const endMs = dropped?.atMs ?? Math.max(atMs, sent.atMs + latencyMs * UP_TO_THE_CUT);
      messages.set(id, { ...sent, endMs, isLost: true });
    }
  }
  return [...messages.values()];
}

function countdownsIn(states: readonly StateChange[]): Countdown[] {
  const all: Countdown[] = [];
  const latest = new Map<string, Countdown>();
  for (const [, atUs, node, name, dueUs] of states) {
    if (!name.startsWith('timers/')) continue;
    const atMs = Math.round(atUs / 1000);
    const dueMs = Math.round(Number(dueUs) / 1000);
    const known = latest.get(`${node} ${name}`);
    if (dueUs === null && known !== undefined) known.endMs = atMs;
    if (dueUs === null || dueMs - atMs < SHORTEST_COUNTDOWN_MS) continue;
    const countdown = { node, atMs, dueMs, endMs: dueMs };
    all.push(countdown);
    latest.set(`${node} ${name}`, countdown);
  }
  return all;
}
