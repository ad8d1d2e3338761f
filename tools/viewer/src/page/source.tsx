import { visibleText, type Action, type LineChange } from '@lockstep/simulator/trace';
import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Run } from './run.ts';
import { codeOf, type Editor, type StepCode } from './step-code.ts';
import { say } from './words.ts';

interface Props {
  readonly run: Run;
  readonly step: number;
  /** The line of the profile's marked row. */
  readonly line?: number | undefined;
  /** The change whose line the user has asked for. */
  readonly change?: LineChange | undefined;
  readonly editor: Editor | undefined;
  /** Goes to the next step that ran a line, and returns the number of such steps. */
  readonly onLine: (id: number) => number;
}

/** A line that the user asked for. It stays in view until the cursor moves on. */
interface Picked {
  readonly id: number;
  /** For a click on a line's number: how many steps ran it. */
  readonly count?: number;
}

/** Shows the student's code, and marks the lines of the step at the cursor. */
export function Source({ run, step, line: marked, change, editor, onLine }: Props): VNode {
  const { lines } = run;
  const code = useMemo(() => codeOf(run, step), [run, step]);
  const [picked, setPicked] = useState<Picked>();
  const [isOpen, setOpen] = useState(editor === undefined);
  const pickedAt = useMemo(() => code, [picked]);
  const { id = code.main, count } = (pickedAt === code ? picked : undefined) ?? {};
  useEffect(() => {
    const main = code.main === undefined ? undefined : lines.placeOf(code.main);
    editor?.onSelect?.(
      main,
      code.ran.map((line) => lines.placeOf(line)),
    );
  }, [code]);
  const open = (line: number): void => {
    setPicked({ id: line });
    editor?.onOpen?.(lines.placeOf(line));
  };
  useEffect(() => void (marked && open(marked)), [marked]);
  const listing = useRef<HTMLDetailsElement>(null);
  useEffect(() => {
    if (change === undefined) return;
    open(change[2]);
    // On a narrow screen, the code is far from the value that was clicked.
    if (isOpen) listing.current?.scrollIntoView({ block: 'nearest' });
  }, [change]);
  const link = (line: number): VNode => (
    <button type="button" class="link" onClick={() => open(line)}>
      <code>{visibleText(lines.nameOf(line))}</code>
    </button>
  );
  const [first] = code.ran;
  return (
    <aside class={isOpen ? 'source' : 'source folded'} aria-label={say('Your code')}>
      <ul class="actions">
        {code.main === undefined && (
          <li class="soft">{say('No lines of your code were recorded for this step.')}</li>
        )}
        {first !== undefined && isBeginning(run, step, first) && (
          <li>
            {say('begins')} {link(first)}
          </li>
        )}
        {code.actions.map(({ kind, stack }) => (
          <li>
            {code.devices?.get(stack[0]) || labelOf(kind)}{' '}
            {(isOpen ? stack : stack.slice(0, 1)).map((line, i) => [i > 0 && ' ← ', link(line)])}
          </li>
        ))}
      </ul>
      <details ref={listing} open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>{say('Your code')}</summary>
        {isOpen && (
          <Listing
            run={run}
            code={code}
            shown={id}
            onShow={(line) => setPicked({ id: line })}
            onLine={(line) => setPicked({ id: line, count: onLine(line) })}
          />
        )}
        <p class="soft" role="status">
          {count === undefined
            ? say('The marked lines ran. Click a number to go to the next step that ran that line.')
            : say('Steps on this page that ran {1}: {2}', visibleText(lines.nameOf(id ?? 0)), count)}
        </p>
      </details>
    </aside>
  );
}

interface ListingProps {
  readonly run: Run;
  readonly code: StepCode;
  /** The line to scroll to. Without one, the listing stays where it is. */
  readonly shown: number | undefined;
  readonly onShow: (id: number) => void;
  readonly onLine: (id: number) => void;
}

