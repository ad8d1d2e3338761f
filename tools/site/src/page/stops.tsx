import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { SHORT_COURSE } from '@lockstep/handouts/course';
import { stopId, type LabSummary, type CourseStop } from '../formats.ts';
import { useSite } from './context.ts';
import { isStepDone, useProgressOf } from './progress.ts';

/** True if a stop has its tick. */
export function hasPassed({ lab, step }: CourseStop, labs: readonly LabSummary[]): boolean {
  return labs.some((one) => one.id === lab && isStepDone(one, step, stopId(lab)));
}

/** The address of a stop's step. */
export function hrefOfStop({ lab, step }: CourseStop): string {
  return `#/${SHORT_COURSE}/${lab}/step-${step}`;
}

/** The path of the short course. */
export function Stops(): VNode {
  const { labs, stops = [] } = useSite();
  useProgressOf(stops.map(({ lab }) => stopId(lab)));
  return (
    <div class="tiles stops">
      {stops.map((stop, i) => (
        <a class="tile" href={hrefOfStop(stop)}>
          {hasPassed(stop, labs) ? (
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
