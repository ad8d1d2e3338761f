import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Files } from '@lockstep/handouts/files';
import { OWN_TESTS, type LabContent, type LabSummary } from '../../formats.ts';
import { lastPlaceIn, saveLastPlace } from '../progress.ts';
import { RunPane } from '../run-pane.tsx';
import { failureToShow } from '../testing.ts';
import { useWork, WORKSPACES } from '../work.ts';
import { LabPageContext, useLabPage, type LabPageState } from './bench.ts';
import { CodePane } from './code-pane.tsx';
import { Contents, Header } from './contents.tsx';
import { Controls } from './controls.tsx';
import { useMemory } from './memory.ts';
import { routeOf, workspaceOf } from './one-step.ts';
import {
  destinationOf,
  endingAfter,
  STEP,
  stepAt,
  stepPages,
  type Destination,
  type StepPage,
} from './outline.ts';
import { Page } from './page.tsx';
import { usePanes, type Panes } from './panes.ts';
import { startOfWork, type EditorTarget } from './places.ts';
import { Results, shownTests } from './results.tsx';
import { useRunLines } from './run-lines.ts';
import { useSkipLink } from './skip-link.tsx';
import { Splitter } from './splitter.tsx';
import { useLabTests, type Choice, type LabTests } from './lab-tests.ts';
import { useUndoable } from './undoable.ts';

interface Props {
  readonly lab: LabSummary;
  readonly anchor: string | undefined;
  readonly content: LabContent;
  /** The content of each lower layer. */
  readonly below: readonly LabContent[];
}

/** A start page is about to replace the code, so it's too early to open the step's function in the editor. */
function isStart({ page }: Destination): boolean {
  return page.startsWith('start-');
}

/** The page of one lab. It shows a page of the handout or a run, next to the code and its tests. */
export function Workbench({ lab, anchor, content, below }: Props): VNode {
  const work = useUndoable(useWork(workspaceOf(lab.id, content), content.starter));
  const labTests = useLabTests(lab, content, below, work);
  const href = (page: string): string => `${routeOf(lab.id, content)}/${page}`;
  const destination = destinationOf(content, anchor) ??
    destinationOf(content, lastPlaceIn(work.lab)?.page) ?? { page: content.pages[0]?.id ?? 'api' };
  const current = currentStep(work.lab, content, destination.page, labTests);
  const panes = usePanes(work.lab, destination.page, (asked) => labTests.wanted(asked));
  // The open file, and the last step that the editor and the choice of tests have moved to.
  const file = useMemory(`file/${work.lab}`, { path: lab.entry, step: '' });
  const [opened, setOpened] = useState<EditorTarget>({ path: file.get().path });
  const [justDone, setJustDone] = useState<readonly string[]>([]);
  const [solution, showSolution] = useState<Files>();
  const open = (next: EditorTarget): void => {
    setOpened(next);
    if (next.isPreview !== true) file.note({ path: next.path });
    if (next.isQuiet !== true) panes.turnTo('code');
  };
  const run = async (change: Partial<Choice> = {}): Promise<void> => {
    labTests.choose(change);
    panes.turnTo('code');
    setJustDone([]);
    const { scope } = { ...labTests.choice, ...change };
    const finished = await labTests.start(current?.step);
    if (finished === undefined) return;
    setJustDone(finished.steps);
    // A step's text stays in view, unless the student has the timeline open anyway.
    const failed = scope !== STEP || panes.sideNow() === 'run' ? failureToShow(finished.run) : undefined;
    panes.setRun(failed);
    const ending = endingAfter(content, finished);
    if (ending !== undefined && failed === undefined && isInAddress(href(''))) location.hash = href(ending);
    else if (finished.steps.length > 0 && failureToShow(finished.run) === undefined) panes.turnTo('page');
  };
  useLayoutEffect(() => {
    saveLastPlace(work.lab, destination.page, current?.step.id);
    const isEntered = destination.page === current?.id || (file.get().step === '' && !isStart(destination));
    if (isEntered && current !== undefined && file.get().step !== current.id) {
      file.note({ step: current.id });
      labTests.choose({ scope: STEP, seed: undefined });
      const start = labTests.progress.done.steps.includes(current.step.id)
        ? undefined
        : startOfWork(current, work.files());
      if (start !== undefined) open({ ...start, isQuiet: true });
    }
    if (anchor === destination.page || !isInAddress(href(''))) return;
    // A link to a heading or to the hints has done its job. From here on, Back and reload restore the scroll position.
    if (destination.target !== undefined) panes.turnTo('page');
    location.replace(href(destination.page));
  }, [anchor]);
  const pageState: LabPageState = {
    lab,
    content,
    work,
    labTests,
    current,
    justDone,
    solution,
    open,
    showSolution,
    href,
    run: (change) => void run(change),
    showTimeline: (asked) => (panes.setRun(asked), panes.turnTo('run')),
  };
  return (
    <LabPageContext.Provider value={pageState}>
      <Layout panes={panes} destination={destination} opened={opened} />
    </LabPageContext.Provider>
  );
}

