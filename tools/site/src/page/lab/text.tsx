import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { Action, Document } from '../../formats.ts';
import { loadModule } from '../assets.ts';
import { HandoutPage } from '../reading.tsx';
import { useLabPage } from './bench.ts';
import { placeOfPaste, stateOfPaste, withPaste } from './places.ts';

/** How long a button says that it has copied its sample. */
const COPIED_MS = 2_000;

/** A text from the handout. Its buttons open files, and copy or paste samples of code. */
export function Text({ text }: { readonly text: Document }): VNode {
  const { work, open, run } = useLabPage();
  const root = useRef<HTMLDivElement>(null);
  const all = (selector: string): HTMLElement[] => [
    ...(root.current?.querySelectorAll<HTMLElement>(selector) ?? []),
  ];
  useEffect(() => {
    // The code pane reports it if the editor doesn't load.
    loadModule<typeof import('../editor.ts')>('editor.js').then(
      ({ highlight }) => all('.sample code').forEach(highlight),
      () => undefined,
    );
  }, [text.html]);
  useLayoutEffect(() => {
    for (const button of all('[data-do=paste]')) {
      const action = text.actions[Number(button.dataset['action'])];
      const state =
        action !== undefined && 'paste' in action ? stateOfPaste(action.paste, work.files()) : 'gone';
      button.closest('figure')?.setAttribute('data-state', state);
      Object.assign(button, {
        disabled: state !== 'open',
        textContent: state === 'pasted' ? say('In your code') : say('Paste it for me'),
      });
    }
  }, [text.html, work.files()]);
  const onButton = (button: HTMLButtonElement, action: Action | undefined): void => {
    const { file, line, do: job } = button.dataset;
    const paste = action !== undefined && 'paste' in action ? action.paste : undefined;
    if (file !== undefined) open({ path: file, ...(line !== undefined && { line: Number(line) }) });
    if (action !== undefined && 'part' in action) run({ scope: action.part });
    if (job === 'copy') void copy(button, paste?.code.trimEnd());
    if (paste === undefined || job === 'copy') return;
    if (job === 'paste') work.save(withPaste(paste, work.files()));
    const place = placeOfPaste(paste, work.files());
    if (place !== undefined) open({ ...place, isQuiet: job === 'paste' });
  };
  return (
    <div ref={root}>
      <HandoutPage text={text} onButton={onButton} />
    </div>
  );
}

async function copy(button: HTMLButtonElement, code: string | undefined): Promise<void> {
  const sample = button.closest('figure')?.querySelector('code') ?? button;
  try {
    await navigator.clipboard.writeText(code ?? sample.textContent);
  } catch {
    // Without HTTPS there is no clipboard, but the student can still copy the selection.
    getSelection()?.selectAllChildren(sample);
    return;
  }
  button.textContent = say('Copied.');
  setTimeout(() => (button.textContent = say('Copy')), COPIED_MS);
}
