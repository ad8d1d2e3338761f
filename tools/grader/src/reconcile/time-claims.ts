/* Turns what each source says about a submission's time into the periods that it allows. */
import { claim, type ListedLateness, type Range } from '../formats/claims.ts';
import type { SubmissionResult } from '../formats/results.ts';
import type { RosterEntry } from '../formats/roster-entry.ts';
import type { Submission } from '../formats/submission.ts';
import type { LatePolicy } from '../time/late.ts';
import { parseExtension } from '../time/moments.ts';
import type { TimeClaim } from './reconcile.ts';

/** What is known about when a student handed in. All times are in ms since 1970. */
export interface Timing extends Pick<
  Submission,
  'isMarkedLate' | 'platform' | 'handedInAt' | 'handedIn' | 'exportName' | 'commit'
> {
  /** The student's row in the last grading. */
  readonly earlier?: SubmissionResult | undefined;
  /** True if the download marks anybody's work as late. Otherwise the platform may have no due date. */
  readonly hasLateMarks?: boolean;
  /** The time that the penalty is based on. */
  readonly timeMs: number | undefined;
  /** The time of a clone's last commit. */
  readonly committedMs?: number | undefined;
  readonly nowMs: number;
  readonly entries: readonly RosterEntry[];
  /** The policies of the labs that earned points, each with the student's own deadline. */
  readonly own: readonly LatePolicy[];
  /** Returns {@link own} as it would be in a named zone. */
  readonly ownIn: (zone: string) => readonly LatePolicy[];
  /** The class's policies. */
  readonly policies: readonly LatePolicy[];
  /** The class's policy for the last lab, which a platform's only due date stands for. */
  readonly last: LatePolicy;
  /** The student's deadline for that lab. */
  readonly lastDueMs: number;
}

/** A claim about the time, and who makes it. */
export interface SourcedTime extends TimeClaim {
  readonly kind:
    | 'late mark'
    | 'no mark'
    | 'new upload'
    | 'push'
    | 'commit'
    | 'no extensions'
    | ListedLateness['platform'];
}

const MINUTE_MS = 60_000;

/** Lists the claims besides the time that the penalty is based on. */
export function timeClaimsOf(timing: Timing): SourcedTime[] {
  return [...ofMarks(timing), ...ofLists(timing), ...ofGit(timing), ...ofNewUpload(timing)];
}

/** The time of the last push, or 0 if no list has one. */
export function lastPushMs({ entries }: Timing): number {
  return Math.max(0, ...entries.map(({ pushedAt = '' }) => Date.parse(pushedAt) || 0));
}

/** Canvas's download has no times, but marks late work. The teacher may know of an extension that Canvas doesn't. */
function ofMarks(timing: Timing): SourcedTime[] {
  const { isMarkedLate, platform, hasLateMarks, timeMs, policies, nowMs } = timing;
  if (isMarkedLate === true) {
    const fromMs = Math.min(...policies.map(({ dueMs }) => dueMs)) + 1;
    const ranges = [{ fromMs: Math.min(fromMs, nowMs), toMs: Math.max(nowMs, timeMs ?? 0) }];
    return [{ kind: 'late mark', claim: claim('lateness', 'download', 'late'), ranges }];
  }
  const isListed = timing.entries.some(({ lateness }) => lateness?.platform === 'Canvas');
  if (platform !== 'Canvas' || isListed || (timeMs !== undefined && hasLateMarks !== true)) return [];
  return [
    { kind: 'no mark', claim: claim('lateness', 'download', 'punctual'), ranges: [until(timing.lastDueMs)] },
  ];
}

function ofLists(timing: Timing): SourcedTime[] {
  const { entries, platform, timeMs, lastDueMs } = timing;
  if (timeMs === undefined) return [];
  const claims = entries.flatMap(({ lateness, replacedTimes }): SourcedTime[] => {
    if (lateness === undefined) return [];
    const said = { kind: lateness.platform, claim: claim('lateness', 'list', lateness.text) };
    if (lateness.platform === 'Gradescope') return [{ ...said, ranges: onGradescope(lateness, timing) }];
    // The teacher's own time replaces the one that the platform's lateness is about.
    if (replacedTimes !== undefined) return [];
    if (lateness.platform === 'Canvas') return [{ ...said, ranges: onCanvas(lateness, timing) }];
    return [{ ...said, ranges: onMoodle(lateness, timing), slackMs: MINUTE_MS - 1000 }];
  });
  const hasExtension = entries.some(({ extraDays, extendedTo }) => (extraDays ?? extendedTo) !== undefined);
  if (claims.length > 0 || platform !== 'Gradescope' || hasExtension) return claims;
  // Gradescope's download has no extensions, so any work in it may be on time.
  return [{ kind: 'no extensions', claim: claim('deadline', 'download', ''), ranges: [until(lastDueMs)] }];
}

