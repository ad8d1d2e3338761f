import { msg } from '@lockstep/sentences';
import { claim } from '../../formats/claims.ts';
import { hold, type Hold } from '../../formats/holds.ts';
import { formatUtc } from '../../time/date-times.ts';
import { lastPushMs, type Timing } from '../../time/timing.ts';
import type { PlatformClaim } from '../platform.ts';

/** Students can set the time of a commit and of a tag, so an early one proves nothing. */
export function timeClaims(timing: Timing): PlatformClaim[] {
  // The teacher has chosen to go by the commit's own date.
  if (timing.commit !== undefined) return [];
  const pushedMs = lastPushMs(timing);
  const lastMs = Math.max(timing.committedMs ?? 0, pushedMs);
  if (lastMs <= (timing.timeMs ?? 0)) return [];
  const isPush = lastMs === pushedMs;
  return [
    {
      claim: claim('time', isPush ? 'list' : 'git', new Date(lastMs).toISOString()),
      ranges: [{ fromMs: lastMs, toMs: lastMs }],
      describe: () => describeConflict(formatUtc(lastMs), isPush),
    },
  ];
}

function describeConflict(time: string, isPush: boolean): Hold {
  return isPush
    ? hold('late-push', msg`The work was pushed at ${time}, but that time wasn't used for the penalty.`)
    : hold('late-push', msg`The graded commit is from ${time}, but that time wasn't used for the penalty.`);
}
