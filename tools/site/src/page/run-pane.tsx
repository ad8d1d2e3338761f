import type { SourceLines } from '@lockstep/simulator/trace';
import type { RunView } from '@lockstep/viewer/run-view';
import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { messageOf, remote, serve } from '../channel.ts';
import type { RequestedRun, Outcome } from '../formats.ts';
import type { SharedRun } from '../shared-run.ts';
import { download, loadFormats, loadText } from './assets.ts';
import { loadTranslator, useLoaded, useSite } from './context.ts';
import { Runner, stackOf, type CodeUnderTest } from './runner.ts';
import { startSandbox } from './sandbox.ts';
import type { ViewerEvents, ViewerFrame, ViewerHost } from './viewer.ts';
import { say } from '@lockstep/viewer/page/words';

/** The runs to choose from. The pane shows the first that fails, or the first one if all pass. */
export interface RunCandidates {
  readonly subject: CodeUnderTest;
  readonly runs: readonly RequestedRun[];
  /** The name of the code, if it isn't a reference. */
  readonly name?: string;
  /** The run's trace hash on the machine of the person who shared it. */
  readonly traceHash?: string | undefined;
}

/** The editor next to a run. */
export interface EditorLink extends ViewerEvents {
  /** Called for each recording that has the student's lines. */
  readonly onLines: (lines: SourceLines, selectLine: ViewerFrame['selectLine']) => void;
}

/** A run as it is on the screen, with all "what if" changes. */
type Current = RequestedRun & { readonly traceHash: string };

/** Records a run and shows its page, with controls for "what if" changes and for sharing. */
export function RunPane({
  wanted,
  editor,
}: {
  readonly wanted: RunCandidates;
  readonly editor?: EditorLink;
}): VNode {
  const { labs } = useSite();
  const [current, setCurrent] = useState<Current>();
  const closing = useRef(new AbortController());
  useEffect(() => () => closing.current.abort(), []);
  const { value, error } = useLoaded(async () => {
    const runner = new Runner(wanted.subject.lab, await stackOf(wanted.subject, labs, wanted.name ?? ''));
    closing.current.signal.throwIfAborted();
    closing.current.signal.addEventListener('abort', () => runner.close());
    const asked = await firstFailing(runner, wanted.runs);
    const record = async (changes: RequestedRun['overrides']): Promise<Outcome & { view: RunView }> => {
      const changed = { ...asked, overrides: changes ?? { ...asked.overrides } };
      const { view, ...outcome } = await runner.recordWithLines(changed);
      if (view === undefined) throw new Error(say('The run left no recording.'));
      if (outcome.isFatal !== true || changes === undefined)
        setCurrent({ ...changed, traceHash: String(outcome.traceHash) });
      return { ...outcome, view: { ...view, overrides: changed.overrides } };
    };
    // WebKit allows copying only during the click itself, so "Copy a link" must not have to wait for its module.
    const [{ view, traceHash }, formats] = await Promise.all([record(undefined), loadFormats()]);
    const isChanged = (wanted.traceHash ?? traceHash) !== traceHash;
    return {
      view,
      formats,
      isChanged,
      rerun: async (changes: RequestedRun['overrides']) => (await record(changes)).view,
    };
  }, []);
  if (value === undefined) return <Waiting error={error} />;
  return (
    <div class="run-pane">
      {current !== undefined && <Share subject={wanted.subject} current={current} formats={value.formats} />}
      {value.isChanged && (
        <p class="notice">
          {say(
            'This run differs from the one that was shared. The site may have another version of the tests.',
          )}
        </p>
      )}
      <Viewer view={value.view} rerun={value.rerun} editor={editor} />
    </div>
  );
}

async function firstFailing(runner: Runner, runs: readonly RequestedRun[]): Promise<RequestedRun> {
  const [first] = runs;
  if (first === undefined) throw new Error('no run is asked for');
  if (runs.length === 1) return first;
  for (const asked of runs) if ((await runner.run(asked, false)).verdict.status === 'fail') return asked;
  return first;
}

