import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { API_FOLDER, type Files, type Types } from '../formats.ts';
import { loadFormats, loadJson, loadModule } from './assets.ts';
import { useLoaded, useSite } from './context.ts';
import type { Editor } from './editor.ts';
import { Waiting } from './run-pane.tsx';
import { loadCompiler } from './runner.ts';
import { say } from '@lockstep/viewer/page/words';
import type { Work } from './work.ts';

/** The file in the editor, and the line to jump to. */
export interface Opened {
  readonly path: string;
  readonly line?: number;
}

interface Props {
  readonly work: Work;
  readonly entry: string;
  readonly opened: Opened;
  readonly onOpen: (opened: Opened) => void;
  readonly onRun: () => void;
}

/** The editor with a tab for each file. */
export function CodePane({ work, entry, opened, onOpen, onRun }: Props): VNode {
  const { language } = useSite();
  const place = useRef<HTMLDivElement>(null);
  const latestRun = useRef(onRun);
  latestRun.current = onRun;
  const { value, error } = useLoaded(async (): Promise<readonly [Editor, Types]> => {
    const [module, types] = await Promise.all([
      loadModule<typeof import('./editor.ts')>('editor.js'),
      loadJson<Types>(`${language}/types.json`),
    ]);
    const editor = new module.Editor(place.current ?? document.createElement('div'), {
      compiler: loadCompiler().then(async (compiler) => (await compiler.useTypes(types), compiler)),
      files: () => work.files(),
      onChange: (path, text) => work.save({ ...work.files(), [path]: text }),
      onRun: () => latestRun.current(),
    });
    return [editor, types];
  }, []);
  const [editor, types] = value ?? [];
  const files = work.files();
  const isContract = opened.path.startsWith(`${API_FOLDER}/`);
  const path = isContract || Object.hasOwn(files, opened.path) ? opened.path : entry;
  const text = (): string => (isContract ? types?.files : work.files())?.[path] ?? '';
  useLayoutEffect(() => editor?.show(path, text(), isContract), [editor, path, text()]);
  useEffect(() => void (opened.line !== undefined && editor?.goTo(opened.line)), [editor, opened]);
  useEffect(() => () => editor?.destroy(), [editor]);
  const rename = async (old?: string): Promise<void> => {
    const name = await askForName(work.files(), old);
    if (name === undefined) return;
    work.save({ ...without(work.files(), old), [name]: work.files()[old ?? ''] ?? '' }, true);
    onOpen({ path: name, line: 1 });
  };
  return (
    <>
      <div class="bar tabs">
        {[...Object.keys(files).sort(), ...(isContract ? [path] : [])].map((name) => (
          <button
            type="button"
            key={name}
            aria-pressed={name === path}
            onClick={() => onOpen({ path: name })}
          >
            {name}
          </button>
        ))}
        <button type="button" class="link last" onClick={() => void rename()}>
          {say('New file')}
        </button>
        {path !== entry && !isContract && (
          <>
            <button type="button" class="link" onClick={() => void rename(path)}>
              {say('Rename')}
            </button>
            <button type="button" class="link" onClick={() => work.save(without(files, path), true)}>
              {say('Delete')}
            </button>
          </>
        )}
      </div>
      {value === undefined && <Waiting error={error} />}
      <div class="editor" ref={place} />
    </>
  );
}

async function askForName(files: Files, old?: string): Promise<string | undefined> {
  const { SOURCE_PATH } = await loadFormats();
  for (
    let question = say('File name:');
    ;
    question = say('Use a new name that ends in .ts, such as log.ts:')
  ) {
    const name = prompt(question, old)?.trim();
    if (name === undefined || name === old) return undefined;
    if (SOURCE_PATH.test(name) && !Object.hasOwn(files, name)) return name;
  }
}

function without(files: Files, path: string | undefined): Files {
  return Object.fromEntries(Object.entries(files).filter(([name]) => name !== path));
}
