import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { ARGUMENT_ANCHOR, QUESTIONS, SHORT_COURSE } from '@lockstep/handouts/course';
import type { PageStep, Part } from '../../formats.ts';
import { useSite } from '../context.ts';
import { shownPoints } from '../progress.ts';
import { hrefOfQuestion } from '../questions.tsx';
import { hasPassed, hrefOfStop, Stops } from '../stops.tsx';
import { downloadWork } from '../transfer.ts';
import { useLabPage } from './bench.ts';
import { Icon, Mark, formatPartTitle } from './marks.tsx';
import { destinationOf, pageToContinue, stepPages, type StepPage } from './outline.ts';
import { PlaygroundLinks } from './playground-links.tsx';
import { Text } from './text.tsx';

/** Bits of colour that fly out of their parent's middle, once. */
export function Confetti({ count }: { readonly count: number }): VNode {
  return (
    <span class="confetti" aria-hidden="true">
      {Array.from({ length: count }, (_, i) => (
        // Turning by the golden angle spreads any number of bits evenly.
        <i
          style={`--turn: ${i * 137.5}deg; --far: ${0.4 + ((i * i * 7) % 13) / 18}; --hue: ${(i * 67) % 360}`}
        />
      ))}
    </span>
  );
}

function Medal(): VNode {
  return (
    <div class="medal burst">
      <Mark state="pass" />
      <Confetti count={44} />
    </div>
  );
}

/** The page that says what a step has achieved. If that text leads to the short course, so does the main button. */
export function Milestone({
  step,
  isFinished,
}: {
  readonly step: PageStep;
  readonly isFinished: boolean;
}): VNode {
  const { content, href } = useLabPage();
  const [page, next] = content.pages.slice(content.pages.findIndex((one) => one.step === step));
  if (!isFinished) return <h1>{say("{1} isn't finished yet", page?.title ?? '')}</h1>;
  const { whenDone: html = '' } = step;
  const isEvening = html.includes(`"#/${SHORT_COURSE}"`);
  return (
    <div class="finished">
      <Medal />
      <h1>{isEvening ? say('Your first evening is done') : say('Step passed')}</h1>
      <Design page={stepPages(content).find((one) => one.step === step)} />
      <Text text={{ html, actions: page?.actions ?? [] }} />
      <p class="onward">
        {isEvening && <Onward href={`#/${SHORT_COURSE}`} label={say('Take the short course')} />}
        {next && (
          <a class={isEvening ? 'button' : 'button filled'} href={href(next.id)}>
            {say('Next: {1}', next.title)}
          </a>
        )}
      </p>
      <PlaygroundLinks step={step.id} />
    </div>
  );
}

/** Our answer to a step's question, for a page that takes the step's place after a pass. */
function Design({ page }: { readonly page: StepPage | undefined }): VNode | null {
  if (page?.step.design === undefined) return null;
  return (
    <section class="learned">
      <h2>{say('One design: {1}', page.title)}</h2>
      <Text text={{ html: page.step.design, actions: page.actions }} />
    </section>
  );
}

function FinishedStop(): VNode {
  const [page] = stepPages(useLabPage().content);
  const { labs, stops } = useSite();
  const next = stops?.find((stop) => !hasPassed(stop, labs));
  return (
    <div class="finished">
      <Medal />
      <h1>{next ? say('Step passed') : say('You have finished the short course')}</h1>
      <Design page={page} />
      {page?.step.whenDone !== undefined && (
        <Text text={{ html: page.step.whenDone, actions: page.actions }} />
      )}
      <p class="onward">
        <Onward
          href={next ? hrefOfStop(next) : `#/${QUESTIONS}`}
          label={next ? say('Next: {1}', next.title) : say('See all questions')}
        />
        {!next && (
          <a class="button" href="#/">
            {say('Choose a whole lab')}
          </a>
        )}
      </p>
      <Stops />
    </div>
  );
}

