import type { LineChange, SourcePlace } from '@lockstep/simulator/trace';
import type { Ref, VNode } from 'preact';
import { useCallback, useEffect, useImperativeHandle, useMemo, useState } from 'preact/hooks';
import type { Rerunner } from '../what-if.ts';
import { stepOfChange } from './changes.tsx';
import { cursorAtStep, cursorAtTime, neighbour, isTyping, type Cursor } from './cursor.ts';
import { firstStep } from './first-step.ts';
import { About, Head } from './head.tsx';
import { Moment } from './moment.tsx';
import type { RowSelection } from './profile.tsx';
import type { Run } from './run.ts';
import { Selected } from './selected.tsx';
import { Source } from './source.tsx';
import { stepsOfLine, type Editor } from './step-code.ts';
import { States } from './states.tsx';
import { System } from './system/system.tsx';
import { Timeline } from './timeline.tsx';
import { WhatIf } from './what-if.tsx';
import { Why } from './why.tsx';

/** What an editor can ask of a page. */
export interface Viewer {
  /** Selects the next step that ran a line, or the first one after the last. Returns the number of such steps. */
  selectLine(place: SourcePlace): number;
}

interface Props {
  /** The run with which the page opens. */
  readonly original: Run;
  /** If this is absent, the page has no "what if" panel. */
  readonly rerunner?: Rerunner | undefined;
  readonly editor?: Editor | undefined;
  readonly handle?: Ref<Viewer>;
}

interface Shown {
  readonly run: Run;
  readonly partsAtUs?: number | undefined;
}

/** The whole page. All its parts show the same run at the same cursor position. */
export function App({ original, rerunner, editor, handle = null }: Props): VNode {
  const [{ run, partsAtUs }, setShown] = useState<Shown>({ run: original });
  const path = useMemo(() => run.view.why.map(({ sequence }) => run.stepOf(sequence)), [run]);
  const [cursor, setCursor] = useState<Cursor>(() => cursorAtStep(run, firstStep(run)));
  const goTo = useCallback((step: number) => setCursor(cursorAtStep(run, step)), [run]);
  useKeys(run, path, setCursor);
  const { selection, marked } = useMarking(run, goTo);
  const { change, onChange } = useChange(run, setCursor);
  const show = (next: Run, parting: number | undefined): void => {
    setShown({ run: next, partsAtUs: parting });
    setCursor(cursorAtTime(next, parting ?? cursor.atUs));
  };
  const goToLine = (id: number): number => {
    const steps = stepsOfLine(run, id);
    const [first] = steps;
    if (first !== undefined)
      setCursor((now) => cursorAtStep(run, steps.find((step) => step > now.step) ?? first));
    return steps.length;
  };
  useImperativeHandle(handle, () => ({ selectLine: (place) => goToLine(run.lines.idOf(place)) }), [run]);
  const { film } = run.view;
  const hasSource = run.lines.files.length > 0;
  if (run.steps.length === 0)
    return (
      <div class="run-page">
        <Head run={run} />
        <About run={run} />
      </div>
    );
  return (
    <div class={film !== undefined || (hasSource && editor === undefined) ? 'run-page beside' : 'run-page'}>
      <Head run={run} selection={selection} />
      <Timeline
        run={run}
        path={path}
        marked={marked}
        cursor={cursor}
        onMove={setCursor}
        partsAtUs={partsAtUs}
      >
        <Selected run={run} step={cursor.step} editor={editor} />
      </Timeline>
      <aside>
        {film && <System run={run} film={film} cursor={cursor} />}
        {hasSource && (
          <Source
            run={run}
            step={cursor.step}
            line={selection.row?.line}
            change={change}
            editor={editor}
            onLine={goToLine}
          />
        )}
      </aside>
      <main class="panels">
        <div class="column">
          {path.length > 0 && <Why run={run} path={path} cursor={cursor} onPick={goTo} />}
          {rerunner !== undefined && <WhatIf rerunner={rerunner} run={run} cursor={cursor} onRun={show} />}
          <Moment run={run} cursor={cursor} onPick={goTo} />
          <About run={run} />
        </div>
        <States run={run} cursor={cursor} onPick={goTo} onChange={onChange} />
      </main>
    </div>
  );
}

/** Tracks the change that the user has clicked. If a saved page lacks its step, the cursor goes to its time. */
function useChange(
  run: Run,
  move: (cursor: Cursor) => void,
): { change: LineChange | undefined; onChange: (change: LineChange) => void } {
  const [change, setChange] = useState<LineChange>();
  const onChange = (next: LineChange): void => {
    const step = stepOfChange(run, next);
    move(step === undefined ? cursorAtTime(run, next[0]) : cursorAtStep(run, step));
    // With a copy, a second click opens the line again.
    setChange([...next]);
  };
  return { change, onChange };
}

/** Tracks the marked row of the profile, and finds the steps that sent and received its messages. */
function useMarking(
  run: Run,
  goTo: (step: number) => void,
): { selection: RowSelection; marked: number[] | undefined } {
  const [picked, setPicked] = useState<RowSelection['row']>();
  const row = run.view.failure?.report.profile?.rows.find((one) => one === picked);
  const marked = useMemo(() => {
    const events = new Set(row?.events);
    const steps = run.view.trace.filter(
      ({ sequence, parent = 0 }) => events.has(sequence) || events.has(parent),
    );
    return steps.length === 0 ? undefined : steps.map(({ sequence }) => run.stepOf(sequence));
  }, [run, row]);
  const onMark: RowSelection['onMark'] = (next) => {
    setPicked(next);
    const step = run.stepOf(next?.events.at(-1));
    if (step >= 0) goTo(step);
  };
  return { selection: { row, onMark }, marked };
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
