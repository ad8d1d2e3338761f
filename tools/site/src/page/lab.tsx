import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import {
  API_FOLDER,
  referenceAsset,
  type AskedRun,
  type LabContent,
  type LabSummary,
  type Part,
} from '../formats.ts';
import { hasAsset, loadJson } from './assets.ts';
import { CodePane, type Opened } from './code-pane.tsx';
import { useLoaded, useSite } from './context.ts';
import { Reading } from './reading.tsx';
import { Results } from './results.tsx';
import { RunPane, Waiting, type Wanted } from './run-pane.tsx';
import type { Subject } from './runner.ts';
import { failureToShow, passedParts, useTesting, type Testing, type TestRun } from './testing.ts';
import { say } from '@lockstep/viewer/page/words';
import { WorkMenu } from './work-menu.tsx';
import { useWork, VERSIONS } from './work.ts';

interface Props {
  readonly lab: LabSummary;
  readonly anchor: string | undefined;
}

/**
 * The student's choice of what to run: one part or all, how many seeds, and whether to use their own lower layers.
 */
interface Choice {
  readonly part: string;
  readonly seeds: number;
  readonly isOnOwn: boolean;
}

/**
 * Which panes are visible. A wide window always shows the code, next to the handout or the run. A narrow window shows
 * only one of the three.
 */
interface Panes {
  readonly side: 'handout' | 'run';
  readonly isOnCode: boolean;
}

const ALL = '*';
const SEEDS = [1, 5, 20, 100];

/** The page of one lab. It shows the handout or a run, next to the code and its tests. */
export function LabPage({ lab, anchor }: Props): VNode {
  const { language } = useSite();
  const load = (id: string): Promise<LabContent> => loadJson(`${language}/${id}.json`);
  const { value, error } = useLoaded(() => Promise.all([load(lab.id), ...lab.layers.map(load)]), []);
  if (value === undefined) return <Waiting error={error} />;
  return <Workbench lab={lab} anchor={anchor} contents={value} />;
}

/** The content of a lab, followed by the content of each lower layer. */
type Contents = readonly [LabContent, ...LabContent[]];

function Workbench({ lab, anchor, contents }: Props & { readonly contents: Contents }): VNode {
  const [{ handout, parts, starter }, ...below] = contents;
  const work = useWork(lab.id, starter);
  const testing = useTesting(useSite().labs);
  const [choice, setChoice] = useState<Choice>(() => ({
    part: nextPart(lab, parts),
    seeds: 5,
    isOnOwn: false,
  }));
  const [opened, setOpened] = useState<Opened>({ path: lab.entry });
  const [wanted, setWanted] = useState<Wanted>();
  const [panes, setPanes] = useState<Panes>({ side: 'handout', isOnCode: false });
  const toCode = (): void => setPanes(({ side }) => ({ side, isOnCode: true }));
  const open = (next: Opened): void => (setOpened(next), toCode());
  const start = async (chosen = choice): Promise<void> => {
    setChoice(chosen);
    toCode();
    const files = work.files();
    const subject = { lab: lab.id, files, layers: ownLayers(lab, below, chosen) };
    const finished = await testing.start(subject, partsOf(parts, chosen), chosen.seeds);
    if (finished === undefined) return;
    const passed = passedParts(finished);
    if (passed.length > 0) work.markPassed(files, passed);
    const failed = failureToShow(finished);
    setWanted(failed === undefined ? undefined : wantedOf(finished, failed));
    setPanes({ side: failed === undefined ? 'handout' : 'run', isOnCode: true });
  };
  const onRun = (): void => void start();
  const { run } = testing;
  const show = (asked: AskedRun): void => {
    if (run !== undefined) setWanted(wantedOf(run, asked));
    setPanes({ side: 'run', isOnCode: false });
  };
  return (
    <main class={`workbench side-${panes.side} ${panes.isOnCode ? 'on-code' : ''}`}>
      <Sides panes={panes} hasRun={wanted !== undefined} onTurn={setPanes} />
      <div class="handout" tabIndex={0}>
        <Hint />
        <Reading
          text={handout}
          anchor={anchor}
          onPart={(part) => void start({ ...choice, part })}
          onContract={(path) => open({ path: `${API_FOLDER}/${path}`, line: 1 })}
        />
      </div>
      <div class="timeline">{wanted !== undefined && <RunPane key={wanted} wanted={wanted} />}</div>
      <div class="code">
        <WorkMenu lab={lab} work={work} starter={starter} />
        <CodePane work={work} entry={lab.entry} opened={opened} onOpen={setOpened} onRun={onRun} />
        <Controls
          lab={lab}
          parts={parts}
          choice={choice}
          onChoose={setChoice}
          onRun={onRun}
          testing={testing}
        />
        <Results parts={partsOf(parts, choice)} run={run} files={work.files()} onShow={show} onOpen={open} />
      </div>
    </main>
  );
}

