/* Turns what each source says about a submission's time into the periods that it allows. */
import { claim } from '../formats/claims.ts';
import type { PlatformClaim } from '../platforms/platform.ts';
import { downloadOf, listOf, PLATFORMS } from '../platforms/platforms.ts';
import { parseDateTime } from '../time/date-times.ts';
import { until, type TimeClaim, type Timing } from '../time/timing.ts';

/** A claim about the time, and who makes it. */
export type SourcedTime =
  | (TimeClaim & { readonly kind: 'late mark' | 'no mark' | 'new upload' | 'new files' | 'put back' })
  | (PlatformClaim & { readonly kind: 'platform' });

const MINUTE_MS = 60_000;

/** Lists the claims besides the time that the penalty is based on. */
export function timeClaimsOf(timing: Timing): SourcedTime[] {
  const others = PLATFORMS.flatMap(({ timeClaims }) => timeClaims?.(timing) ?? []);
  const ofPlatforms = [...ofLists(timing), ...others].map((one) => ({ ...one, kind: 'platform' as const }));
  return [...ofMarks(timing), ...ofPlatforms, ...ofNewUpload(timing), ...ofPutBack(timing)];
}

/** A download may have no times, but mark late work. The teacher may know of an extension that the platform doesn't. */
function ofMarks(timing: Timing): SourcedTime[] {
  const { isMarkedLate, platform, hasLateMarks, timeMs, policies, nowMs } = timing;
  if (isMarkedLate === true) {
    const fromMs = Math.min(...policies.map(({ dueMs }) => dueMs)) + 1;
    const ranges = [{ fromMs: Math.min(fromMs, nowMs), toMs: Math.max(nowMs, timeMs ?? 0) }];
    return [{ kind: 'late mark', claim: claim('lateness', 'download', 'late'), ranges }];
  }
  if (!downloadOf(platform).marksLateWithoutTimes) return [];
  const isListed = timing.entries.some(({ lateness }) => lateness?.platform === platform);
  if (isListed || (timeMs !== undefined && hasLateMarks !== true)) return [];
  return [
    { kind: 'no mark', claim: claim('lateness', 'download', 'punctual'), ranges: [until(timing.lastDueMs)] },
  ];
}

function ofLists(timing: Timing): PlatformClaim[] {
  const { entries, platform, timeMs, lastDueMs } = timing;
  if (timeMs === undefined) return [];
  const claims = entries.flatMap(({ lateness, replacedTimes }) => {
    if (lateness === undefined) return [];
    const { latenessClaim, keepsLatenessAfterCorrection } = listOf(lateness.platform);
    // The teacher's own time replaces the one that the platform's lateness is about.
    if (replacedTimes !== undefined && !keepsLatenessAfterCorrection) return [];
    return latenessClaim?.(lateness, timing) ?? [];
  });
  const hasExtension = entries.some(({ extraDays, extendedTo }) => (extraDays ?? extendedTo) !== undefined);
  const { unknownExtensions } = downloadOf(platform);
  if (claims.length > 0 || unknownExtensions === undefined || hasExtension) return claims;
  // The download has no extensions, so any work in it may be on time.
  const ranges = [until(lastDueMs)];
  return [{ claim: claim('deadline', 'download', ''), ranges, describe: () => unknownExtensions }];
}

/** The listed time may be that of an upload that the teacher has discarded. */
function ofPutBack({ putBack, timeMs }: Timing): SourcedTime[] {
  if (putBack === undefined || timeMs === undefined) return [];
  // Work without a time was charged nothing.
  const { handedInAt = '' } = putBack;
  const firstMs = handedInAt === '' ? 0 : Date.parse(handedInAt);
  if (timeMs <= firstMs) return [];
  const ranges = [{ fromMs: firstMs, toMs: firstMs }];
  return [{ kind: 'put back', claim: claim('time', 'earlier', handedInAt), ranges }];
}

/** A list's time counts only for the upload that the list saw. A newer one arrived at some time since. */
function ofNewUpload(timing: Timing): SourcedTime[] {
  const { earlier, exportName, isMarkedLate, handedInAt, entries, timeMs, nowMs } = timing;
  const sinceThen = [{ fromMs: nowMs, toMs: nowMs }];
  const { newer } = timing.listedUpload ?? {};
  if (newer !== undefined && timeMs !== undefined)
    return [{ kind: 'new files', claim: claim('upload', 'download', newer), ranges: sinceThen }];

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
  const { last, shiftMs = 0 } = timing;
  const msOf = (time: string): number => parseDateTime(time, last.zone, last.dueMs) ?? 0;
  const known = earlier.replacedTimes?.flatMap((time) => [msOf(time), msOf(time) + shiftMs]);
  const hasMoved = replacedTimes.some((time) => known?.includes(msOf(time)) === false);
  const isRenamed = earlier.exportName !== undefined && earlier.exportName !== exportName;
  if ((wasHeld !== true && !hasMoved && !isRenamed) || nowMs < timeMs + MINUTE_MS) return [];
  const upload = claim('upload', 'download', [exportName, ...replacedTimes].join());
  return [{ kind: 'new upload', claim: upload, ranges: sinceThen }];
}
