import { formatMs, visibleText } from '@lockstep/simulator/text';
import { printsIn } from '@lockstep/simulator/trace';
import type { VNode } from 'preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import type { FailureView } from '../run-view.ts';
import { PrintedLines } from './prints.tsx';
import type { RowSelection } from './profile.tsx';
import { Report } from './report.tsx';
import type { Run } from './run.ts';
import { changesIn } from './what-if-changes.ts';
import { say } from './words.ts';

/** Shows the test, the code that ran and the property that was violated. */
export function Head({
  run: { view },
  selection,
}: {
  readonly run: Run;
  readonly selection?: RowSelection;
}): VNode {
  const { test, seed, implementation, failure, notes, links = [] } = view;
  const printed = useMemo(() => printsIn(view.trace, view.layers), [view]);
  const changes = useMemo(() => changesIn(view), [view]);
  return (
    <header>
      {links.length > 0 && (
        <nav>
          {links.map(({ text, href }) => (
            <a href={href}>{text}</a>
          ))}
        </nav>
      )}
      <p class="origin">
        <code>{test.id}</code> · {say('seed {1}', visibleText(seed))} · {visibleText(implementation)}
        {notes.map((note) => ` · ${say(note)}`)}
      </p>
      {changes.length > 0 && (
        <p class="origin what-if-changes">
          <b>{say('What if')}</b>
          {changes.map(({ text }) => ` · ${visibleText(text)}`)}
        </p>
      )}
      {failure === undefined ? (
        <h1 class="verdict good">{say('This run passes.')}</h1>
      ) : (
        <Verdict failure={failure} selection={selection} />
      )}
      {failure?.prints && (
        <PrintedLines
          prints={failure.prints}
          known={printed}
          elsewhere={say('To see all, replay the run with --logs.')}
        />
      )}
    </header>
  );
}

function Verdict({
  failure,
  selection,
}: {
  readonly failure: FailureView;
  readonly selection: RowSelection | undefined;
}): VNode {
  const { node, atMs } = failure;
  const place = [node, atMs === undefined ? undefined : formatMs(atMs)].filter(Boolean);
  return (
    <div class="verdict">
      <h1>
        {failure.report.name} <span class="soft">{visibleText(place.join(' · '))}</span>
      </h1>
      <Report report={failure.report} selection={selection} />
    </div>
  );
}

/** Describes the test, and lists the commands and keys. Without a timeline, the commands are the way to get one. */
export function About({ run: { view, steps } }: { readonly run: Run }): VNode {
  return (
    <details class="about-run" open={steps.length === 0 || undefined}>
      <summary>{say('Test description, commands and keys')}</summary>
      <p>{view.test.about}</p>
      {view.traceHash && <p class="soft">{say('Trace hash: {1}', view.traceHash)}</p>}
      {view.commands.map(({ name, command }) => (
        <Command key={command} name={name} command={command} />
      ))}
      {steps.length > 0 && <Keys />}
    </details>
  );
}

function Command({ name, command }: { readonly name: string; readonly command: string }): VNode {
  const [isCopied, setCopied] = useState(false);
  const code = useRef<HTMLElement>(null);
  // The site's sandboxed frame has no access to the clipboard's API, but may copy a selection.
  const copy = (): void => {
    if (code.current !== null) getSelection()?.selectAllChildren(code.current);
    setCopied(document.execCommand('copy'));
  };
  return (
    <p>
      {say(name)}: <code ref={code}>{command}</code>{' '}
      <button type="button" onClick={copy}>
        {say(isCopied ? 'Copied' : 'Copy')}
      </button>
    </p>
  );
}

const KEYS: readonly (readonly [key: string, what: string])[] = [
  ['← →', 'previous or next step; with Shift, on the same node'],
  ['p n', 'previous or next step on the path to the failure'],
  ['c', 'go to the cause of this step'],
  ['+ − 0', 'zoom in, zoom out, show the whole run'],
  ['Home End', 'go to the start or the end'],
];

function Keys(): VNode {
  return (
    <dl class="keys">
      {KEYS.map(([key, what]) => (
        <>
          <dt>
            <kbd>{key}</kbd>
          </dt>
          <dd>{say(what)}</dd>
        </>
      ))}
    </dl>
  );
}