function wantedOf({ subject }: TestRun, asked: AskedRun): Wanted {
  return { subject, runs: [asked], name: say('your code') };
}

function Hint(): VNode {
  return (
    <p class="hint">
      {say(
        "You don't need the commands in this handout. Edit the files here and press Ctrl+Enter to run the tests. " +
          'To leave the editor with the keyboard, press Esc and then Tab.',
      )}
    </p>
  );
}

function Sides(props: {
  readonly panes: Panes;
  readonly hasRun: boolean;
  readonly onTurn: (panes: Panes) => void;
}): VNode {
  const {
    panes: { side, isOnCode },
    hasRun,
    onTurn,
  } = props;
  return (
    <div class="bar tabs sides">
      <button
        type="button"
        aria-pressed={side === 'handout'}
        onClick={() => onTurn({ side: 'handout', isOnCode: false })}
      >
        {say('Handout')}
      </button>
      <button
        type="button"
        aria-pressed={side === 'run'}
        disabled={!hasRun}
        onClick={() => onTurn({ side: 'run', isOnCode: false })}
      >
        {say('Timeline')}
      </button>
      <button
        type="button"
        class="to-code"
        aria-pressed={isOnCode}
        onClick={() => onTurn({ side, isOnCode: true })}
      >
        {say('Code and tests')}
      </button>
    </div>
  );
}

interface ControlsProps {
  readonly lab: LabSummary;
  readonly parts: readonly Part[];
  readonly choice: Choice;
  readonly onChoose: (choice: Choice) => void;
  readonly onRun: () => void;
  readonly testing: Testing;
}

function Controls({ lab, parts, choice, onChoose, onRun, testing }: ControlsProps): VNode {
  const isRunning = testing.run?.isRunning === true;
  const below = lab.layers.join(', ');
  const hasReferences = lab.layers.every((id) => hasAsset(referenceAsset(id)));
  return (
    <div class="bar controls">
      <button type="button" class="primary" onClick={isRunning ? testing.stop : onRun}>
        {isRunning ? say('Stop') : say('Run tests')}
      </button>
      <select
        aria-label={say('Part')}
        value={choice.part}
        onChange={({ currentTarget }) => onChoose({ ...choice, part: currentTarget.value })}
      >
        {parts.map(({ id, title }) => (
          <option value={id}>{say('Part {1}: {2}', id, title)}</option>
        ))}
        <option value={ALL}>{say('All graded parts')}</option>
      </select>
      <label>
        {say('Seeds')}{' '}
        <select
          value={choice.seeds}
          onChange={({ currentTarget }) => onChoose({ ...choice, seeds: Number(currentTarget.value) })}
        >
          {SEEDS.map((count) => (
            <option>{count}</option>
          ))}
        </select>
      </label>
      {below !== '' && (
        <label>
          <input
            type="checkbox"
            disabled={!hasReferences}
            checked={choice.isOnOwn || !hasReferences}
            onChange={({ currentTarget }) => onChoose({ ...choice, isOnOwn: currentTarget.checked })}
          />{' '}
          {say('On my own {1}', below)}
        </label>
      )}
    </div>
  );
}

function partsOf(parts: readonly Part[], { part }: Choice): Part[] {
  return parts.filter(({ id }) => (part === ALL ? id !== '0' : id === part));
}

/** Returns the part that follows the furthest one that the student has passed. */
function nextPart(lab: LabSummary, parts: readonly Part[]): string {
  const passed = new Set(VERSIONS.list(lab.id).flatMap((version) => version.passed));
  return parts[parts.findLastIndex(({ id }) => passed.has(id)) + 1]?.id ?? ALL;
}

/** Returns the student's code for the lower layers. It's used if they chose it, or if the site has no reference. */
function ownLayers(lab: LabSummary, below: readonly LabContent[], { isOnOwn }: Choice): Subject['layers'] {
  const own = lab.layers
    .map((id, i) => [id, VERSIONS.list(id)[0]?.files ?? below[i]?.starter ?? {}] as const)
    .filter(([id]) => isOnOwn || !hasAsset(referenceAsset(id)));
  return own.length === 0 ? undefined : Object.fromEntries(own);
}
