import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { isSame } from '@lockstep/handouts/files';
import { COUNTING_SEEDS, type StepProgress } from '@lockstep/handouts/progress';
import type { RunTranslator, TestSummary } from '../../formats.ts';
import { loadTranslator, useLoaded, useSite } from '../context.ts';
import { runsLeft } from '../runs-left.ts';
import { testsIn, type TestRun } from '../testing.ts';
import { useLabPage, type LabPageState } from './bench.ts';
import { Details, WithPlaces } from './details.tsx';
import { Mark, formatPoints, type State } from './marks.tsx';
import { isOwnScope, partsIn, STEP, stepOfTest, stepPages, testsNamed } from './outline.ts';
import { RareFailures } from './rare-failures.tsx';
import type { Result } from './scores.ts';
import type { LabTests } from './lab-tests.ts';
import { TypeErrors } from './type-errors.tsx';

/** What is known of a test, or `undefined` if it has never run. */
export function stateOfTest(labTests: LabTests, test: string): State | undefined {
  return stateInRun(labTests, test) ?? labTests.progress.tests.get(test)?.verdict.status;
}

/** The state of a test's row. Unlike {@link stateOfTest}, it's about the seeds that the student has just run. */
function stateOfRow(labTests: LabTests, test: string): State | undefined {
  return stateInRun(labTests, test) ?? labTests.results[test]?.status;
}

function stateInRun({ run, results }: LabTests, test: string): State | undefined {
  if (run?.isRunning !== true || !testsIn(run.parts).includes(test)) return undefined;
  const status = results[test]?.status;
  return run.outcomes.has(test) && status !== 'unfinished' ? status : 'running';
}

function chosenTests({ labTests, current }: LabPageState): TestSummary[] {
  return partsIn(labTests.own.content, labTests.choice.scope, current?.step).flatMap((part) => part.tests);
}

/** The last step of the chosen tests that waits for earlier steps. Its setbacks include those of the others. */
function waitingStep(pageState: LabPageState): (StepProgress & { readonly id: string }) | undefined {
  const { content, labTests, current } = pageState;
  const chosen = chosenTests(pageState).map(({ id }) => id);
  return stepPages(content)
    .filter((page) =>
      labTests.choice.scope === STEP
        ? page.id === current?.id
        : page.step.tests.some((id) => chosen.includes(id)),
    )
    .flatMap(({ step: { id } }) => {
      const progress = labTests.progress.steps.get(id);
      return progress?.state === 'held' || progress?.state === 'unchecked' ? { ...progress, id } : [];
    })
    .at(-1);
}

/** Lists the chosen tests, after a test of each earlier step that keeps them from counting. */
export function shownTests(page: LabPageState): TestSummary[] {
  const tests = chosenTests(page);
  const earlier = testsNamed(page.content, waitingStep(page)?.setbacks.map(({ test }) => test) ?? []);
  return [...earlier.filter((one) => !tests.some(({ id }) => id === one.id)), ...tests];
}

/** The chosen tests with their latest results, failures first. */
export function Results({ onHints }: { readonly onHints: () => void }): VNode {
  const page = useLabPage();
  const { labTests } = page;
  const { language } = useSite();
  const { value: translator } = useLoaded(() => loadTranslator(language), []);
  const list = useRef<HTMLDivElement>(null);
  /** The tests that the student has opened or closed since the last run began. */
  const [toggled, setToggled] = useState<Readonly<Record<string, boolean>>>({});
  const { run } = labTests;
  useEffect(() => (setToggled({}), list.current?.scrollTo(0, 0)), [run?.outcomes]);
  const tests = shownTests(page);
  const error = isOwnScope(labTests.choice.scope) ? (labTests.own.error ?? run?.error) : run?.error;
  const failed = tests.filter(({ id }) => ['fail', 'void'].includes(stateOfRow(labTests, id) ?? ''));
  return (
    <div class="results" ref={list}>
      <Summary tests={tests} />
      {labTests.progress.deductions.map(({ part, atLeast, seed = '', test }) => (
        <p class="notice">
          {say(
            'Part {1} loses at least {2}, because seed {3} of {4} violated safety.',
            part,
            formatPoints(atLeast),
            seed,
            test,
          )}{' '}
          {labTests.isStale(test) && say('The code has changed since.')}
        </p>
      ))}
      <RareFailures key={labTests.choice.isOnOwn} {...{ tests, translator }} />
      {error !== undefined && (
        <p class="notice" role="alert">
          <WithPlaces text={error} written={async () => run?.subject.files} />
        </p>
      )}
      {failed.length > 0 && <TypeErrors />}
      <ul>
        {[...failed, ...tests.filter((test) => !failed.includes(test))].map((test) => {
          const isOpen = toggled[test.id] ?? test === failed[0];
          const onToggle = (): void => setToggled({ ...toggled, [test.id]: !isOpen });
          return <Row key={test.id} {...{ test, translator, isOpen, onToggle, onHints }} />;
        })}
      </ul>
      <p class="small-print" hidden={labTests.own.content.stop !== undefined}>
        {say(
          'These results are for practice. The grader decides your points: ' +
            'it uses other seeds, and may have more tests.',
        )}
      </p>
    </div>
  );
}