/** Canvas counts from the student's own due date, which its list has. */
function onCanvas({ lateBy, due = '' }: ListedLateness, { lastDueMs }: Timing): Range[] {
  if (lateBy.length === 0) return [until(lastDueMs)];
  const dueMs = Date.parse(due);
  return lateBy.map(({ fromMs, toMs }) => ({ fromMs: dueMs + fromMs, toMs: dueMs + toMs }));
}

/** The worksheet has each student's deadline on Moodle. */
function onMoodle({ lateBy, due = '' }: ListedLateness, { last, lastDueMs }: Timing): Range[] {
  if (lateBy.length === 0) return [until(lastDueMs)];
  const dueMs = withoutSeconds(Math.max(last.dueMs, parseExtension(due, last) ?? 0));
  return lateBy.map(({ fromMs, toMs }) => ({ fromMs: dueMs + fromMs, toMs: dueMs + toMs }));
}

/**
 * Gradescope doesn't list the deadline that it counts from, which may be anything from the class's to the student's.
 * If the teacher has corrected the time, only an extension that we don't know can still matter.
 */
function onGradescope({ lateBy }: ListedLateness, timing: Timing): Range[] {
  const { last, lastDueMs, handedInAt = '', timeMs = 0 } = timing;
  const [late] = lateBy;
  const isCorrected = Math.abs(Date.parse(handedInAt) - timeMs) >= MINUTE_MS;
  if (late === undefined || isCorrected) return [until(lastDueMs + (late?.toMs ?? 0))];
  return [{ fromMs: withoutSeconds(last.dueMs) + late.fromMs, toMs: lastDueMs + late.toMs }];
}

/** Students can set the time of a commit and of a tag, so an early one proves nothing. */
function ofGit(timing: Timing): SourcedTime[] {
  // The teacher has chosen to go by the commit's own date.
  if (timing.commit !== undefined) return [];
  const pushedMs = lastPushMs(timing);
  const lastMs = Math.max(timing.committedMs ?? 0, pushedMs);
  if (lastMs <= (timing.timeMs ?? 0)) return [];
  const [kind, source] = lastMs === pushedMs ? (['push', 'list'] as const) : (['commit', 'git'] as const);
  const time = new Date(lastMs).toISOString();
  return [{ kind, claim: claim('time', source, time), ranges: [{ fromMs: lastMs, toMs: lastMs }] }];
}

/** The teacher's time counts only for the upload that it was typed for. A newer one arrived at some time since. */
function ofNewUpload(timing: Timing): SourcedTime[] {
  const { earlier, exportName, isMarkedLate, handedInAt, entries, timeMs, nowMs } = timing;
  if (earlier === undefined || Date.parse(earlier.handedInAt ?? '') !== timeMs) return [];
  const replacedTimes = entries.flatMap((entry) => entry.replacedTimes ?? []);
  const isListed = entries.some(({ handedIn }) => handedIn !== undefined);
  const replacesPlatformTime =
    replacedTimes.length > 0 || (isListed && (handedInAt ?? timing.handedIn) !== undefined);
  // A list of the platform's own may have been downloaded before the upload.
  const isPlatformTime = Math.abs(Date.parse(handedInAt ?? '') - timeMs) < MINUTE_MS;
  if ((isMarkedLate !== true && !replacesPlatformTime) || isPlatformTime) return [];

  // A stored hold without claims may be about a new upload too.
  const wasHeld = earlier.holds?.some(
    ({ reason, claims }) =>
      reason === 'marked-late' && (claims?.some(({ about }) => about === 'upload') ?? true),
  );
  // On Moodle and in Git, a new upload keeps its name, and only the platform's time moves.
  const hasMoved = replacedTimes.some((time) => earlier.replacedTimes?.includes(time) === false);
  const isRenamed = earlier.exportName !== undefined && earlier.exportName !== exportName;
  if ((wasHeld !== true && !hasMoved && !isRenamed) || nowMs < timeMs + MINUTE_MS) return [];
  const upload = claim('upload', 'download', [exportName, ...replacedTimes].join());
  return [{ kind: 'new upload', claim: upload, ranges: [{ fromMs: nowMs, toMs: nowMs }] }];
}

function until(toMs: number): Range {
  return { fromMs: 0, toMs };
}

/** The due dates of Moodle and Gradescope have no seconds, and ours often end in 59. */
function withoutSeconds(ms: number): number {
  return ms - (ms % MINUTE_MS);
}
