import { say } from '@lockstep/viewer/page/words';
import type { ComponentChildren, VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { Files } from '@lockstep/handouts/files';
import { messageOf } from '../channel.ts';
import type { LabSummary } from '../formats.ts';
import { BackupReminder } from './backup.tsx';
import { useSite } from './context.ts';
import { History } from './history.tsx';
import { Picker } from './picker.tsx';
import { downloadWork, layersHandedIn, openWork } from './transfer.ts';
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

/** What the last download or opening has to report. */
interface Outcome {
  readonly text: string;
  readonly isBad: boolean;
}

/** The menu for downloading and opening a student's work. It also shows whether the work is saved. */
export function WorkMenu({ lab, work, starter, children, more }: Props): VNode {
  const below = useSite().labs.filter(({ id }) => layersHandedIn(lab, work).includes(id));
  const [outcome, setOutcome] = useState<Outcome>();
  const [hasHistory, setHistory] = useState(false);
  const menu = useRef<HTMLDivElement>(null);
  const titles = (labs: readonly LabSummary[]): string => labs.map(({ title }) => title).join(', ');
  const save = (): void => {
    downloadWork(lab, work);
    const missing = titles(below.filter(({ id }) => WORKSPACES.head(id) === undefined));
    const text = say(
      'This lab is graded on your own code for {1}. This browser has none, so the download lacks it.',
      missing,
    );
    setOutcome(missing === '' ? undefined : { text, isBad: true });
  };
  const open = async (files: File[]): Promise<void> => {
    try {
      const also = titles(await openWork(lab, below, work, files));
      const text = say("Also opened your code for {1}. That lab's History has the code from before.", also);
      setOutcome(also === '' ? undefined : { text, isBad: false });
    } catch (thrown) {
      setOutcome({ text: messageOf(thrown), isBad: true });
    }
  };
  const onPick = (files: File[]): void => void open(files);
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
          <Picker label={say('Open files or zip')} accept=".zip,.ts,.mts,.json" onPick={onPick} />
          <Picker label={say('Open folder')} onPick={onPick} />
        </div>
      </div>
      {isSaved && <BackupReminder lab={work.lab} onDownload={save} />}
      {outcome !== undefined && (
        <p class={outcome.isBad ? 'notice' : 'hint'} role="alert">
          {outcome.text}{' '}
          <button type="button" class="link" onClick={() => setOutcome(undefined)}>
            {say('Close')}
          </button>
        </p>
      )}
      {hasHistory && <History work={work} starter={starter} onClose={() => setHistory(false)} />}
    </>
  );
}
