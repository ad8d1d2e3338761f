import { lineBeside, visibleText } from '@lockstep/simulator/trace';
import type { VNode } from 'preact';
import type { Cursor } from './cursor.ts';
import { formatTime } from './drawing.ts';
import { isFault } from './first-step.ts';
import type { Run } from './run.ts';
import { say } from './words.ts';

interface Props {
  readonly run: Run;
  /** For each entry of the list, its step in the run. */
  readonly path: readonly number[];
  readonly cursor: Cursor;
  readonly onPick: (step: number) => void;
}

/** Lists the events that led to the failure. */
export function Why({ run, path, cursor, onPick }: Props): VNode {
  const lines = run.view.why.map(({ kind, sequence }) =>
    kind === 'boot' ? undefined : lineBeside(run.lines, sequence),
  );
  return (
    <section aria-labelledby="why">
      <h2 id="why">{say('Why it failed')}</h2>
      <ol class="why">
        {run.view.why.map(({ sequence, atUs, node, from, kind, text }, i) => (
          <li key={sequence} class={isFault(run, i) ? 'fault' : undefined}>
            <button
              type="button"
              aria-current={path[i] === cursor.step ? 'step' : undefined}
              onClick={() => onPick(path[i] ?? 0)}
            >
              <span class="time">{formatTime(atUs, 1_000)}</span>{' '}
              <strong>{visibleText([from, node].filter((one) => one !== undefined).join(' → '))}</strong>{' '}
              {kind === 'violation' ? say('the test fails here') : visibleText(say(text))}{' '}
              {/* If the verdict repeated its step's line, that line would look faulty. */}
              <Place
                run={run}
                line={kind === 'violation' && lines[i] === lines[i - 1] ? undefined : lines[i]}
              />
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}

function Place({ run, line }: { readonly run: Run; readonly line: number | undefined }): VNode | null {
  return line === undefined ? null : <code class="soft">{visibleText(run.lines.nameOf(line))}</code>;
}
