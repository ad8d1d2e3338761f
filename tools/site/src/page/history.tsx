import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { fingerprint, isSame, withOwnTests, type Files } from '@lockstep/handouts/files';
import type { Cause, Reason } from '../workspaces/changes.ts';
import type { HistoryEntry } from '../workspaces/history.ts';
import { Changes } from './changes.tsx';
import { useLoaded, useSite } from './context.ts';
import { WORKSPACES, type Work } from './work.ts';

/** A term's work has thousands of versions, so the list grows by this many at a time. */
const PAGE_SIZE = 50;

/** The starter is the list's last entry, although it's no saved version. */
const STARTER = 'starter';
type Entry = HistoryEntry | typeof STARTER;

interface Props {
  readonly work: Work;
  readonly starter: Files;
  readonly onClose: () => void;
}

/** A dialog with the saved versions. It previews what restoring one would change. */
export function History({ work, starter, onClose }: Props): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  const { value: versions } = useLoaded(() => WORKSPACES.history(work.lab), []);
  const [count, setCount] = useState(PAGE_SIZE);
  const [isOnlyPassed, setOnlyPassed] = useState(false);
  const [chosen, setChosen] = useState<Entry>();
  const [gone, setGone] = useState<Entry>();
  const all: Entry[] = versions
    ? [...versions.filter(({ passed }) => !isOnlyPassed || passed.length > 0), STARTER]
    : [];
  const codeOf = (entry: Entry): string => (entry === STARTER ? fingerprint(starter) : entry.code);
  const isCurrent = (entry: Entry): boolean => codeOf(entry) === fingerprint(work.files());
  const shown = all.find((entry) => entry === chosen) ?? all.find((entry) => !isCurrent(entry)) ?? all[0];
  const filesOf = async (entry: Entry): Promise<Files | undefined> =>
    entry === STARTER ? starter : WORKSPACES.filesOf(work.lab, entry.code);
  const restore = async (entry: Entry): Promise<void> => {
    const files = await filesOf(entry);
    if (files === undefined) return (setChosen(entry), setGone(entry));
    work.save(withOwnTests(files, work.files()), 'restore');
    onClose();
  };
  return (
    <dialog ref={dialog} class="history" aria-labelledby="history" onClose={onClose}>
      <form method="dialog" class="bar">
        <h2 id="history">{say('History')}</h2>
        <span class="soft">{say('Restoring a version keeps your current code in this list.')}</span>
        <label class="last">
          <input type="checkbox" onChange={({ currentTarget }) => setOnlyPassed(currentTarget.checked)} />{' '}
          {say('Only passing versions')}
        </label>
        <button>{say('Close')}</button>
      </form>
      <ul>
        {all.slice(0, count).map((entry) => (
          <li key={entry === STARTER ? entry : entry.id} class={entry === shown ? 'shown' : ''}>
            <button
              type="button"
              class="version"
              aria-pressed={entry === shown}
              onClick={() => setChosen(entry)}
            >
              {entry === STARTER ? say('The starter') : <Summary entry={entry} />}
            </button>
            {isCurrent(entry) ? (
              <small class="soft">{say('current')}</small>
            ) : (
              <button type="button" onClick={() => void restore(entry)}>
                {say('Restore')}
              </button>
            )}
          </li>
        ))}
        {all.length > count && (
          <li>
            <button type="button" class="version link" onClick={() => setCount(count + PAGE_SIZE)}>
              {say('Show older versions ({1})', all.length - count)}
            </button>
          </li>
        )}
      </ul>
      {shown && (
        <Preview key={`${codeOf(shown)} ${shown === gone}`} from={work.files()} load={() => filesOf(shown)} />
      )}
    </dialog>
  );
}

/** When a version was saved, what it passed, where it came from, and why History keeps it. */
function Summary({ entry }: { readonly entry: HistoryEntry }): VNode {
  const { language } = useSite();
  const { at, lines, passed, cause, keptFor } = entry;
  const isMerelyOld = cause === 'migrated' && keptFor === 'migrated';
  const steps = passed.join(', ');
  return (
    <>
      {new Date(at).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'medium' })}
      {passed.length > 0 && (
        <small class="good">
          ✓ {passed.length > 1 ? say('passed steps {1}', steps) : say('passed step {1}', steps)}
        </small>
      )}
      <small class="soft">
        {formatCause(cause)} · {lines === 1 ? say('1 line') : say('{1} lines', lines)}
      </small>
      {keptFor !== undefined && !isMerelyOld && <small>{formatReason(keptFor)}</small>}
    </>
  );
}

function formatCause(cause: Cause): string {
  return {
    typing: say('Your edit'),
    ours: say('Our code'),
    restore: say('From History'),
    opened: say('Opened from a file'),
    'saved-test': say('With a test from the playground'),
    deletion: say('Without a file that you deleted'),
    migrated: say('From an earlier version of this site'),
    recovered: say("Saved again after the browser deleted the site's data"),
  }[cause];
}

function formatReason(reason: Reason): string {
  return {
    ours: say('Kept from before you continued from ours'),
    restore: say('Kept from before a restore'),
    opened: say('Kept from before you opened a file'),
    'saved-test': say('Kept from before you saved a test'),
    migrated: say('Kept because a tab with the earlier site replaced it'),
    recovered: say('Kept because another tab replaced it'),
    'other-tab': say('Kept because another tab replaced it'),
    deletion: say('Kept from before you deleted or replaced code'),
  }[reason];
}

/** Loads a version's files, and shows their difference from the current code. */
function Preview({
  from,
  load,
}: {
  readonly from: Files;
  readonly load: () => Promise<Files | undefined>;
}): VNode {
  const { value } = useLoaded(async () => ({ files: await load() }), []);
  const to = value?.files && withOwnTests(value.files, from);
  return (
    <div class="preview" tabIndex={0}>
      {value !== undefined && to === undefined && (
        <p class="notice" role="alert">
          {say("This version couldn't be read. Close History, and open it again.")}
        </p>
      )}
      {to !== undefined && (
        <>
          <p class="soft">
            {isSame(from, to)
              ? say('This is your current code.')
              : say('Restoring this version makes these changes:')}
          </p>
          <Changes from={from} to={to} />
        </>
      )}
    </div>
  );
}
