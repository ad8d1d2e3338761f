import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { SHORT_COURSE } from '@lockstep/handouts/course';
import { stopId, type Stop } from '../formats.ts';
import { useSite } from './context.ts';
import type { Achieved } from './progress.ts';
import { WORKSPACES } from './work.ts';

/** True if a stop's tests have ever passed together, even if it had another step then. */
export function hasPassed({ lab }: Stop): boolean {
  const achieved = WORKSPACES.note(`achieved/${stopId(lab)}`) as Partial<Achieved> | undefined;
  return Boolean(achieved?.parts?.length) || WORKSPACES.note(`passed-before/${stopId(lab)}`) === true;
}

/** The address of a stop's step. */
export function hrefOfStop({ lab, step }: Stop): string {
  return `#/${SHORT_COURSE}/${lab}/step-${step}`;
}

/** The path of the short course. */
export function Stops(): VNode {
  return (
    <div class="tiles stops">
      {useSite().stops?.map((stop, i) => (
        <a class="tile" href={hrefOfStop(stop)}>
          {hasPassed(stop) ? (
            <span class="badge ticked" role="img" aria-label={say('Finished')}>
              ✓
            </span>
          ) : (
            <span class="badge">{i + 1}</span>
          )}
          {stop.title}
        </a>
      ))}
    </div>
  );
}
