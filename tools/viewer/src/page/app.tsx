import type { VNode } from 'preact';
import { useCallback, useEffect, useMemo, useState } from 'preact/hooks';
import type { Rerunner } from '../what-if.ts';
import { cursorAtStep, cursorAtTime, neighbour, isTyping, type Cursor } from './cursor.ts';
import { Head } from './head.tsx';
import { Moment } from './moment.tsx';
import type { Run } from './run.ts';
import { States } from './states.tsx';
import { Timeline } from './timeline.tsx';
import { WhatIf } from './what-if.tsx';
import { Why } from './why.tsx';

interface Props {
  /** The run without any "what if" changes. */
  readonly original: Run;
  /** If this is absent, the page has no "what if" panel. */
  readonly rerunner?: Rerunner | undefined;
}

/** The whole page. All its parts show the same run at the same cursor position. */
export function App({ original, rerunner }: Props): VNode {
  const [{ run, partsAtUs }, setShown] = useState<{ run: Run; partsAtUs?: number | undefined }>({
    run: original,
  });
  const path = useMemo(() => run.view.why.map(({ sequence }) => run.stepOf(sequence)), [run]);
  const [cursor, setCursor] = useState<Cursor>(() => cursorAtStep(run, beginning(run, path)));
  const goTo = useCallback((step: number) => setCursor(cursorAtStep(run, step)), [run]);
  useKeys(run, path, setCursor);
  const show = (next: Run, parting: number | undefined): void => {
    setShown({ run: next, partsAtUs: parting });
    setCursor(cursorAtTime(next, parting ?? cursor.atUs));
  };
  if (run.steps.length === 0) return <Head run={run} />;
  return (
    <>
      <Head run={run} />
      <Timeline run={run} path={path} cursor={cursor} onMove={setCursor} partsAtUs={partsAtUs} />
      <main class="panels">
        <div class="column">
          {path.length > 0 && <Why run={run} path={path} cursor={cursor} onPick={goTo} />}
          {rerunner !== undefined && (
            <WhatIf rerunner={rerunner} original={original} run={run} cursor={cursor} onRun={show} />
          )}
          <Moment run={run} cursor={cursor} onPick={goTo} />
        </div>
        <States run={run} cursor={cursor} onPick={goTo} />
      </main>
    </>
  );
}

/**
 * Returns the step to show first: the violation, or the step before it if the violation was only detected at the end.
 */
function beginning({ view: { failure }, steps }: Run, path: readonly number[]): number {
  const isFoundLater = failure !== undefined && failure.node === undefined;
  return path.at(isFoundLater ? -2 : -1) ?? path.at(-1) ?? steps.length - 1;
}

/**
 * Handles the keyboard shortcuts. Each key moves from the latest cursor position, even if keys arrive between
 * renders.
 */
function useKeys(run: Run, path: readonly number[], move: (change: (now: Cursor) => Cursor) => void): void {
  useEffect(() => {
    const heed = (event: KeyboardEvent): void => {
      if (event.ctrlKey || event.metaKey || event.altKey || isTyping(event.target)) return;
      if (!KEYS.has(event.key)) return;
      event.preventDefault();
      move((now) => {
        const step = stepFor(event, run, path, now);
        return step === undefined ? now : cursorAtStep(run, step);
      });
    };
    document.addEventListener('keydown', heed);
    return () => document.removeEventListener('keydown', heed);
  }, [run, path, move]);
}

const KEYS: ReadonlySet<string> = new Set(['ArrowRight', 'ArrowLeft', 'Home', 'End', 'n', 'p', 'c']);

/** Returns the step that a key moves to, or `undefined` if there is none. */
function stepFor(
  { key, shiftKey }: KeyboardEvent,
  run: Run,
  path: readonly number[],
  cursor: Cursor,
): number | undefined {
  const node = shiftKey ? run.steps[cursor.step]?.node : undefined;
  switch (key) {
    case 'ArrowRight':
      return neighbour(run, cursor, 1, node);
    case 'ArrowLeft':
      return neighbour(run, cursor, -1, node);
    case 'Home':
      return 0;
    case 'End':
      return run.steps.length - 1;
    case 'n':
      return path.find((step) => step > cursor.step);
    case 'p':
      return path.findLast((step) => step < cursor.step);
    case 'c':
      return run.causeOf(cursor.step) < 0 ? undefined : run.causeOf(cursor.step);
    default:
      return undefined;
  }
}
