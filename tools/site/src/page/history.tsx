import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { isSame, type Files } from '@lockstep/handouts/files';
import { Changes } from './changes.tsx';
import { useLoaded, useSite } from './context.ts';
import { WORKSPACES, type Work } from './work.ts';

interface Props {
  readonly work: Work;
  readonly starter: Files;
  readonly onClose: () => void;
}

/** A dialog with the saved versions. It previews what restoring one would change. */
export function History({ work, starter, onClose }: Props): VNode {
  const { language } = useSite();
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  const { value: versions = [] } = useLoaded(async () => {
    const saved = (await WORKSPACES.history(work.lab)).map(async ({ at, code, passed, keptFor }) => ({
      files: (await WORKSPACES.filesOf(work.lab, code)) ?? {},
      name: new Date(at).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'medium' }),
      passed,
      isKept: keptFor === 'ours',
    }));
    return [
      ...(await Promise.all(saved)),
      { files: starter, name: say('The starter'), passed: [], isKept: false },
    ];
  }, []);
  const isCurrent = ({ files }: { readonly files: Files }): boolean => isSame(files, work.files());
  const [chosen, setShown] = useState<(typeof versions)[number]>();
  const shown = chosen ?? versions.find((version) => !isCurrent(version)) ?? versions[0];
  return (
    <dialog ref={dialog} class="history" aria-labelledby="history" onClose={onClose}>
      <form method="dialog" class="bar">
        <h2 id="history">{say('History')}</h2>
        <span class="soft">{say('Restoring a version keeps your current code in this list.')}</span>
        <button class="last">{say('Close')}</button>
      </form>
      <ul>
        {versions.map((version) => (
          <li class={version === shown ? 'shown' : ''}>
            <button
              type="button"
              class="version"
              aria-pressed={version === shown}
              onClick={() => setShown(version)}
            >
              {version.name}
              <small class="soft">
                {say('{1} lines', Object.values(version.files).join('').split('\n').length - 1)}{' '}
                {version.passed.length > 0 && (
                  <span class="good">✓ {say('passed part {1}', version.passed.join(', '))}</span>
                )}
              </small>
              {version.isKept && <small>{say('your code, before you continued from ours')}</small>}
            </button>
            {isCurrent(version) ? (
              <small class="soft">{say('current')}</small>
            ) : (
              <button type="button" onClick={() => (work.save(version.files, 'restore'), onClose())}>
                {say('Restore')}
              </button>
            )}
          </li>
        ))}
      </ul>
      <Preview from={work.files()} to={shown?.files ?? starter} />
    </dialog>
  );
}

function Preview({ from, to }: { readonly from: Files; readonly to: Files }): VNode {
  return (
    <div class="preview" tabIndex={0}>
      <p class="soft">
        {isSame(from, to)
          ? say('This is your current code.')
          : say('Restoring this version makes these changes:')}
      </p>
      <Changes from={from} to={to} />
    </div>
  );
}