function Summary({ tests }: { readonly tests: readonly TestSummary[] }): VNode {
  const page = useLabPage();
  const { content, labTests, run: start, showTimeline } = page;
  const { run, isConfirming } = labTests;
  if (run?.isRunning === true) return <Running run={run} />;
  const isStale = tests.some(({ id }) => labTests.isStale(id));
  // The rows keep their earlier results, but the headline is about the run that the student has just asked for.
  if (run?.error !== undefined && run.outcomes.size === 0)
    return <NoTestRan run={run} hasResults={isStale} />;
  const isLast = isRunOf(run, tests);
  // A stopped run has no result for the tests that it didn't reach.
  const counted = tests.filter(({ id }) => !isLast || run?.outcomes.has(id) === true);
  const hasChanged = counted.some(({ id }) => labTests.isStale(id));
  const results = counted.flatMap(({ id }) => labTests.results[id] ?? []);
  const count = (status: State): number => results.filter((result) => result.status === status).length;
  const [passed, failed] = [count('pass'), count('fail')];
  const seconds = ((run?.tookMs ?? 0) / 1000).toFixed(1);
  const left = tests.length - passed - failed;
  const firstFailed = tests.find(({ id }) => labTests.results[id]?.status === 'fail');
  const broken = stepOfTest(content, firstFailed?.id ?? '');
  const watched = passed === tests.length ? tests.at(-1)?.id : undefined;
  const isTooFew =
    !isOwnScope(labTests.choice.scope) &&
    passed === tests.length &&
    results.some(({ seeds }) => seeds < COUNTING_SEEDS) &&
    tests.some(({ id }) => !labTests.progress.passed.tests.includes(id));
  const hidden = results.flatMap((result) => failureBehind(result, labTests) ?? []);
  const isGood = passed === tests.length && !isStale && hidden.length === 0;
  return (
    <p class="summary" role="status">
      {results.length === 0 && <span class="soft">{say('Not run yet.')}</span>}
      {results.length > 0 && (
        <b class={isGood ? 'good' : failed > 0 ? 'bad' : ''}>
          {isLast
            ? say('{1} passed, {2} failed in {3} s.', passed, failed, seconds)
            : say('{1} passed, {2} failed.', passed, failed)}
        </b>
      )}
      {results.length > 0 && left > 0 && <span class="some">{say('Without a verdict: {1}.', left)}</span>}
      {isConfirming && isLast && broken !== undefined && (
        <span>{say('Step {1} passed before, but fails with this code.', broken.step.id)}</span>
      )}
      {hidden.map(({ test, seed }) => (
        <span class="bad">{say('With this code, {1} fails with seed {2}.', test, seed)}</span>
      ))}
      <MissingTick hasPassed={passed === tests.length} />
      {hasChanged && <span class="some">{say('The code has changed since.')}</span>}
      {watched !== undefined && (
        <button
          type="button"
          class="link"
          onClick={() => showTimeline({ test: watched, seed: labTests.results[watched]?.seed ?? '1' })}
        >
          {say('Watch a run')}
        </button>
      )}
      {isTooFew && (
        <button
          type="button"
          class="link"
          onClick={() =>
            start({ seed: undefined, seeds: COUNTING_SEEDS, ...(tests.length === 1 ? { scope: STEP } : {}) })
          }
        >
          {say('Run {1} seeds to make it count', COUNTING_SEEDS)}
        </button>
      )}
    </p>
  );
}

