import { visibleLines, visibleText } from '@lockstep/simulator/trace';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { Run } from './run.ts';
import { say } from './words.ts';

/** Shows the test, the code that ran and the property that was violated. */
export function Head({ run: { view } }: { readonly run: Run }): VNode {
  const { test, seed, implementation, failure, commands, notes, links = [] } = view;
  return (
    <header>
      {links.length > 0 && (
        <nav>
          {links.map(({ text, href }) => (
            <a href={href}>{text}</a>
          ))}
        </nav>
      )}
      <h1>
        <code>{test.id}</code>{' '}
        <span class="soft">
          {say('seed {1}', visibleText(seed))}, {visibleText(implementation)}
        </span>
      </h1>
      {failure === undefined ? (
        <p class="verdict good">{say('This run passes.')}</p>
      ) : (
        <div class="verdict">
          {failure.earlier?.map(({ message }) => (
            <p>{visibleText(message)}</p>
          ))}
          <strong>{failure.headline}</strong>
          {failure.node !== undefined && say(' on {1}', visibleText(failure.node))}
          {failure.atMs === undefined ? ': ' : say(' at {1} ms: ', failure.atMs.toFixed(1))}
          {visibleText(failure.message)}
          {failure.hints.map(({ message }) => (
            <p>{visibleText(message)}</p>
          ))}
          {failure.stack !== undefined && <pre>{visibleLines(failure.stack)}</pre>}
        </div>
      )}
      {notes.map((note) => (
        <p class="soft">{note}</p>
      ))}
      <details>
        <summary>{say('Test description, commands and keys')}</summary>
        <p>{test.about}</p>
        {commands.map(({ name, command }) => (
          <Command name={name} command={command} />
        ))}
        <Keys />
      </details>
    </header>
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
