import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { QUESTIONS, SHORT_COURSE } from '@lockstep/handouts/course';
import { COUNTING_SEEDS } from '@lockstep/handouts/progress';
import type { HandoutPage } from '../../formats.ts';
import { useLabPage } from './bench.ts';
import { stateOfStep } from './contents.tsx';
import { Confetti } from './finished.tsx';
import { Stuck } from './help.tsx';
import { Icon, Mark, formatPartTitle, formatPoints, shortcut } from './marks.tsx';
import { STEP, stepPages, testsOfStep, type StepPage } from './outline.ts';
import { PlaygroundLinks } from './playground-links.tsx';
import { stateOfTest } from './results.tsx';
import { Text } from './text.tsx';

/** A step: its text and hints, the tests that it must pass, and where to get more help. */
export function Step({ page }: { readonly page: StepPage }): VNode {
  const { lab, content, labTests } = useLabPage();
  const { stop } = content;
  const { step } = page;
  const part = content.parts.find(({ id }) => id === step.part);
  const siblings = stepPages(content).filter((one) => one.step.part === step.part);
  const preface = <Text text={{ html: step.preface, actions: page.actions }} />;
  const tests = testsOfStep(content, step);
  return (
    <>
      <p class="eyebrow">
        {content.isQuestion ? lab.title : (stop?.title ?? (part && formatPartTitle(part)))}{' '}
        {!stop && <span>{say('{1} of {2}', siblings.indexOf(page) + 1, siblings.length)}</span>}
      </p>
      <h1>
        {step.part !== '0' && !stop && <span class="number">{step.id}</span>}
        {page.title}
      </h1>
      {step.preface !== '' && siblings[0] === page && <div class={stop ? 'given' : 'preface'}>{preface}</div>}
      <StepText page={page} />
      {step.question !== undefined && !labTests.progress.passed.steps.includes(step.id) && (
        <p class="soft">
          {say("Answer the question before you run the tests: a failure's report may give the answer away.")}
        </p>
      )}
      {step.whenDone !== undefined && labTests.progress.passed.steps.includes(step.id) && (
        <div class="text learned">
          <Text text={{ html: step.whenDone, actions: page.actions }} />
        </div>
      )}
      {!stop && <PlaygroundLinks step={step.id} />}
      <section class="goals">
        <h2>{step.tests.length > 0 ? say('Tests to pass') : say('Tests that must still pass')}</h2>
        <ul>
          {tests.map(({ id, title, about, points }) => (
            <li key={id}>
              <Mark
                state={
                  stateOfTest(labTests, id) ??
                  (labTests.progress.passed.tests.includes(id) ? 'pass' : undefined)
                }
              />
              <b>{title}</b>
              <span class="soft">{points > 0 && formatPoints(points)}</span>
              <p class="soft">
                {about} {labTests.isStale(id) && <em>{say('The code has changed since.')}</em>}
              </p>
            </li>
          ))}
        </ul>
      </section>
      {step.preface !== '' && siblings[0] !== page && (
        <details class="more">
          <summary>{say('About this part')}</summary>
          {preface}
        </details>
      )}
      <Stuck page={page} />
    </>
  );
}

/** A step's own text. Once the step has passed, our answer to its question unfolds. */
function StepText({ page }: { readonly page: StepPage }): VNode {
  const { labTests, justDone } = useLabPage();
  const root = useRef<HTMLDivElement>(null);
  const hasPassed = labTests.progress.passed.steps.includes(page.step.id);
  const isNew = justDone.includes(page.step.id);
  useEffect(() => {
    const design = root.current?.querySelector<HTMLDetailsElement>('.design');
    if (!design || !hasPassed) return;
    design.open = true;
    if (isNew) design.scrollIntoView();
  }, [hasPassed, isNew]);
  return (
    <div class={hasPassed ? 'text has-passed' : 'text'} ref={root}>
      <Text text={page} />
    </div>
  );
}

/** Says that tests fail, and if that's only known of other code. */
function Failure({ tests, text }: { readonly tests: readonly string[]; readonly text: string }): VNode {
  const { progress } = useLabPage().labTests;
  const isCurrent = tests.some((id) => progress.tests.get(id)?.isCurrent === true);
  return (
    <span>
      <span class="bad">{text}</span> {!isCurrent && <small>{say('on earlier code')}</small>}
    </span>
  );
}

interface FooterProps {
  readonly page: StepPage;
  readonly back: VNode;
  readonly next: HandoutPage | undefined;
}

/** The bar below a step. It runs the step's tests, and leads on once they pass. */
export function StepFooter({ page: { step }, back, next }: FooterProps): VNode {
  const pageState = useLabPage();
  const { content, labTests, justDone, href } = pageState;
  const isRunning = labTests.run?.isRunning === true;
  const { state, setbacks: [failure] = [] } = labTests.progress.steps.get(step.id) ?? {};
  const isDone = stateOfStep(pageState, step) === 'pass' && !isRunning;
  const isNew = isDone && justDone.includes(step.id);
  const tests = testsOfStep(content, step);
  const failed = tests.filter(({ id }) => stateOfTest(labTests, id) === 'fail');
  const [path, pathTitle] = content.isQuestion
    ? [QUESTIONS, say('Questions')]
    : [SHORT_COURSE, say('Short course')];
  const test = (): void =>
    pageState.run({ scope: STEP, seed: undefined, seeds: Math.max(COUNTING_SEEDS, labTests.choice.seeds) });
  return (
    <footer class={isDone ? `is-done ${isNew ? 'is-new' : ''}` : ''}>
      {back}
      <p role="status">
        {isDone && (
          <>
            <span class="burst">
              <Mark state="pass" />
              {isNew && <Confetti count={14} />}
            </span>
            <span>
              <b>{state === 'passed' ? say('Step passed') : say('Passed earlier')}</b>{' '}
              {step.points > 0 && <small>+{formatPoints(step.points)}</small>}
            </span>
          </>
        )}
        {failure !== undefined && !isRunning && (
          <Failure tests={[failure.test]} text={say('Step {1} fails', failure.earlier)} />
        )}
        {failed.length > 0 && !isRunning && (
          <Failure
            tests={failed.map(({ id }) => id)}
            text={say('{1} of {2} failed', failed.length, tests.length)}
          />
        )}
      </p>
      <button
        type="button"
        class={`button test-step ${isDone ? '' : 'filled'}`}
        title={shortcut('Enter')}
        disabled={isRunning}
        onClick={test}
      >
        {isRunning ? say('Running…') : isDone ? say('Test again') : say('Test this step')}
      </button>
      {next !== undefined && (
        <a
          class={`button next ${isDone ? 'filled' : ''}`}
          href={content.stop ? `#/${path}` : href(next.id)}
          title={content.stop ? pathTitle : next.title}
        >
          {say('Next')}
          <Icon name="next" />
        </a>
      )}
    </footer>
  );
}