function FinishedQuestion(): VNode {
  const { lab, content } = useLabPage();
  const [page] = stepPages(content);
  const { questions = [] } = lab;
  const next = questions[questions.findIndex(({ step }) => step === page?.step.id) + 1];
  return (
    <div class="finished">
      <Medal />
      <h1>{say('Step passed')}</h1>
      <Design page={page} />
      <p class="onward">
        <Onward
          href={next ? hrefOfQuestion(lab.id, next) : `#/${QUESTIONS}`}
          label={next ? say('Next question: {1}', next.title) : say('See all questions')}
        />
      </p>
    </div>
  );
}

function Onward({ href, label }: { readonly href: string; readonly label: string }): VNode {
  return (
    <a class="button filled" href={href}>
      <span>{label}</span>
      <Icon name="next" />
    </a>
  );
}

/** The page that follows a finished part. */
export function Finished({ part, isFinished }: { readonly part: Part; readonly isFinished: boolean }): VNode {
  const { lab, content, work, labTests, justDone, href } = useLabPage();
  if (!isFinished)
    return <h1>{say("{1} isn't finished yet", content.stop?.title ?? formatPartTitle(part))}</h1>;
  if (content.stop) return content.isQuestion ? <FinishedQuestion /> : <FinishedStop />;
  const { progress } = labTests;
  const next = pageToContinue(content, progress.done.steps);
  const isLabDone =
    next === undefined && content.parts.every(({ id }) => id === '0' || progress.done.parts.includes(id));
  const nextPart = content.parts.find(({ id }) => id === next?.step?.part);
  const nextLabel = next ? say('Next: {1}', next.title) : say('Choose another lab');
  const points = shownPoints(progress.parts.get(part.id)?.maxPoints ?? 0);
  const figures = [
    points > 0 ? [`+${points}`, say('points')] : [String(part.tests.length), say('tests passed')],
    [`${progress.done.steps.length} / ${progress.steps.size}`, say('steps done')],
    points > 0 && [
      `${shownPoints(progress.points)} / ${shownPoints(progress.maxPoints)}`,
      say('points in all'),
    ],
  ].filter((figure) => figure !== false);
  const title = part.id === '0' ? say('First steps done') : say('Part {1} is done', part.id);
  return (
    <div class="finished">
      <Medal />
      <h1>{isLabDone ? say('You have finished {1}', lab.title) : title}</h1>
      <p class="soft">
        {part.id === '0' ? say('Your code runs. From here on, the tests earn points.') : part.title}
      </p>
      <dl>
        {figures.map(([value, name]) => (
          <div>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <p class="onward">
        <Onward
          href={next === undefined ? '#/' : href(next.id)}
          label={nextPart ? formatPartTitle(nextPart) : nextLabel}
        />
        {part.id !== '0' && (
          <a class="button" href={`#/playground/${lab.id}/free/own`}>
            {say('Play with your code')}
          </a>
        )}
        <button type="button" class="button" onClick={() => downloadWork(lab, work)}>
          {say('Download your work')}
        </button>
      </p>
      {isLabDone && <Afterwards />}
      <Design page={stepPages(content).findLast(({ step }) => justDone.includes(step.id))} />
      <h2>{say('Your code has passed')}</h2>
      {!part.tests.every(({ id }) => labTests.passesNow(id)) && (
        <p class="notice">
          {say('That was an earlier run. Run this part again to check your current code.')}
        </p>
      )}
      <ul>
        {part.tests.map(({ title: name }) => (
          <li>
            <Icon name="pass" /> {name}
          </li>
        ))}
      </ul>
    </div>
  );
}

/** Links to what is worth reading after a lab. A course's site has none of it. */
export function Afterwards(): VNode {
  const { content, href } = useLabPage();
  const links = [
    ['questions', say('Check your understanding')],
    [ARGUMENT_ANCHOR, say('Why our solution is correct')],
  ] as const;
  return (
    <p class="onward">
      {links.map(
        ([anchor, label]) =>
          destinationOf(content, anchor) && (
            <a class="button" href={href(anchor)}>
              {label}
            </a>
          ),
      )}
    </p>
  );
}
