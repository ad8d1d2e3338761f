import type { Film } from '@lockstep/simulator/picture';
import type { VNode } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Cursor } from '../cursor.ts';
import { formatTime } from '../drawing.ts';
import { firstStep } from '../first-step.ts';
import type { Run } from '../run.ts';
import { say } from '../words.ts';
import { Diagram } from './diagram.tsx';
import type { InFlightMessage } from './flights.tsx';
import { FilmIndex } from './film-index.ts';
import { Table } from './table.tsx';

/**
 * The lab's picture at the cursor. It rings the nodes on which something has gone wrong by then. A page opens at the
 * first mistake, where nothing may look wrong yet, so the picture shows the failure until the cursor moves.
 */
export function System({
  run,
  film,
  cursor,
}: {
  readonly run: Run;
  readonly film: Film;
  readonly cursor: Cursor;
}): VNode {
  const { failure } = run.view;
  const [opening] = useState(cursor);
  const failedAtMs = cursor === opening && failure?.mistake !== undefined ? failure.atMs : undefined;
  const atUs = failedAtMs === undefined ? cursor.atUs : Math.round(failedAtMs * 1000);
  const frame = useMemo(() => new FilmIndex(film), [film]).at(atUs);
  const time = formatTime(film.isSampled && failedAtMs === undefined ? frame.atUs : atUs, 1_000);
  const { mistake, node } = failure ?? {};
  // A page opens at the step that decided the failure, which may come just before the verdict.
  const openingUs = useMemo(() => run.steps[firstStep(run)]?.opener.atUs ?? 0, [run]);
  const failedUs = mistake === undefined ? openingUs : Math.round((failure?.atMs ?? 0) * 1000);
  const blamed = [atUs >= openingUs ? mistake?.node : undefined, atUs >= failedUs ? node : undefined];
  return (
    <section class="system" aria-label={say('The system')}>
      <h2>
        {say('The system')}{' '}
        <span class="soft">
          {failedAtMs === undefined ? say('at {1}', time) : say('when the test fails, at {1}', time)}
        </span>
      </h2>
      <div>
        <Diagram film={film} frame={frame} flights={flightsAt(run, atUs)} blamed={blamed} />
        <Table frame={frame} />
      </div>
    </section>
  );
}

function flightsAt(run: Run, atUs: number): InFlightMessage[] {
  return run.messages
    .filter((message) => message.sentUs <= atUs && atUs <= message.endUs && !run.isOfLowerLayer(message))
    .map(({ from, to, method = '', sentUs, endUs, fate, isReply }, i) => ({
      id: String(i),
      from: run.lanes[from] ?? '',
      to: run.lanes[to] ?? '',
      method,
      label: isReply ? say('reply') : method.slice(method.indexOf('.') + 1),
      share: fate === 'lost' ? 0.3 : 0.2 + (0.8 * (atUs - sentUs)) / Math.max(1, endUs - sentUs),
      tone: fate === 'delivered' ? 'active' : 'warn',
      isReply,
      isLost: fate === 'lost',
    }));
}
