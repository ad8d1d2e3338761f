import { say } from '@lockstep/viewer/page/words';
import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { StepState } from '@lockstep/handouts/progress';
import type { HandoutPage, PageStep } from '../../formats.ts';
import { shownPoints } from '../progress.ts';
import { useLabPage, type LabPageState } from './bench.ts';
import { helpPages } from './help.tsx';
import { Icon, Mark, formatPartTitle, formatPoints, type State } from './marks.tsx';
import { partsIn, stepPages } from './outline.ts';
import type { Panes } from './panes.ts';

const MARKS: Readonly<Record<StepState, State>> = {
  open: 'unfinished',
  unchecked: 'unfinished',
  failing: 'fail',
  void: 'void',
  held: 'held',
  passed: 'pass',
  'passed-earlier': 'pass',
};

/** The mark that a step has, wherever the page lists it. */
export function stateOfStep({ labTests }: LabPageState, { id }: PageStep): State {
  return MARKS[labTests.progress.steps.get(id)?.state ?? 'open'];
}

/** The bar above the handout: the tabs, the points so far, and a segment for each step. */
export function Header({ panes }: { readonly panes: Panes }): VNode {
  const page = useLabPage();
  const { content, labTests, current } = page;
  const steps = stepPages(content);
  const tests = partsIn(content, labTests.choice.scope, current?.step).flatMap((part) => part.tests);
  const tried = tests.flatMap(({ id }) => labTests.results[id] ?? []);
  const shown = tried.find(({ status }) => status === 'fail') ?? tried[0];
  const toTimeline = (): void =>
    panes.wanted !== undefined || shown === undefined
      ? panes.turnTo('run')
      : page.showTimeline({ test: shown.test, seed: shown.seed });
  const tab = (label: ComponentChildren, isOn: boolean, onClick: () => void, more: object = {}): VNode => (
    <button type="button" aria-pressed={isOn} onClick={onClick} {...more}>
      {label}
    </button>
  );
  const points = shownPoints(labTests.progress.points);
  const isOnContents = panes.side === 'contents';
  const toggleContents = (): void => panes.turnTo(isOnContents && !panes.isOnCode ? 'page' : 'contents');
  return (
    <header class="sides">
      <div class="lab-tabs">
        {tab([<Icon name="menu" />, <span>{say('Contents')}</span>], isOnContents, toggleContents, {
          class: 'to-contents',
          'aria-label': say('Contents'),
        })}
        {tab(say('Handout'), panes.side === 'page', () => panes.turnTo('page'))}
        {tab(say('Code'), panes.isOnCode, () => panes.turnTo('code'), { class: 'to-code' })}
        {tab(say('Timeline'), panes.side === 'run', toTimeline, {
          disabled: panes.wanted === undefined && shown === undefined,
        })}
        <span class="score" hidden={content.stop !== undefined}>
          <b key={points}>{points}</b> / {formatPoints(labTests.progress.maxPoints)}
          {labTests.progress.hasOutdatedPoints && <small>{say('on earlier code')}</small>}
        </span>
      </div>
      <div class="segments" aria-hidden="true">
        {steps.map(({ id, title, step }, i) => (
          <a
            href={page.href(id)}
            tabIndex={-1}
            title={`${step.id}. ${title}`}
            class={`is-${stateOfStep(page, step)} ${id === current?.id ? 'current' : ''} ${
              i > 0 && steps[i - 1]?.step.part !== step.part ? 'apart' : ''
            }`}
          />
        ))}
      </div>
    </header>
  );
}

/** The list of all pages, with the steps grouped by part. */
export function Contents({ page, onClose }: { readonly page: string; readonly onClose: () => void }): VNode {
  const pageState = useLabPage();
  const { lab, content, labTests } = pageState;
  const list = useRef<HTMLElement>(null);
  useEffect(() => list.current?.querySelector<HTMLElement>('[aria-current]')?.focus(), []);
  const { steps, done, next, points, maxPoints } = labTests.progress;
  const end = content.pages.findLastIndex(({ step }) => step !== undefined) + 1;
  const link = ({ id, title, step }: Pick<HandoutPage, 'id' | 'title' | 'step'>): VNode => (
    <a href={pageState.href(id)} aria-current={id === page ? 'page' : undefined} onClick={onClose}>
      {step === undefined ? <span class="mark is-text" /> : <Mark state={stateOfStep(pageState, step)} />}
      {step !== undefined && <span class="number">{step.id}</span>}
      <span class="name">{id === 'overview' ? say('Overview') : title}</span>
      {step !== undefined && step.points > 0 && <span class="soft">{formatPoints(step.points)}</span>}
    </a>
  );
  return (
    <section class="contents" ref={list} onKeyDown={({ key }) => key === 'Escape' && onClose()}>
      <h1>{lab.title}</h1>
      <p class="soft">
        {say('{1} of {2} steps done.', done.steps.length, steps.size)}{' '}
        {next !== undefined && !content.stop && say('Points left: {1}.', shownPoints(maxPoints - points))}
      </p>
      {content.pages.slice(0, end).map((one, i, pages) => {
        const before = pages[i - 1]?.step;
        if (one.step === undefined)
          return [before !== undefined && <h2>{say('Before you go on')}</h2>, link(one)];
        return [
          before?.part !== one.step.part && <PartHeading id={one.step.part} onClose={onClose} />,
          link(one),
        ];
      })}
      <h2>{say('Reference and help')}</h2>
      {[...content.pages.slice(end), ...helpPages(lab.id)].map(link)}
    </section>
  );
}

function PartHeading({ id, onClose }: { readonly id: string; readonly onClose: () => void }): VNode {
  const { content, labTests, href } = useLabPage();
  const part = content.parts.find((one) => one.id === id);
  const { points = 0, maxPoints = 0 } = labTests.progress.parts.get(id) ?? {};
  return (
    <h2>
      {part && formatPartTitle(part)}
      {labTests.progress.done.parts.includes(id) ? (
        <a class="good" href={href(`done-${id}`)} onClick={onClose}>
          {say('Finished')}
        </a>
      ) : (
        maxPoints > 0 && <span>{`${shownPoints(points)} / ${shownPoints(maxPoints)}`}</span>
      )}
    </h2>
  );
}
