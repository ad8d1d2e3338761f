import { say } from '@lockstep/viewer/page/words';
import type { RefObject, VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { HandoutPage } from '../../formats.ts';
import { useLabPage } from './bench.ts';
import { stateOfStep } from './contents.tsx';
import { Finished, Milestone } from './finished.tsx';
import { HelpPage } from './help.tsx';
import { Icon } from './marks.tsx';
import { useMemory } from './memory.ts';
import { milestones, stepAt, type Destination, type StepPage } from './outline.ts';
import { Step, StepFooter } from './step.tsx';
import { Text } from './text.tsx';
import { WorkedSolutionPage } from './worked.tsx';

/** The open page of the handout, above the buttons that lead on. */
export function Page({ destination }: { readonly destination: Destination }): VNode {
  const pageState = useLabPage();
  const { lab, content, work, labTests, current, href } = pageState;
  const { page: id } = destination;
  const at = content.pages.findIndex((one) => one.id === id);
  const page = content.pages[at];
  const sheet = useRef<HTMLDivElement>(null);
  const savePlace = usePlace(work.lab, destination, sheet);
  const part = content.parts.find((one) => id === `done-${one.id}`);
  const milestone = milestones(content).find((one) => id === `done-${one.id}`);
  // The last page of a milestone or a stop says that one step has passed, so it follows that step's tick.
  const praised = milestone ?? (content.stop && current?.step);
  const isTicked = praised === undefined || stateOfStep(pageState, praised) === 'pass';
  const isFinished =
    isTicked && (part ? labTests.progress.done.parts.includes(part.id) : milestone !== undefined);
  const [previous, next] = page === undefined ? [] : [content.pages[at - 1], content.pages[at + 1]];
  const isAside = page === undefined || at > content.pages.findLastIndex(({ step }) => step !== undefined);
  const worked = page === undefined ? stepAt(content, id) : undefined;
  const onward = isAside ? current : next;
  return (
    <div class="handout">
      <div class="sheet" key={id} ref={sheet} tabIndex={-1} onScroll={savePlace}>
        {page?.step !== undefined && <Step page={page as StepPage} />}
        {page !== undefined && page.step === undefined && (
          <>
            <p class="eyebrow">{id === 'overview' ? say('Overview') : lab.title}</p>
            <h1>{page.title}</h1>
            <Text text={page} />
          </>
        )}
        {part !== undefined && <Finished part={part} isFinished={isFinished} />}
        {milestone !== undefined && <Milestone step={milestone} isFinished={isFinished} />}
        {worked !== undefined && <WorkedSolutionPage page={worked.page} isStart={worked.kind === 'start'} />}
        {(page ?? part ?? milestone ?? worked) === undefined && <HelpPage id={id} />}
      </div>
      {page?.step !== undefined ? (
        <StepFooter page={page as StepPage} back={<Back page={previous} />} next={next} />
      ) : (
        !isFinished && (
          <footer>
            <Back page={previous} />
            {onward !== undefined && (
              <a class={`button last ${worked?.kind === 'start' ? '' : 'filled'}`} href={href(onward.id)}>
                <span>{isAside ? say('Back to: {1}', onward.title) : say('Next: {1}', onward.title)}</span>
                <Icon name="next" />
              </a>
            )}
          </footer>
        )
      )}
    </div>
  );
}

function Back({ page }: { readonly page: HandoutPage | undefined }): VNode | null {
  const { href } = useLabPage();
  if (page === undefined) return null;
  const label = say('Previous: {1}', page.title);
  return (
    <a class="button square" href={href(page.id)} aria-label={label} title={label}>
      <Icon name="back" />
    </a>
  );
}

/** How far a page is scrolled, as a share of its height, and which of its hints are open. */
interface Place {
  readonly share: number;
  readonly open: readonly number[];
}

/** Scrolls to the destination's target, or else to where the student left the page. Returns how to save that place. */
function usePlace(
  lab: string,
  { page, target }: Destination,
  sheet: RefObject<HTMLElement | null>,
): () => void {
  const places = useMemory<Record<string, Place | undefined>>(`scroll/${lab}`, {});
  const isFirst = useRef(true);
  const hints = (): HTMLDetailsElement[] => [...(sheet.current?.querySelectorAll('details') ?? [])];
  // The help at the end of a step loads later and then grows, so it doesn't count.
  const height = (): number =>
    sheet.current?.querySelector<HTMLElement>('.stuck')?.offsetTop ?? sheet.current?.scrollHeight ?? 0;
  const save = (): void => {
    const { scrollTop = 0 } = sheet.current ?? {};
    const open = hints().flatMap((hint, i) => (hint.open ? [i] : []));
    if (height() > 0) places.note({ [page]: { share: scrollTop / height(), open } });
  };
  useLayoutEffect(() => {
    const { share = 0, open = [] } = places.get()[page] ?? {};
    hints().forEach((hint, i) => (hint.open ||= open.includes(i)));
    const element = sheet.current;
    const scroll = (): void => element?.scrollTo(0, share * height());
    scroll();
    // A picture has no height until it's decoded.
    for (const picture of element?.querySelectorAll('img') ?? []) if (share > 0) picture.onload = scroll;
    // The link that had the focus is gone. The arrow keys should scroll the new page.
    if (!isFirst.current && !document.activeElement?.closest('.code')) element?.focus();
    isFirst.current = false;
    // The event doesn't bubble.
    element?.addEventListener('toggle', save, true);
    return () => element?.removeEventListener('toggle', save, true);
  }, [page]);
  useLayoutEffect(() => {
    if (target === undefined) return;
    const element = sheet.current?.querySelector(target);
    if (element instanceof HTMLDetailsElement && !element.matches('.design')) element.open = true;
    if (element) element.scrollIntoView();
    else sheet.current?.scrollTo(0, 0);
    save();
  }, [page, target]);
  return save;
}
