import { useEffect, useState } from 'preact/hooks';
import type { Files } from '@lockstep/handouts/files';
import { isSame, prefixAt, Versions, type Safety, type Store } from '../versions.ts';

/** How often a tab looks for changes that another tab has saved. */
const FOLLOW_MS = 250;

function stores(): (readonly [Safety, Store])[] {
  try {
    return [
      ['stored', localStorage],
      ['tab', sessionStorage],
    ];
  } catch {
    // The user has blocked this site's storage.
    return [];
  }
}

/** The page's modules each have a copy of this file, but work that fits into no storage must exist only once. */
const shared = globalThis as { lockstepVersions?: Versions };

/** All saved work. */
export const VERSIONS: Versions = (shared.lockstepVersions ??= new Versions(
  stores(),
  Date.now,
  () => crypto.getRandomValues(new Uint32Array(2)).join('-'),
  prefixAt(location.href),
));

addEventListener('beforeunload', (event) => {
  if (VERSIONS.safety() !== 'stored') event.preventDefault();
});

/** A student's files for one lab. */
export interface Work {
  /** The name under which the work and its progress are saved. A lab's stop has its own. */
  readonly lab: string;
  /** Returns the current files, including changes that haven't been rendered yet. */
  files(): Files;
  /** Saves a change. With `isNew`, the previous files stay in the history. */
  save(files: Files, isNew?: boolean): void;
  markPassed(files: Files, parts: readonly string[]): void;
}

/** Returns the student's work on a lab, and picks up changes from other tabs. */
export function useWork(lab: string, starter: Files): Work {
  const [, setChanges] = useState(0);
  const [work] = useState((): Work & { refresh(): void } => {
    let files = VERSIONS.list(lab)[0]?.files ?? starter;
    const refresh = (): void => {
      files = VERSIONS.list(lab)[0]?.files ?? files;
      setChanges((count) => count + 1);
    };
    return {
      lab,
      refresh,
      files: () => files,
      save: (changed, isNew) => (VERSIONS.save(lab, changed, isNew), refresh()),
      markPassed: (tested, parts) => {
        VERSIONS.markPassed(lab, tested, parts);
        // Otherwise a browser that runs short of space may delete the site's data.
        void navigator.storage?.persist?.();
        refresh();
      },
    };
  });
  useEffect(() => {
    // The `storage` event isn't enough: Firefox can send it before the new value is readable, or not at all.
    const watch = setInterval(() => {
      if (!isSame(VERSIONS.list(lab)[0]?.files ?? work.files(), work.files())) work.refresh();
    }, FOLLOW_MS);
    return () => clearInterval(watch);
  }, []);
  return work;
}
