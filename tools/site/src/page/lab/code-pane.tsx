import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { isOwnTestFile } from '@lockstep/handouts/files';
import { SOLUTION_FOLDER, type Types } from '../../formats.ts';
import { loadJson, loadModule } from '../assets.ts';
import { useLoaded, useSite } from '../context.ts';
import type { Editor, EditorViewState } from '../editor.ts';
import { Waiting } from '../run-pane.tsx';
import { loadCompiler } from '../runner.ts';
import { WorkMenu } from '../work-menu.tsx';
import { useLabPage } from './bench.ts';
import { FileActions } from './file-actions.tsx';
import { useMemory } from './memory.ts';
import type { EditorTarget } from './places.ts';
import type { RunLines } from './run-lines.ts';
import { TickSearch } from './tick-search.tsx';

/** The editor with a tab for each file. It also shows the API, linked files and our solution, read-only. */
export function CodePane({
  opened,
  lines,
}: {
  readonly opened: EditorTarget;
  readonly lines: RunLines;
}): VNode {
  const bench = useLabPage();
  const { lab, content, work, solution } = bench;
  const { language } = useSite();
  const place = useRef<HTMLDivElement>(null);
  const latest = useRef({ bench, opened, lines });
  latest.current = { bench, opened, lines };
  const viewpoints = useMemory<Record<string, EditorViewState | undefined>>(`viewpoints/${work.lab}`, {});
  const hasTests = Object.keys(work.files()).some(isOwnTestFile);
  const { value, error } = useLoaded(async (): Promise<readonly [Editor, Types]> => {
    const [module, types] = await Promise.all([
      loadModule<typeof import('../editor.ts')>('editor.js'),
      loadTypes(language, hasTests),
    ]);
    const isInSolution = (): boolean => latest.current.opened.path.startsWith(`${SOLUTION_FOLDER}/`);
    const editor = new module.Editor(place.current ?? document.createElement('div'), {
      compiler: loadCompiler().then(async (compiler) => (await compiler.useTypes(types), compiler)),
      files: () => (isInSolution() ? latest.current.bench.solution : undefined) ?? work.files(),
      onChange: (path, text) => work.save({ ...work.files(), [path]: text }),
      onRun: () => latest.current.bench.run(),
      onLine: (path, line) => latest.current.lines.goToEvent(path, line),
      onDefinition: (definition) => latest.current.bench.open(definition),
      viewpoint: (path) => viewpoints.get()[path],
      onMove: (path, viewState) => viewpoints.note({ [path]: viewState }),
    });
    return [editor, types];
  }, [hasTests]);
  const [editor, types] = value ?? [];
  const others = [types?.files, content.linked, solution].find((files = {}) =>
    Object.hasOwn(files, opened.path),
  );
  const isReadOnly = others !== undefined && !Object.hasOwn(work.files(), opened.path);
  const path = isReadOnly || Object.hasOwn(work.files(), opened.path) ? opened.path : lab.entry;
  const text = (): string => (isReadOnly ? others : work.files())[path] ?? '';
  useLayoutEffect(
    () => editor?.show(path, text(), isReadOnly, work.textBefore(path)),
    [editor, path, text()],
  );
  const marks = lines.marksIn(path);
  useLayoutEffect(() => editor?.markRun(marks), [editor, path, text(), JSON.stringify(marks)]);
  useOpenedLine(editor, opened, lines.isOpen);
  useEffect(() => () => editor?.destroy(), [editor]);
  return (
    <>
      <WorkMenu
        lab={lab}
        work={work}
        starter={content.starter}
        more={<FileActions path={isReadOnly ? lab.entry : path} />}
      >
        <FileTabs path={path} isReadOnly={isReadOnly} />
      </WorkMenu>
      <TickSearch />
      {value === undefined && <Waiting error={error} />}
      <div class="editor" ref={place} />
      {marks !== undefined && (
        <p class="run-legend">
          {say('Marked lines ran in the selected event. A blue number leads to its next event.')}
        </p>
      )}
    </>
  );
}

/** The types for a student's own tests are large, so only work that has such tests loads them. */
export async function loadTypes(language: string, hasTests: boolean): Promise<Types> {
  const types = await loadJson<Types>(`${language}/types.json`);
  if (!hasTests) return types;
  const more = await loadJson<Types>('test-types.json');
  const pathsOf = ({ options }: Types): object | undefined => (options as { paths?: object }).paths;
  const paths = { ...pathsOf(types), ...pathsOf(more) };
  return { options: { ...types.options, paths }, files: { ...types.files, ...more.files } };
}

/** Moves the editor to the opened line, and back to the student's own place when the timeline closes. */
function useOpenedLine(editor: Editor | undefined, opened: EditorTarget, hasTimeline: boolean): void {
  const { open } = useLabPage();
  const { path, line, lastLine, isQuiet = false, isPreview = false } = opened;
  const first = useRef(opened);
  const ownPath = useRef(path);
  if (!isPreview) ownPath.current = path;
  useLayoutEffect(() => {
    if (!isPreview) editor?.endPreview();
    else if (hasTimeline) editor?.preview(line ?? 1);
    else open({ path: editor?.endPreview() === true ? ownPath.current : path, isQuiet: true });
  }, [editor, opened, hasTimeline]);
  useEffect(() => {
    if (isPreview) return;
    if (line !== undefined && isQuiet) editor?.reveal(line);
    else if (line !== undefined) editor?.goTo(line, lastLine);
    if (!isQuiet && opened !== first.current) editor?.focus();
  }, [editor, opened]);
}

function FileTabs({ path, isReadOnly }: { readonly path: string; readonly isReadOnly: boolean }): VNode {
  const { work, open } = useLabPage();
  return (
    <div class="lab-tabs file-tabs">
      {[...Object.keys(work.files()).sort(), ...(isReadOnly ? [path] : [])].map((name) => (
        <button
          type="button"
          key={name}
          title={name}
          ref={name === path ? reveal : null}
          aria-pressed={name === path}
          onClick={() => open({ path: name })}
        >
          {name === path && isReadOnly ? <i>{say('{1} (read-only)', name.replace(/.*\//, ''))}</i> : name}
        </button>
      ))}
    </div>
  );
}

function reveal(tab: HTMLElement | null): void {
  tab?.scrollIntoView({ block: 'nearest' });
}
