/*
 * Names the pause of ours that exposed a bug. Say that `Submit` calls `Start`, and only then takes the lock to register
 * for the result. If we pause before that `Lock`, the result comes first, and `Submit` waits forever.
 *
 * A run has hundreds of pauses, and nearly all are harmless. The record gives us one suspect: the pause split some
 * work, the server's state changed in between, and the failure points at that work. The simulator then repeats the run
 * without it; see control.ts. Neither fact is enough alone, because any change to a run can hide an unrelated bug.
 */
import { LineIndex, lostValue, stalledCalls } from '@lockstep/test-harness/explain';
import type { Fact, FailedRun, Finding, SentFact, Suspicion } from '@lockstep/test-harness/explain';
import type { Lab, Observation, Occurrence } from '@lockstep/test-harness/suite';
import { say } from '../run/words.ts';
import { controlsFor, limitPauses } from './control.ts';
import { recordingPauses, type Pause } from './record.ts';
import { Sections } from './sections.ts';

/** How many of the fields that changed during a pause a report names. */
const MAX_FIELDS = 4;

/** A call that has been pending for this long isn't merely in progress. */
const PENDING_MS = 1000;

/** A run's facts, by {@link keyOf} their node and time. */
type FactsByMoment = ReadonlyMap<string, readonly Fact[]>;

/** Makes an adapted lab's reports name a pause before a `Lock` that the failure needs. */
export function namingPauses<Driver, Script, Seen extends Observation>(
  lab: Lab<Driver, Script, Seen>,
): Lab<Driver, Script, Seen> {
  let pauses: Pause[] = [];
  return {
    ...lab,
    suspect: (run, findings) => suspectPause(run, pauses, findings),
    judges(world) {
      // A new run begins.
      pauses = [];
      limitPauses(world);
      return lab.judges(world);
    },
    boot: (context) => lab.boot({ ...context, ...recordingPauses(context, pauses) }),
  };
}

function suspectPause(
  run: FailedRun<never>,
  pauses: readonly Pause[],
  labFindings: readonly Finding[],
): Suspicion | undefined {
  const fatal = pauses.find(ledToDeadlockIn(run));
  if (fatal !== undefined)
    return {
      findings: [{ ...describePause(run, fatal), isAlwaysShown: true }],
      controls: controlsFor(fatal),
    };
  const suspects = suspectsAmong(run, pauses);
  if (suspects.length === 0) return undefined;

  // The simulator asks these two only if a lab finds nothing. Our finding would silence them, so we pass theirs on.
  const general = labFindings.length > 0 ? [] : [...stalledCalls(run), ...lostValue(run)];
  const pause = firstStuckCall(run, suspects) ?? pauseBehind(run, suspects, [...labFindings, ...general]);
  return pause && { findings: [describePause(run, pause), ...general], controls: controlsFor(pause) };
}

/** Returns a test for a pause that let others get ahead on a healthy server, and left its goroutine in a deadlock. */
function ledToDeadlockIn({ waits = [], violation, lines, endMs }: FailedRun): (pause: Pause) => boolean {
  const lockWaits = waits.filter(({ on, ended }) => on === 'lock' && !ended);
  const stuck = lockWaits.filter(({ atMs }) => endMs - atMs >= PENDING_MS);
  return (pause) => {
    const mayBeInvolved = violation.kind === 'liveness' || violation.node === pause.node;
    if (pause.isBlocked !== true || !mayBeInvolved) return false;
    const deadlockMs = stuck.find(({ node }) => node === pause.node)?.atMs;
    // If the server was already stuck, the pause changed nothing.
    if (deadlockMs === undefined || deadlockMs < pause.atMs) return false;
    const resumedMs = pause.endMs ?? pause.atMs;
    const beganDuringPause = deadlockMs < resumedMs;
    const beganSoonAfterChange = pause.changed.size > 0 && deadlockMs - resumedMs < PENDING_MS;
    if (!beganDuringPause && !beganSoonAfterChange) return false;
    return new Sections(lines?.files ?? []).locksAgain(pause.stack);
  };
}

