import { useState } from 'preact/hooks';
import type { Files } from '@lockstep/handouts/files';
import type { Work } from '../work.ts';

/** Work that knows which change this tab has made itself. The editor may undo that one, and never another tab's. */
export interface UndoableWork extends Work {
  /** Returns a file's text before this tab's last change, unless another tab has changed the file since. */
  textBefore(path: string): string | undefined;
}

/** Remembers the last change that is saved through the returned work. */
export function useUndoable(work: Work): UndoableWork {
  const [undoable] = useState((): UndoableWork => {
    let last: { readonly before: Files; readonly after: Files } | undefined;
    return {
      ...work,
      save: (files, cause) => {
        last = { before: work.files(), after: files };
        work.save(files, cause);
      },
      textBefore: (path) => (last?.after[path] === work.files()[path] ? last?.before[path] : undefined),
    };
  });
  return undoable;
}
