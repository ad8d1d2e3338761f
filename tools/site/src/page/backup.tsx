import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { WORKSPACES } from './work.ts';

/** After a download or a "Later", the reminder returns with the first change that is this much newer. */
const QUIET_MS = 60 * 60_000;

/** Records that the student has a copy of their work, or doesn't want one now. */
export function postponeBackup(lab: string): void {
  WORKSPACES.setNote(`backup/${lab}`, Date.now());
}

/** Reminds the student to download their work, unless the browser has promised to keep it. */
export function BackupReminder({
  lab,
  onDownload,
}: {
  readonly lab: string;
  readonly onDownload: () => void;
}): VNode | null {
  const [isPersistent, setPersistent] = useState<boolean>();
  const [, setPostponed] = useState({});
  const latest = WORKSPACES.head(lab);
  // The site asks for persistent storage when a part passes. There is no `storage` without HTTPS.
  useEffect(
    () =>
      void Promise.resolve(navigator.storage?.persisted?.() ?? false).then(setPersistent, () =>
        setPersistent(false),
      ),
    [WORKSPACES.runs(lab)],
  );
  const isDue = latest !== undefined && latest.at > Number(WORKSPACES.note(`backup/${lab}`) ?? 0) + QUIET_MS;
  if (isPersistent !== false || !isDue) return null;
  const postpone = (): void => (postponeBackup(lab), setPostponed({}));
  return (
    <p class="hint backup">
      {say('Browsers can delete saved work. Safari does so after a week without a visit.')}{' '}
      <button type="button" class="link" onClick={() => (onDownload(), postpone())}>
        {say('Keep a copy')}
      </button>
      {' · '}
      <button type="button" class="link" onClick={postpone}>
        {say('Later')}
      </button>
    </p>
  );
}
