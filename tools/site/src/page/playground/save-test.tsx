import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { messageOf } from '../../channel.ts';
import type { Files } from '@lockstep/handouts/files';
import type { LabContent } from '../../formats.ts';
import { asTest } from '../../playground/as-test.ts';
import type { Challenge, Guide } from '../../playground/guide.ts';
import type { Script, Take } from '../../playground/take.ts';
import { download, loadJson } from '../assets.ts';
import { useSite } from '../context.ts';
import { WORKSPACES } from '../work.ts';
import type { Playback } from './playback.ts';

interface Props {
  readonly lab: string;
  readonly guide: Guide;
  readonly challenge: Challenge | undefined;
  readonly script: Script;
  readonly take: Take | undefined;
  readonly playback: Playback;
}

/** The dialog that turns the moves so far into a test, and the function that opens it. */
export function useSaving({ playback, script, ...rest }: Props): {
  readonly open: () => void;
  readonly dialog: VNode | false;
} {
  const [isOpen, setOpen] = useState(false);
  const untilMs = Math.ceil(playback.nowMs);
  const played = { ...script, untilMs, moves: script.moves.filter(({ atMs }) => atMs <= untilMs) };
  return {
    open: () => (playback.setPlaying(false), setOpen(true)),
    dialog: isOpen && <SaveTest {...rest} script={played} onClose={() => setOpen(false)} />,
  };
}

function SaveTest({
  lab,
  guide,
  challenge,
  script,
  take,
  onClose,
}: Omit<Props, 'playback'> & { readonly onClose: () => void }): VNode {
  const { language } = useSite();
  const dialog = useRef<HTMLDialogElement>(null);
  const saved = WORKSPACES.head(lab)?.files;
  const untitled = say('My run');
  const [typed, setTyped] = useState(() => unusedTitle(challenge ? say(challenge.title) : untitled, saved));
  const [error, setError] = useState<string>();
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const title = unusedTitle(/[\p{L}\p{N}]/u.test(typed) ? typed.trim() : untitled, saved);
  const path = pathOf(title);
  const text = asTest(lab, title, script, guide, take);
  const add = async (): Promise<void> => {
    const files = saved ?? (await loadJson<LabContent>(`${language}/${lab}.json`)).starter;
    WORKSPACES.save(lab, { ...files, [path]: text }, 'saved-test');
    WORKSPACES.setNote(`new-test/${lab}`, path);
    location.hash = `#/lab/${lab}`;
  };
  return (
    <dialog class="save-test" ref={dialog} onClose={onClose} aria-label={say('Save as a test')}>
      <h2>{say('Save as a test')}</h2>
      <label>
        {say('Title')}{' '}
        <input value={typed} maxLength={55} onInput={({ currentTarget }) => setTyped(currentTarget.value)} />
      </label>
      <pre tabIndex={0}>{text}</pre>
      <p class="soft">
        {say('In your work folder, this is {1}. It runs on your code, and never affects your grade.', path)}{' '}
        <code>npx lockstep test {lab} --impl FOLDER --part T</code>
      </p>
      {error !== undefined && <p class="notice">{error}</p>}
      <p class="ways">
        <button
          type="button"
          class="primary"
          onClick={() => void add().catch((thrown: unknown) => setError(messageOf(thrown)))}
        >
          {say('Add to my tests')}
        </button>
        <button type="button" onClick={() => download(path.replace(/.*\//, ''), text)}>
          {say('Download the file')}
        </button>
        <button type="button" onClick={() => dialog.current?.close()}>
          {say('Close')}
        </button>
      </p>
    </dialog>
  );
}

function pathOf(title: string): string {
  return `tests/${(title.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? []).join('-')}.lockstep.ts`;
}

/** A title decides the names of both the file and the test, and neither may replace another. */
function unusedTitle(title: string, files: Files = {}): string {
  for (let count = 1; ; count++) {
    const numbered = count === 1 ? title : `${title} ${count}`;
    if (!Object.hasOwn(files, pathOf(numbered))) return numbered;
  }
}