/** A wrapped line continues below its own start, but no further right than this column. */
const MAX_INDENT = 14;

function Listing({ run, code, shown, onShow, onLine }: ListingProps): VNode {
  const { lines } = run;
  const box = useRef<HTMLDivElement>(null);
  const last = useRef(lastLineOnPath(run));
  const { file, line } = lines.placeOf((last.current = shown ?? last.current));
  const texts = useMemo(
    () =>
      lines.files
        .find(({ path }) => path === file)
        ?.lines.map((text) => visibleText(text.replaceAll('\t', '    '))),
    [lines, file],
  );
  useLayoutEffect(() => {
    if (shown !== undefined || box.current?.scrollTop === 0) reveal(box.current, line);
  }, [shown, code]);
  const marked = new Set([
    ...code.ran,
    ...code.actions.flatMap(({ kind, stack }) => (kind === 'fired' ? [] : stack)),
  ]);
  const firstIn = (path: string): number | undefined =>
    marked.values().find((id) => lines.placeOf(id).file === path);
  const tags = tagsOf(code);
  const firstId = lines.idOf({ file, line: 1 });
  return (
    <>
      <div class="tools">
        {lines.files.map(({ path }) => (
          <button
            type="button"
            class={firstIn(path) === undefined ? undefined : 'ran'}
            aria-pressed={path === file}
            onClick={() => onShow(firstIn(path) ?? lines.idOf({ file: path, line: 1 }))}
          >
            {visibleText(path)}
          </button>
        ))}
      </div>
      <div class="listing" ref={box} tabIndex={0}>
        {texts?.map((text, i) => (
          <div
            class={marked.has(firstId + i) ? 'ran' : undefined}
            aria-current={firstId + i === shown || undefined}
          >
            <button
              type="button"
              tabIndex={marked.has(firstId + i) ? 0 : -1}
              onClick={() => onLine(firstId + i)}
            >
              {i + 1}
            </button>
            <code style={{ '--indent': `${Math.min(text.search(/\S|$/) + 2, MAX_INDENT)}ch` }}>{text}</code>
            {tags.has(firstId + i) && (
              <span class="tag">{[...(tags.get(firstId + i) ?? [])].join(', ')}</span>
            )}
          </div>
        ))}
      </div>
    </>
  );
}

/** If the page opens at a step without lines, the listing starts here. */
function lastLineOnPath({ view, lines }: Run): number {
  return view.why.flatMap(({ sequence }) => lines.lineOf(sequence) ?? []).at(-1) ?? 1;
}

/** Scrolls only the listing; `scrollIntoView` would move the page too. The lines before this one get more room. */
function reveal(box: HTMLElement | null, line: number): void {
  const row = box?.children[line - 1];
  if (box === null || !(row instanceof HTMLElement)) return;
  const top = row.offsetTop - box.scrollTop;
  if (top < 0 || top + row.offsetHeight > box.clientHeight)
    box.scrollTop = row.offsetTop - 0.6 * box.clientHeight;
}

function tagsOf({ actions, partly, devices }: StepCode): Map<number, Set<string>> {
  const tags = new Map(partly.map((id) => [id, new Set([say('branch skipped')])]));
  for (const {
    kind,
    stack: [id = 0],
  } of actions)
    tags.getOrInsert(id, new Set()).add(devices?.get(id) || labelOf(kind));
  return tags;
}

function labelOf(kind: Action['kind']): string {
  return {
    reply: say('returns the reply'),
    report: say('reports to the test'),
    write: say('writes to disk'),
    send: say('sends a request'),
    fired: say('had set this timer'),
    timer: say('sets a timer'),
    log: say('logs'),
  }[kind];
}

/** A boot begins with the imports. In Go, we know only the lines at which goroutines woke or stopped. */
function isBeginning({ steps, lines }: Run, step: number, line: number): boolean {
  return steps[step]?.opener.kind !== 'boot' && !lines.placeOf(line).file.endsWith('.go');
}
