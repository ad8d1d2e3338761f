import type { VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { Action, Document, ShownRun } from '../formats.ts';
import { useSite } from './context.ts';
import { RunPane } from './run-pane.tsx';
import { hasScrollPosition } from './scroll.ts';
import { say } from '@lockstep/viewer/page/words';

interface Props {
  readonly text: Document;
  /** The heading to scroll to. */
  readonly anchor?: string | undefined;
  /** Handles the buttons that don't show a run. */
  readonly onButton?: (button: HTMLButtonElement, action: Action | undefined) => void;
}

/** A page of a handout, or the course page, with the buttons that stand for its commands. */
export function HandoutPage({ text, anchor, onButton }: Props): VNode {
  const { show } = useSite();
  const article = useRef<HTMLElement>(null);
  useEffect(() => {
    if (anchor !== undefined && !hasScrollPosition())
      article.current?.querySelector(`#${CSS.escape(`h-${anchor}`)}`)?.scrollIntoView();
  }, [text, anchor]);
  const onClick = ({ target }: MouseEvent): void => {
    const button = (target as Element).closest('button');
    const action: Action | undefined = text.actions[Number(button?.dataset['action'])];
    if (action !== undefined && 'show' in action) show(action.show);
    else if (button !== null) onButton?.(button, action);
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