/** A placeholder for content that is still loading. If loading fails, it shows the error. */
export function Waiting({ error }: { readonly error?: string | undefined }): VNode {
  return (
    <p class={error === undefined ? 'soft padded' : 'notice'} role="status">
      {error ?? say('Loading…')}
    </p>
  );
}

/** The page of a run, in a frame of its own. */
export function Viewer({
  view,
  rerun,
  editor,
}: {
  readonly view: RunView;
  readonly rerun?: ViewerHost['rerun'];
  readonly editor?: EditorLink | undefined;
}): VNode {
  const { language } = useSite();
  const place = useRef<HTMLDivElement>(null);
  const link = useRef(editor);
  link.current = editor;
  const { value, error } = useLoaded(
    () => Promise.all([loadText('viewer.js'), loadTranslator(language)]),
    [],
  );
  useEffect(() => {
    if (value === undefined || place.current === null) return undefined;
    const [program, translator] = value;
    const { ports, close } = startSandbox(program, {
      parent: place.current,
      title: say('Timeline of the run'),
    });
    const frame = remote<ViewerFrame>(ports[0]);
    const prepare = (next: RunView): RunView => {
      if (next.lines !== undefined) link.current?.onLines(next.lines, (line) => void frame.selectLine(line));
      return translator.view(next);
    };
    serve<ViewerHost>(ports[1], {
      rerun: async (changes) => prepare((await rerun?.(changes)) ?? view),
      onSelect: (line, ran) => link.current?.onSelect(line, ran),
      onOpen: (line) => link.current?.onOpen(line),
      onShortcut: (key) => link.current?.onShortcut(key),
    });
    void frame.show(prepare(view), rerun !== undefined, editor !== undefined);
    return close;
  }, [value, view]);
  return error === undefined ? <div class="viewer" ref={place} /> : <Waiting error={error} />;
}

interface ShareProps {
  readonly subject: CodeUnderTest;
  readonly current: Current;
  readonly formats: Awaited<ReturnType<typeof loadFormats>>;
}

function Share({ subject, current, formats }: ShareProps): VNode {
  const [link, setLink] = useState('');
  const [status, setStatus] = useState('');
  useEffect(() => (setLink(''), setStatus('')), [current]);
  const share = async (asFile: boolean): Promise<void> => {
    const { linkTo, SHARED_RUN_VERSION: version } = formats;
    const { lab, files, bug, layers } = subject;
    const { test, seed, overrides, plan, traceHash } = current;
    const run: SharedRun = { version, lab, files, bug, layers, test, seed, overrides, plan, traceHash };
    if (asFile)
      return download(`${run.test}-${run.seed}.run.json`.replace(/[^\w.-]+/g, '-'), JSON.stringify(run));
    const made = linkTo(location.href, run);
    setLink(made);
    // Without HTTPS there is no clipboard, but the user can still copy the link from the field.
    await navigator.clipboard?.writeText(made).then(
      () => setStatus(say('Copied.')),
      () => undefined,
    );
  };
  const onClick = (asFile: boolean) => (): void =>
    void share(asFile).catch((error: unknown) => setStatus(messageOf(error)));
  return (
    <div class="bar" title={current.traceHash && say('Trace hash: {1}', current.traceHash)}>
      <button type="button" onClick={onClick(false)}>
        {say('Copy a link to this run')}
      </button>
      <button type="button" onClick={onClick(true)}>
        {say('Download this run')}
      </button>
      {link !== '' && (
        <input
          readOnly
          value={link}
          aria-label={say('Link to this run')}
          onFocus={({ currentTarget }) => currentTarget.select()}
        />
      )}
      <span class="soft" role="status">
        {status} {subject.files !== undefined && say('A shared run contains the code.')}
      </span>
    </div>
  );
}
