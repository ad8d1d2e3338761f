import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useSite } from '../context.ts';

/** The course's released assignments, by due date. */
export function Assignments(): VNode | null {
  const all = useSite()
    .labs.flatMap((lab) => (lab.assignments ?? []).map((one) => ({ ...one, lab })))
    .sort((a, b) => a.due.localeCompare(b.due));
  return all.length === 0 ? null : (
    <section>
      <h2>{say('Assignments')}</h2>
      <div class="tiles">
        {all.map(({ name, lab, parts, points, due }) => (
          <a class="tile" href={`#/lab/${lab.id}/overview`}>
            <h3>{`${name} · ${say('{1} points', points)}`}</h3>
            <span>{`${lab.title}: ${parts.join(', ')}`}</span>
            <span class="soft">{say('Due on {1}', due)}</span>
          </a>
        ))}
      </div>
    </section>
  );
}
