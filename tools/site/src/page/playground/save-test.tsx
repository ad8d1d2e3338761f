import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { messageOf } from '../../channel.ts';
import type { Files } from '@lockstep/handouts/files';
import type { LabContent } from '../../formats.ts';
import { asTest, playedScript } from '../../playground/as-test.ts';
import type { Challenge, Guide } from '../../playground/guide.ts';
import type { Script, PlaygroundRun } from '../../playground/take.ts';
import { download, loadJson } from '../assets.ts';
import { useLoaded, useSite } from '../context.ts';
import { WORKSPACES } from '../work.ts';
import type { Playback } from './playback.ts';
import { hasOurCode, passesOnOurCode } from './try-test.ts';

interface Props {
  readonly lab: string;
  readonly guide: Guide;
  readonly challenge: Challenge | undefined;
  readonly script: Script;
  readonly take: PlaygroundRun | undefined;
  readonly playback: Playback;
}

/** The dialog that turns the player's moves into a test, and the function that opens it. */
export function useSaving({ playback, script, ...rest }: Props): {
  readonly open: () => void;
  readonly dialog: VNode | false;
} {
  const [isOpen, setOpen] = useState(false);
  // A rewind discards nothing until the next move, so the test goes as far as the player has watched.
  const watched = useMemo(() => ({ untilMs: 0 }), [script.moves]);
  watched.untilMs = Math.max(watched.untilMs, playback.nowMs);
  const played = playedScript(script, watched.untilMs);
  return {
    open: () => (playback.setPlaying(false), setOpen(true)),
    dialog: isOpen && <SaveTest {...rest} script={played} onClose={() => setOpen(false)} />,
  };
}

type Saving = Omit<Props, 'playback'>;

function SaveTest({ onClose, ...saving }: Saving & { readonly onClose: () => void }): VNode {
  const { lab, guide, script, take } = saving;
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const check = useCheck(lab, asTest(lab, 'Saved', script, guide, take));
  const close = (
    <button type="button" onClick={() => dialog.current?.close()}>
      {say('Close')}
    </button>
  );
  return (
    <dialog class="save-test" ref={dialog} onClose={onClose} aria-label={say('Save as a test')}>
      <h2>{say('Save as a test')}</h2>
      {check.value === false ? (
        <>
          <p class="notice" role="alert">
            {say(
              "These moves can't make a fair test: even our correct code fails it. Undo a move and try again.",
            )}
          </p>
          <p class="ways">{close}</p>
        </>
      ) : (
        <Offer {...saving} check={check} close={close} />
      )}
    </dialog>
  );
}

function Offer(props: Saving & { readonly check: Check; readonly close: VNode }): VNode {
  const { lab, guide, challenge, script, take, check, close } = props;
  const { language } = useSite();
  const saved = WORKSPACES.head(lab)?.files;
  const untitled = say('My run');
  const [typed, setTyped] = useState(() => unusedTitle(challenge ? say(challenge.title) : untitled, saved));
  const [error = check.error, setError] = useState<string>();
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
    <>
      <label>
        {say('Title')}{' '}
        <input value={typed} maxLength={55} onInput={({ currentTarget }) => setTyped(currentTarget.value)} />
      </label>
      <pre tabIndex={0}>{text}</pre>
      <p class="soft">
        {say('In your work folder, this is {1}. It runs on your code, and never affects your grade.', path)}{' '}
        <code>npx lockstep test {lab} --impl FOLDER --part T</code>
      </p>
      <p class="soft" role="status">
        {check.status}
      </p>
      {error !== undefined && <p class="notice">{error}</p>}
      <p class="ways">
        <button
          type="button"
          class="primary"
          disabled={check.value !== true}
          onClick={() => void add().catch((thrown: unknown) => setError(messageOf(thrown)))}
        >
          {say('Add to my tests')}
        </button>
        <button
          type="button"
          disabled={check.value !== true}
          onClick={() => download(path.replace(/.*\//, ''), text)}
        >
          {say('Download the file')}
        </button>
        {close}
      </p>
    </>
  );
}

/** Whether a test may be offered. `value` is absent while it runs on our code. */
interface Check {
  readonly value?: boolean | undefined;
  readonly error?: string | undefined;
  readonly status: string;
}

function useCheck(lab: string, text: string): Check {
  const { labs } = useSite();
  const isPossible = hasOurCode(lab, labs);
  const stop = useMemo(() => new AbortController(), [text]);
  useEffect(() => () => stop.abort(), [stop]);
  const { value, error } = useLoaded(
    async () => !isPossible || passesOnOurCode(lab, labs, text, stop.signal),
    [text],
  );
  if (!isPossible || error !== undefined) return { value, error, status: '' };
  return {
    value,
    status:
      value === true
        ? say('Our correct code passes this test.')
        : say('Running this test on our correct code…'),
  };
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