/** After Back, the address changes a moment before the lab closes. A redirect in that moment would undo Back. */
function isInAddress(route: string): boolean {
  return `${location.hash}/`.startsWith(route);
}

/** Returns the open step. On any other page, it's the last step that was open, or the next one if that is done. */
function currentStep(
  lab: string,
  content: LabContent,
  page: string,
  { progress }: LabTests,
): StepPage | undefined {
  const steps = stepPages(content);
  const left = steps.filter(({ step }) => !progress.done.steps.includes(step.id));
  const last = stepAt(content, `step-${lastPlaceIn(lab)?.step}`)?.page;
  const open = steps.find(({ step }) => page === `done-${step.id}`) ?? stepAt(content, page)?.page;
  return (
    open ??
    left.find((one) => one === last) ??
    left.find(({ step }) => step.id === progress.next) ??
    steps.at(-1)
  );
}

/** The share of the window that each pane has, in percent. A timeline, a diff and a failure need more room. */
const SIZES = { page: 40, run: 56, results: 27, failure: 46 };

function Layout(props: {
  readonly panes: Panes;
  readonly destination: Destination;
  readonly opened: EditorTarget;
}): VNode {
  const { panes, destination, opened } = props;
  const pageState = useLabPage();
  const { lab, work, labTests, run, open } = pageState;
  const sizes = useMemory('sizes', SIZES);
  const left = panes.side === 'run' || destination.page.startsWith('solution-') ? 'run' : 'page';
  const lower = useRef<'results' | 'failure'>('results');
  const hasFailed = shownTests(pageState).some(({ id }) => labTests.results[id]?.status === 'fail');
  // The controls must not move while the tests run. An open timeline explains the failure, so the code gets the room.
  if (labTests.run?.isRunning !== true) lower.current = hasFailed && left === 'page' ? 'failure' : 'results';
  const toEditor = (): void => open({ path: opened.path });
  const shortcuts = { Enter: () => run(), e: toEditor };
  useShortcuts(shortcuts);
  useSkipLink(toEditor);
  // The playground leaves this note when it adds a test.
  useEffect(() => {
    const path = WORKSPACES.note(`new-test/${work.lab}`);
    if (typeof path !== 'string' || path === '') return;
    WORKSPACES.setNote(`new-test/${work.lab}`, '');
    open({ path });
    run({ scope: OWN_TESTS, seed: undefined });
  }, []);
  const lines = useRunLines(panes);
  return (
    <main
      class={`workbench side-${panes.side} ${panes.isOnCode ? 'on-code' : ''}`}
      style={`--side: ${sizes.get()[left]}%; --results: ${sizes.get()[lower.current]}%`}
    >
      <h1 class="unseen">{lab.title}</h1>
      <Header panes={panes} />
      <Page destination={destination} />
      {panes.side === 'contents' && <Contents page={destination.page} onClose={() => panes.turnTo('page')} />}
      <div class="timeline">
        {panes.wanted !== undefined && (
          <RunPane
            key={panes.wanted}
            wanted={panes.wanted}
            editor={{ ...lines, onShortcut: (key) => shortcuts[key]() }}
          />
        )}
      </div>
      <Splitter
        label={say('Width of the handout')}
        along="x"
        size={sizes.get()[left]}
        onResize={(size = SIZES[left]) => sizes.set({ [left]: size })}
      />
      <div class="code">
        <CodePane opened={opened} lines={lines} />
        <Splitter
          label={say('Height of the results')}
          along="y"
          size={sizes.get()[lower.current]}
          onResize={(size = SIZES[lower.current]) => sizes.set({ [lower.current]: size })}
        />
        <Controls />
        <Results onHints={() => panes.turnTo('page')} />
      </div>
    </main>
  );
}

/** Handles keys that are pressed with Ctrl or Cmd anywhere on the page, unless the editor has used them. */
function useShortcuts(actions: Readonly<Record<string, () => void>>): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const action = Object.hasOwn(actions, event.key) ? actions[event.key] : undefined;
      if (action === undefined || !(event.ctrlKey || event.metaKey) || event.altKey || event.defaultPrevented)
        return;
      if (document.querySelector('dialog[open]') !== null) return;
      event.preventDefault();
      action();
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  });
}
