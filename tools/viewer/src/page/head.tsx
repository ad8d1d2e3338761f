import { visibleLines, visibleText } from '@lockstep/simulator/trace';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { FailureView } from '../run-view.ts';
import type { Run } from './run.ts';
import { say } from './words.ts';

/** Shows the test, the code that ran and the property that was violated. */
export function Head({ run: { view } }: { readonly run: Run }): VNode {
  const { test, seed, implementation, failure, notes, links = [] } = view;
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
        {notes.map((note) => ` · ${note}`)}
      </p>
      {failure === undefined ? (
        <h1 class="verdict good">{say('This run passes.')}</h1>
      ) : (
        <Verdict failure={failure} />
      )}
    </header>
  );
}

/** Paragraphs beyond this many characters are folded, so that a laptop shows the picture too. */
const UNFOLDED = 700;

function Verdict({ failure }: { readonly failure: FailureView }): VNode {
  const { mistake, earlier = [], hints, waits = 0, stack } = failure;
  const { headline, node, atMs } = mistake ?? failure;
  const violation =
    mistake === undefined
      ? failure.message
      : say('Then the test failed ({1}): {2}', failure.headline, failure.message);
  const texts = [
    ...earlier.map(({ message }, i) => (i === mistake?.index ? mistake.message : message)),
    violation,
    ...hints.map(({ message }) => message),
  ];
  const heading = waits === 0 ? NaN : texts.length - hints.length;
  const fitting = texts.filter((_, i) => i === 0 || texts.slice(0, i + 1).join('').length <= UNFOLDED).length;
  // A heading stays with its first row.
  const shown = fitting === heading + 1 ? heading : fitting;
  const classOf = (i: number): string | undefined =>
    i === heading ? 'waits' : i > heading && i <= heading + waits ? 'wait' : undefined;
  const paragraphs = texts.map((text, i) => <p class={classOf(i)}>{visibleText(text)}</p>);
  const place = [node, atMs === undefined ? undefined : `${atMs.toFixed(1)} ms`].filter(Boolean);
  return (
    <div class="verdict">
      <h1>
        {visibleText(headline)} <span class="soft">{visibleText(place.join(' · '))}</span>
      </h1>
      {paragraphs.slice(0, shown)}
      {shown < texts.length && (
        <details>
          <summary>{say('More about this failure')}</summary>
          {paragraphs.slice(shown)}
        </details>
      )}
      {stack !== undefined && <pre>{visibleLines(stack)}</pre>}
    </div>
  );
}

/** Describes the test, and lists the commands and keys. */
export function About({ run: { view } }: { readonly run: Run }): VNode {
  return (
    <details class="about-run">
      <summary>{say('Test description, commands and keys')}</summary>
      <p>{view.test.about}</p>
      {view.commands.map(({ name, command }) => (
        <Command name={name} command={command} />
      ))}
      <Keys />
    </details>
  );
}

function Command({ name, command }: { readonly name: string; readonly command: string }): VNode {
  const [isCopied, setCopied] = useState(false);
  const copy = (): void => void navigator.clipboard.writeText(command).then(() => setCopied(true));
  return (
    <p>
      {name}: <code>{command}</code>{' '}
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