/** Returns the pauses that let others change the server's state in the middle of some work. */
function suspectsAmong({ violation, lines, endMs }: FailedRun, pauses: readonly Pause[]): Pause[] {
  if (violation.kind === 'budget') return [];
  const overtaken = pauses.filter(({ changed, atMs }) => changed.size > 0 && atMs <= endMs);
  // Many pauses share a stack, so we read the source once for each.
  const sections = new Sections(lines?.files ?? []);
  const stacks = new Set(overtaken.map(({ stack }) => stack));
  const midWork = new Set(stacks.values().filter((stack) => sections.locksAgain(stack)));
  return overtaken.filter(({ stack }) => midWork.has(stack));
}

/** A call that never returns leaves nothing for a finding to cite. The first one is enough to stall a test. */
function firstStuckCall({ violation, endMs }: FailedRun, pauses: readonly Pause[]): Pause | undefined {
  if (violation.kind !== 'liveness') return undefined;
  return pauses.find(({ isPending, atMs }) => isPending === true && endMs - atMs >= PENDING_MS);
}

/** Returns the latest pause that the violation or the findings lead to. */
function pauseBehind(
  run: FailedRun,
  pauses: readonly Pause[],
  findings: readonly Finding[],
): Pause | undefined {
  const cited = new Set(citedMoments(run, findings).map(keyOf));
  const factsByMoment = Map.groupBy(run.facts, keyOf);
  return pauses.findLast((pause) => {
    const moments = momentsOf(pause, pause.endMs ?? run.endMs, factsByMoment);
    return moments.some((moment) => cited.has(keyOf(moment)));
  });
}

/** Returns the moment of the violation, and all others that the report will mention. */
function citedMoments({ violation, endMs }: FailedRun, findings: readonly Finding[]): Occurrence[] {
  const { node, events = [] } = violation;
  const moments: Occurrence[] = [{ node, atMs: endMs }, ...events];
  for (const { wrong, evidence = [] } of findings) {
    for (const row of [wrong, ...evidence]) {
      if (row && 'at' in row && row.at) moments.push(row.at);
    }
  }
  return moments;
}

function keyOf({ node, atMs }: Occurrence): string {
  return `${node} ${atMs}`;
}

/** Returns both ends of a pause, and the moments of the request before it and of the calls after it. */
function momentsOf(pause: Pause, resumedMs: number, factsByMoment: FactsByMoment): Occurrence[] {
  const { node } = pause;
  const factsAt = (atMs: number): readonly Fact[] => factsByMoment.get(keyOf({ node, atMs })) ?? [];
  // If the goroutine persists its state, its calls leave only once that write is durable.
  const write = factsAt(resumedMs).find((fact) => fact.kind === 'wrote');
  const sentMs = write?.durableMs ?? resumedMs;
  const calls = factsAt(sentMs).filter((fact) => fact.kind === 'sent');
  const request = factsAt(pause.atMs).findLast((fact) => fact.kind === 'received');
  if (pause.isHandler && request !== undefined) calls.push(request.call);
  return [pause, { node, atMs: resumedMs }, ...calls.flatMap(momentsOfCall)];
}

function momentsOfCall(call: SentFact): Occurrence[] {
  return [call, call.received, call.reply, call.returned].filter((moment) => moment !== undefined);
}

function describePause(run: FailedRun, { node, atMs, endMs = run.endMs, stack, changed }: Pause): Finding {
  const index = new LineIndex(run.lines);
  const ids = stack.map((place) => index.idOf(place));
  const [line, caller] = ids.map((id) => ({ id, name: index.nameOf(id) }));
  const name = line?.name ?? '';
  // Many solutions take all their locks through one function.
  const place = caller === undefined ? name : say('called from', { place: name, caller: caller.name });
  const ms = Number((endMs - atMs).toPrecision(2));
  const values = { node, ms, place, fields: listFields(changed) };
  const at = { node, atMs };
  if (changed.size === 0)
    return { evidence: [{ at, sentence: say('paused before a deadlock', values), line }] };
  return { evidence: [{ at, sentence: say('paused', values), line }, say('pauses are rare', {})] };
}

function listFields(fields: ReadonlySet<string>): string {
  const names = [...fields].slice(0, MAX_FIELDS);
  if (fields.size > MAX_FIELDS) names.push('…');
  return names.join(', ');
}
