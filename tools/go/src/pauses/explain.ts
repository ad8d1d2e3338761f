/*
 * A run has hundreds of pauses, and nearly all are harmless. Leaving one out changes the rest of the run, and so hides
 * unrelated bugs too. So we go by the record: the pause split some work, the server's state changed in between, and
 * the failure points at that work.
 */
import { groupBy, LineIndex, lostValue, stalledCalls } from '@lockstep/test-harness/explain';
import type { Explainer, Fact, FailedRun, Finding } from '@lockstep/test-harness/explain';
import type { Lab, Observation, Occurrence } from '@lockstep/test-harness/suite';
import { say } from '../run/words.ts';
import { recordingPauses, type Pause } from './record.ts';
import { Sections } from './sections.ts';

const MOST_FIELDS = 4;
/** A call that has been pending for this long isn't merely in progress. */
const PENDING_MS = 1000;

/** Makes an adapted lab's reports name a pause before a `Lock` that is on the path to the failure. */
export function namingPauses<Driver, Script, Seen extends Observation>(
  lab: Lab<Driver, Script, Seen>,
): Lab<Driver, Script, Seen> {
  const explainers = (lab.explainers ?? []).map(oncePerRun);
  let pauses: Pause[] = [];
  const explain: Explainer<never> = (run) => {
    const fatal = pauseBeforeDeadlock(run, pauses);
    if (fatal !== undefined) return [{ ...describePause(run, fatal), isAlwaysShown: true }];
    const suspects = suspectsAmong(run, pauses);
    if (suspects.length === 0) return [];
    const own = explainers.flatMap((explainer) => [...explainer(run)]);
    // The simulator asks these two only if a lab finds nothing.
    const general = own.length > 0 ? [] : [...stalledCalls(run), ...lostValue(run)];
    const pause = pauseBehind(run, suspects, [...own, ...general]);
    return pause === undefined ? [] : [describePause(run, pause), ...general];
  };
  return {
    ...lab,
    // A report has room for only the first findings.
    explainers: [explain, ...explainers],
    judges(world) {
      pauses = [];
      return lab.judges(world);
    },
    boot: (context) => lab.boot({ ...context, ...recordingPauses(context, pauses) }),
  };
}

function oncePerRun(explainer: Explainer<never>): Explainer<never> {
  const known = new WeakMap<object, Finding[]>();
  return (run) => {
    const findings = known.get(run) ?? [...explainer(run)];
    known.set(run, findings);
    return findings;
  };
}

/** Returns a pause that let others get ahead on a healthy server, and left its goroutine blocked in a deadlock. */
function pauseBeforeDeadlock(run: FailedRun, pauses: readonly Pause[]): Pause | undefined {
  const { waits = [], violation, lines } = run;
  const stuck = waits.filter(
    ({ on, ended, atMs }) => on === 'lock' && !ended && run.endMs - atMs >= PENDING_MS,
  );
  return pauses.findLast(({ node, atMs, endMs = atMs, isBlocked, changed, stack }) => {
    if (isBlocked !== true || (violation.kind !== 'liveness' && violation.node !== node)) return false;
    const sinceMs = stuck.find((wait) => wait.node === node)?.atMs ?? -Infinity;
    const wasOvertaken = sinceMs < endMs || (changed.size > 0 && sinceMs - endMs < PENDING_MS);
    return atMs <= sinceMs && wasOvertaken && new Sections(lines?.files ?? []).locksAgain(stack);
  });
}

/** Returns the pauses that let others change the server's state in the middle of some work. */
function suspectsAmong({ violation, lines, endMs }: FailedRun, pauses: readonly Pause[]): Pause[] {
  if (violation.kind === 'budget') return [];
  const sections = new Sections(lines?.files ?? []);
  const overtaken = pauses.filter(({ changed, atMs }) => changed.size > 0 && atMs <= endMs);
  const stacks = [...new Set(overtaken.map(({ stack }) => stack))].filter((one) => sections.locksAgain(one));
  return overtaken.filter(({ stack }) => stacks.includes(stack));
}

/** Returns the latest pause that the violation or the findings lead to. */
function pauseBehind(
  run: FailedRun,
  pauses: readonly Pause[],
  findings: readonly Finding[],
): Pause | undefined {
  const { kind, node, events = [] } = run.violation;
  const cited: Occurrence[] = [{ node, atMs: run.endMs }, ...events];
  for (const { wrong, evidence = [] } of findings)
    for (const one of [wrong, ...evidence]) if (one && 'at' in one && one.at) cited.push(one.at);
  const keys = new Set(cited.map(keyOf));
  const steps = new Map(groupBy(run.facts, keyOf).map((facts) => [keyOf(facts[0]), facts]));
  return pauses.findLast((pause) => {
    const isStalled = kind === 'liveness' && pause.isPending === true && run.endMs - pause.atMs >= PENDING_MS;
    return isStalled || momentsOf(pause, pause.endMs ?? run.endMs, steps).some((at) => keys.has(keyOf(at)));
  });
}

function keyOf({ node, atMs }: Occurrence): string {
  return `${node} ${atMs}`;
}

/** Returns both ends of a pause, and the moments of the request before it and of the calls after it. */
function momentsOf(pause: Pause, endMs: number, steps: ReadonlyMap<string, readonly Fact[]>): Occurrence[] {
  const { node, isHandler } = pause;
  const factsAt = (atMs: number): readonly Fact[] => steps.get(keyOf({ node, atMs })) ?? [];
  const sentMs = factsAt(endMs).find((one) => one.kind === 'wrote')?.durableMs ?? endMs;
  const calls = factsAt(sentMs).filter((one) => one.kind === 'sent');
  const request = factsAt(pause.atMs).findLast((one) => one.kind === 'received');
  if (isHandler && request !== undefined) calls.push(request.call);
  const messages = calls.flatMap((call) => [call, call.received, call.reply, call.returned]);
  return [pause, { node, atMs: endMs }, ...messages.filter((one) => one !== undefined)];
}

function describePause(run: FailedRun, { node, atMs, endMs = run.endMs, stack, changed }: Pause): Finding {
  const lines = new LineIndex(run.lines);
  const [line, caller] = stack
    .map((place) => lines.idOf(place))
    .map((id) => ({ id, name: lines.nameOf(id) }));
  const name = line?.name ?? '';
  // Many solutions take all their locks through one function.
  const place = caller === undefined ? name : say('called from', { place: name, caller: caller.name });
  const fields = [...changed].slice(0, MOST_FIELDS).join(', ') + (changed.size > MOST_FIELDS ? ', …' : '');
  const values = { node, ms: Number((endMs - atMs).toPrecision(2)), place, fields };
  const at = { node, atMs };
  if (changed.size === 0)
    return { evidence: [{ at, sentence: say('paused before a deadlock', values), line }] };
  return { evidence: [{ at, sentence: say('paused', values), line }, say('pauses are rare', {})] };
}
