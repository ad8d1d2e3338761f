import type { ComponentChildren, VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { messageOf } from '../channel.ts';
import type { Files } from '@lockstep/handouts/files';
import type { LabSummary } from '../formats.ts';
import { download, loadFormats } from './assets.ts';
import { BackupReminder, postponeBackup } from './backup.tsx';
import { History } from './history.tsx';
import { Picker } from './picker.tsx';
import { say } from '@lockstep/viewer/page/words';
import { WORKSPACES, type Work } from './work.ts';

interface Props {
  readonly lab: LabSummary;
  readonly work: Work;
  readonly starter: Files;
  /** The start of the bar. */
  readonly children: ComponentChildren;
  /** More items for the menu. */
  readonly more: ComponentChildren;
}

/** Offers the work as the archive that `lockstep submit` makes. */
export async function downloadWork(lab: LabSummary, work: Work): Promise<void> {
  const { archiveOf, withLayers } = await loadFormats();
  const layers = lab.isGradedOnOwn === true ? lab.layers.map((id) => lab.standIns?.[id] ?? id) : [];
  const labs = [
    [lab.id, work.files()],
    ...layers.map((id) => [id, WORKSPACES.head(id)?.files ?? {}] as const),
  ] as const;
  const files = withLayers(labs.map(([id, own]) => [`work/${id}`, new Map(Object.entries(own))]));
  download(`${work.lab}-submission.zip`, archiveOf(files));
  postponeBackup(work.lab);
}

/** Replaces the work with a folder or an archive, or adds single source files to it. */
async function openWork(work: Work, entry: string, chosen: readonly File[]): Promise<void> {
  const picked = chosen.map((file) => ({
    path: file.webkitRelativePath || file.name,
    size: file.size,
    read: async () => new Uint8Array(await file.arrayBuffer()),
  }));
  const files = await (await loadFormats()).readWork(picked, entry);
  const areSingle = picked.every(({ path }) => /^[^/]+\.(ts|mts|json)$/i.test(path));
  if (!areSingle && !Object.hasOwn(files, entry))
    throw new Error(say('There is no {1} in what you opened. Your code is unchanged.', entry));
  work.save(areSingle ? { ...work.files(), ...files } : files, 'opened');
}

/** The menu for downloading and opening a student's work. It also shows whether the work is saved. */
export function WorkMenu({ lab, work, starter, children, more }: Props): VNode {
  const [{ error }, setOutcome] = useState<{ readonly error?: string }>({});
  const [hasHistory, setHistory] = useState(false);
  const menu = useRef<HTMLDivElement>(null);
  const attempt = (action: Promise<void>): void =>
    void action.then(
      () => setOutcome({}),
      (thrown: unknown) => setOutcome({ error: messageOf(thrown) }),
    );
  const save = (): void => attempt(downloadWork(lab, work));
  const open = (files: File[]): void => attempt(openWork(work, lab.entry, files));
  const isSaved = WORKSPACES.isSaved();
  return (
    <>
      <div class="work-menu">
        {children}
        {isSaved && <span class="saved">{say('Saved in this browser')}</span>}
        <button type="button" onClick={() => setHistory(true)}>
          {say('History')}
        </button>
        <button type="button" onClick={save}>
          {say('Download')}
        </button>
        <button type="button" popovertarget="file-menu">
          {say('Files')} ▾
        </button>
        <div id="file-menu" popover="auto" ref={menu} onClick={() => menu.current?.hidePopover()}>
          {more}
          <Picker label={say('Open files or zip')} accept=".zip,.ts,.mts,.json" onPick={open} />
          <Picker label={say('Open folder')} onPick={open} />
        </div>
      </div>
      {isSaved && <BackupReminder lab={work.lab} onDownload={save} />}
      {!isSaved && (
        <p class="notice" role="alert">
          {say("This browser's storage is full or blocked. Download your work before you close this tab.")}
        </p>
      )}
      {error !== undefined && (
        <p class="notice" role="alert">
          {error}
        </p>
      )}
      {hasHistory && <History work={work} starter={starter} onClose={() => setHistory(false)} />}
    </>
  );
}
