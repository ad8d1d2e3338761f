import type { VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { Action, Document, ShownRun } from '../formats.ts';
import { useSite } from './context.ts';
import { RunPane } from './run-pane.tsx';
import { say } from '@lockstep/viewer/page/words';

interface Props {
  readonly text: Document;
  /** The heading to scroll to. `start` is the first section, in any language. */
  readonly anchor: string | undefined;
  readonly onPart?: (part: string) => void;
  /** Opens a contract of `@lockstep/api`. */
  readonly onContract?: (path: string) => void;
}

/** A handout or the course page, with the buttons that run its commands. */
export function Reading({ text, anchor, onPart, onContract }: Props): VNode {
  const { show } = useSite();
  const article = useRef<HTMLElement>(null);
  useEffect(() => {
    if (anchor === undefined) return;
    article.current
      ?.querySelector(anchor === 'start' ? 'h2' : `#${CSS.escape(`h-${anchor}`)}`)
      ?.scrollIntoView();
  }, [text, anchor]);
  const onClick = ({ target }: MouseEvent): void => {
    const { action: index, contract } = (target as Element).closest('button')?.dataset ?? {};
    const action: Action | undefined = text.actions[Number(index)];
    if (contract !== undefined) onContract?.(contract);
    else if (action !== undefined && 'show' in action) show(action.show);
    else if (action !== undefined) onPart?.(action.part);
  };
  // The site's own build made this HTML from the course's documents.
  return (
    <article
      class="reading"
      ref={article}
      onClick={onClick}
      dangerouslySetInnerHTML={{ __html: text.html }}
    />
  );
}

/** A dialog that shows a run of one of our systems. */
export function RunDialog({
  shown,
  onClose,
}: {
  readonly shown: ShownRun;
  readonly onClose: () => void;
}): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  const { lab, bug, runs, title = runs[0]?.test, story = [] } = shown;
  return (
    <dialog ref={dialog} class="run-dialog" aria-labelledby="shown" onClose={onClose}>
      <form method="dialog" class="bar">
        <h2 id="shown">{title}</h2>
        <button class="last">{say('Close')}</button>
      </form>
      {story.map((paragraph) => (
        <p class="story">{paragraph}</p>
      ))}
      <RunPane wanted={{ subject: { lab, bug }, runs }} />
    </dialog>
  );
}
