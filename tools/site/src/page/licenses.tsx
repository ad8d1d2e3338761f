import type { Notice } from '@lockstep/runner';
import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { loadJson } from './assets.ts';
import { useLoaded } from './context.ts';
import { Waiting } from './run-pane.tsx';

/** Lists the licenses of Lockstep and of the libraries that this site contains. */
export function Licenses(): VNode {
  const { value: notices, error } = useLoaded(() => loadJson<Notice[]>('licenses.json'), []);
  return (
    <main class="home licenses">
      <h1>{say('Licenses')}</h1>
      <p>{say('This site contains the following software.')}</p>
      {notices === undefined && <Waiting error={error} />}
      {notices?.map(({ library, text }) => (
        <details lang="en">
          <summary>{library}</summary>
          <pre>{text}</pre>
        </details>
      ))}
    </main>
  );
}
