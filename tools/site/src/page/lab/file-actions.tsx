import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { problemOfNewFile } from '@lockstep/handouts/download';
import type { Files } from '@lockstep/handouts/files';
import { useLabPage, type LabPageState } from './bench.ts';

/** The menu's items that add, rename and delete files. `path` is the open file. */
export function FileActions({ path }: { readonly path: string }): VNode {
  const page = useLabPage();
  const { lab, work, content } = page;
  // The work may have begun with an older starter.
  const lacksFiles = Object.keys(content.starter).some((name) => !Object.hasOwn(work.files(), name));
  return (
    <>
      <button type="button" onClick={() => rename(page)}>
        {say('New file')}
      </button>
      {lacksFiles && (
        <button type="button" onClick={() => work.save({ ...content.starter, ...work.files() })}>
          {say('Add missing starter files')}
        </button>
      )}
      {path !== lab.entry && (
        <>
          <button type="button" onClick={() => rename(page, path)}>
            {say('Rename')} {path}
          </button>
          <button type="button" onClick={() => work.save(without(work.files(), path), 'deletion')}>
            {say('Delete')} {path}
          </button>
        </>
      )}
    </>
  );
}

/** Renames a file. Without an old name, it creates one. */
function rename({ work, open }: LabPageState, old?: string): void {
  const questions = {
    'not-source': say('Use a new name that ends in .ts, such as log.ts:'),
    skipped: say('The tests and the grader ignore a file with that name. Use another:'),
    taken: say('That name is taken. Use another:'),
  };
  for (let question = say('File name:'); ;) {
    const name = prompt(question, old)?.trim().normalize('NFC');
    if (name === undefined || name === old) return;
    const problem = problemOfNewFile(name, Object.keys(without(work.files(), old)));
    if (problem !== undefined) {
      question = questions[problem];
      continue;
    }
    work.save({ ...without(work.files(), old), [name]: work.files()[old ?? ''] ?? '' });
    return open({ path: name });
  }
}

function without(files: Files, path: string | undefined): Files {
  return Object.fromEntries(Object.entries(files).filter(([name]) => name !== path));
}
