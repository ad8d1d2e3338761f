import { useLayoutEffect, useState } from 'preact/hooks';
import type { Files } from '@lockstep/handouts/files';
import type { Cause } from '../workspaces/changes.ts';
import type { WebStorage } from '../workspaces/journal.ts';
import { databaseAt, Workspaces } from '../workspaces/workspaces.ts';

const CATCH_UP_MS = 2_000;

/** Returns the browser's Web Storage, the lasting one first. */
export function webStorages(): WebStorage[] {
  try {
    return [localStorage, sessionStorage];
  } catch {
    // The user has blocked this site's storage.
    return [];
  }
}

function openWorkspaces(): Workspaces {
  const name = databaseAt(location.href);
  const storages = webStorages();
  const workspaces = new Workspaces({
    name,
    storages,
    // Where Firefox blocks storage, it also throws for a channel.
    channel: storages.length === 0 ? undefined : new BroadcastChannel(name),
    writer: crypto.getRandomValues(new Uint32Array(2)).join('-'),
    now: Date.now,
  });
  setInterval(() => void workspaces.catchUp(), CATCH_UP_MS);
  addEventListener('pageshow', ({ persisted }) => void (persisted && workspaces.refresh()));
  addEventListener('beforeunload', (event) => {
    if (workspaces.hasWorkAtRisk()) event.preventDefault();
  });
  return workspaces;
}

/** The page's modules each have a copy of this file, but a tab has only one mirror and one journal. */
const shared = globalThis as { lockstepWorkspaces?: Workspaces };

/** All saved work. The page waits for `ready` before it first renders. */
export const WORKSPACES: Workspaces = (shared.lockstepWorkspaces ??= openWorkspaces());

/** Renders a component again whenever one of the values that `read` takes from {@link WORKSPACES} changes. */
export function useStored<T extends readonly unknown[]>(read: () => T): T {
  const [, render] = useState({});
  const values = read();
  useLayoutEffect(() => {
    const check = (): void => {
      const now = read();
      if (now.length !== values.length || now.some((value, i) => value !== values[i])) render({});
    };
    check();
    return WORKSPACES.subscribe(check);
  });
  return values;
}

/** A student's files in one workspace. */
export interface Work {
  /** The workspace's id. A lab's stop and its questions have their own. */
  readonly lab: string;
  /** Returns the current files, including changes that haven't been rendered yet. */
  files(): Files;
  /** Saves a change. Unless the cause is typing, History keeps the previous files for good. */
  save(files: Files, cause?: Cause): void;
}

/** Returns the work in a workspace. It renders again when any tab changes the code or adds runs, or saving fails. */
export function useWork(workspace: string, starter: Files): Work {
  const [work] = useState((): Work => ({
    lab: workspace,
    files: () => WORKSPACES.head(workspace)?.files ?? starter,
    save: (files, cause = 'typing') => WORKSPACES.save(workspace, files, cause),
  }));
  const [, runs] = useStored(() => [work.files(), WORKSPACES.runs(workspace), WORKSPACES.isSaved()] as const);
  // Otherwise a browser that runs short of space may delete the site's data. Firefox asks, so this waits for a pass.
  const [openedAt] = useState(Date.now);
  const hasPassed = runs.some(({ status, at }) => status === 'pass' && at > openedAt);
  useLayoutEffect(() => void (hasPassed && navigator.storage?.persist?.()), [hasPassed]);
  return work;
}
