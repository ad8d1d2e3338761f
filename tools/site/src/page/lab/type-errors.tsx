import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { isOwnTestFile, type Files } from '@lockstep/handouts/files';
import { useLoaded, useSite } from '../context.ts';
import { loadCompiler } from '../runner.ts';
import { useLabPage } from './bench.ts';
import { loadTypes } from './code-pane.tsx';
import { WithPlaces } from './details.tsx';

/** More errors would push the failure out of view. */
const MAX_ERRORS = 3;

/** Lists the type errors of the code that ran last, as links. The editor's marks may be out of view. */
export function TypeErrors(): VNode | null {
  const { labTests, work } = useLabPage();
  const { language } = useSite();
  const tested = labTests.run?.subject.files;
  const files = useMemo(() => tested ?? work.files(), [tested]);
  const { value: errors = [] } = useLoaded(async () => {
    if (tested !== undefined) return errorsIn(files);
    // The failure is from an earlier visit, so the editor may not have loaded the types yet.
    const types = await loadTypes(language, Object.keys(work.files()).some(isOwnTestFile));
    await (await loadCompiler()).useTypes(types);
    return errorsIn(files);
  }, [tested]);
  if (errors.length === 0) return null;
  return (
    <div class="notice type-errors">
      <b>{say('Check your type errors first ({1}):', errors.length)}</b>
      {errors.slice(0, MAX_ERRORS).map((text) => (
        <div>
          <WithPlaces text={text} written={async () => files} />
        </div>
      ))}
    </div>
  );
}

async function errorsIn(files: Files): Promise<string[]> {
  const compiler = await loadCompiler();
  const errors: string[] = [];
  for (const [path, text] of Object.entries(files)) {
    if (!/\.m?ts$/.test(path) || isOwnTestFile(path)) continue;
    for (const { from, message } of await compiler.problems({ files, path, offset: 0 }))
      errors.push(`${path}:${text.slice(0, from).split('\n').length}: ${message.split('\n', 2).join(' ')}`);
  }
  return errors;
}
