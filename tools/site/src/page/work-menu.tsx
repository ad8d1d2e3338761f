import type { VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { messageOf } from '../channel.ts';
import type { Files, LabSummary } from '../formats.ts';
import { isSame } from '../versions.ts';
import { download, loadFormats } from './assets.ts';
import { BackupReminder, postponeBackup } from './backup.tsx';
import { useSite } from './context.ts';
import { say } from '@lockstep/viewer/page/words';
import { VERSIONS, type Work } from './work.ts';

interface Props {
  readonly lab: LabSummary;
  readonly work: Work;
  readonly starter: Files;
}

/** A button that lets the user pick files, or a folder. */
export function Picker(props: {
  readonly label: string;
  readonly accept?: string;
  readonly onPick: (files: File[]) => void;
}): VNode {
  const input = useRef<HTMLInputElement>(null);
  const onChange = ({ currentTarget }: { readonly currentTarget: HTMLInputElement }): void => {
    const files = [...(currentTarget.files ?? [])];
    currentTarget.value = '';
    if (files.length > 0) props.onPick(files);
  };
  const kind = props.accept === undefined ? { webkitdirectory: true } : { accept: props.accept };
  return (
    <>
      <button type="button" onClick={() => input.current?.click()}>
        {props.label}
      </button>
      <input type="file" hidden multiple ref={input} onChange={onChange} {...kind} />
    </>
  );
}

/** The menu for downloading and opening a student's work. It also shows whether the work is saved. */
export function WorkMenu({ lab, work, starter }: Props): VNode {
  const [error, setError] = useState<string>();
  const [, setDownloaded] = useState({});
  const [hasHistory, setHistory] = useState(false);
  const attempt = (action: () => Promise<void>): void =>
    void action().then(
      () => setError(undefined),
      (thrown: unknown) => setError(messageOf(thrown)),
    );
  const save = async (): Promise<void> =>
    download(
      `${lab.id}-submission.zip`,
      (await loadFormats()).archiveOf(new Map(Object.entries(work.files()))),
    );
  const open = async (chosen: readonly File[]): Promise<void> => {
    const picked = chosen.map((file) => ({
      path: file.webkitRelativePath || file.name,
      size: file.size,
      read: async () => new Uint8Array(await file.arrayBuffer()),
    }));
    const files = await (await loadFormats()).readWork(picked, lab.entry);
    // Single source files are added to the existing files. A folder or an archive replaces them.
    const areSingle = picked.every(({ path }) => /^[^/]+\.(ts|mts|json)$/i.test(path));
    if (!areSingle && !Object.hasOwn(files, lab.entry))
      throw new Error(say('There is no {1} in what you opened. Your code is unchanged.', lab.entry));
    work.save(areSingle ? { ...work.files(), ...files } : files, true);
  };
  const safety = VERSIONS.safety(lab.id);
  return (
    <>
      <div class="bar">
        <button type="button" onClick={() => (attempt(save), postponeBackup(lab.id), setDownloaded({}))}>
          {say('Download')}
        </button>
        <Picker
          label={say('Open files or zip')}
          accept=".zip,.ts,.mts,.json"
          onPick={(files) => attempt(() => open(files))}
        />
        <Picker label={say('Open folder')} onPick={(files) => attempt(() => open(files))} />
        <button type="button" aria-expanded={hasHistory} onClick={() => setHistory(!hasHistory)}>
          {say('History')}
        </button>
        {safety === 'stored' && <span class="soft">{say('Saved in this browser')}</span>}
      </div>
      {safety === 'stored' && <BackupReminder lab={lab.id} onDownload={() => attempt(save)} />}
      {safety !== 'stored' && (
        <p class="notice" role="alert">
          {say("This browser's storage is full or blocked. Download your work before you close this tab.")}
        </p>
      )}
      {error !== undefined && (
        <p class="notice" role="alert">
          {error}
        </p>
      )}
      {hasHistory && <History lab={lab} work={work} starter={starter} />}
    </>
  );
}

function History({ lab, work, starter }: Props): VNode {
  const { language } = useSite();
  const versions = VERSIONS.list(lab.id).map(({ at, files, passed }) => ({
    files,
    name: new Date(at).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'medium' }),
    passed,
  }));
  return (
    <ul class="history">
      {[...versions, { files: starter, name: say('The starter'), passed: [] }].map(
        ({ files, name, passed }) => (
          <li>
            <button
              type="button"
              disabled={isSame(files, work.files())}
              onClick={() => work.save(files, true)}
            >
              {say('Restore')}
            </button>{' '}
            {name}{' '}
            <span class="soft">{say('{1} lines', Object.values(files).join('').split('\n').length - 1)}</span>{' '}
            {passed.length > 0 && <span class="good">✓ {say('passed part {1}', passed.join(', '))}</span>}
          </li>
        ),
      )}
    </ul>
  );
}