/** True if a run was about exactly these tests, and has reached one of them. */
function isRunOf(run: TestRun | undefined, tests: readonly TestSummary[]): boolean {
  return run?.outcomes.size !== 0 && testsIn(run?.parts ?? []).join() === tests.map(({ id }) => id).join();
}

function NoTestRan({ run, hasResults }: { readonly run: TestRun; readonly hasResults: boolean }): VNode {
  const hasChanged = !isSame(run.subject.files ?? {}, useLabPage().labTests.subject().files ?? {});
  return (
    <p class="summary" role="status">
      <b class="bad">{say('No test ran.')}</b>
      {hasChanged && <span class="some">{say('The code has changed since.')}</span>}
      {hasResults && <span class="some">{say('The results below are about earlier code.')}</span>}
    </p>
  );
}

/** If a test has just passed, returns its known failure with another seed on the same code. */
function failureBehind({ test, status }: Result, { progress }: LabTests): Result | undefined {
  const { verdict } = progress.tests.get(test) ?? {};
  return status === 'pass' && verdict?.status === 'fail' ? verdict : undefined;
}

/** Says why a step has no tick, although its own tests pass. */
function MissingTick({ hasPassed }: { readonly hasPassed: boolean }): VNode | null {
  const waiting = waitingStep(useLabPage());
  if (waiting === undefined) return null;
  const [first, ...others] = waiting.setbacks.map(({ earlier }) => earlier);
  if (first !== undefined)
    return (
      <span>
        {say("Step {1} isn't done yet: its own tests pass, but step {2} fails.", waiting.id, first)}{' '}
        {others.length === 1 && say('So does step {1}.', others.join())}
        {others.length > 1 && say('So do steps {1}.', others.join(', '))}
      </span>
    );
  if (!hasPassed) return null;
  return (
    <span class="some">
      {say("The earlier steps aren't checked yet. Test this step again to get its tick.")}
    </span>
  );
}

function Running({ run }: { readonly run: TestRun }): VNode {
  const { isChecking, isConfirming } = useLabPage().labTests;
  const done = [...run.outcomes.values()].flat().length;
  const all = testsIn(run.parts).reduce((sum, test) => sum + runsLeft(run, test), done);
  const doing = isConfirming ? say('The step has passed. Checking the whole part…') : say('Running…');
  return (
    <p class="summary" role="status">
      {isChecking ? say("The step's tests pass. Checking the earlier steps…") : doing}
      <progress value={done} max={all} /> <span aria-hidden="true">{say('{1} of {2}', done, all)}</span>
    </p>
  );
}

interface RowProps {
  readonly test: TestSummary;
  readonly translator: RunTranslator | undefined;
  readonly isOpen: boolean;
  readonly onToggle: () => void;
  readonly onHints: () => void;
}

function Row({ test, translator, isOpen, onToggle, onHints }: RowProps): VNode {
  const { labTests } = useLabPage();
  const state = stateOfRow(labTests, test.id);
  const isWaiting = state === 'running' && labTests.run?.outcomes.has(test.id) !== true;
  const result = isWaiting ? undefined : labTests.results[test.id];
  const isStale = result !== undefined && labTests.isStale(test.id);
  return (
    <li data-test={test.id} data-hashes={result?.hashes.join(' ') ?? ''} class={isStale ? 'stale' : ''}>
      <button type="button" class="row" aria-expanded={isOpen} onClick={onToggle}>
        <Mark state={state} />
        <span class="name">{test.title}</span>
        {!isOpen && result?.failure !== undefined && (
          <span class="bad">{translator?.text(result.failure.headline)}</span>
        )}
        <code class="soft">{test.id}</code>
        {result !== undefined && (
          <span class="count">
            {state === 'pass' && result.unreached !== undefined ? (
              <span class="some">{say('situation not reached')}</span>
            ) : (
              say('seeds: {1} of {2}', result.passes, result.seeds)
            )}
          </span>
        )}
      </button>
      {isOpen && translator !== undefined && <Details {...{ test, result, translator, onHints }} />}
    </li>
  );
}
