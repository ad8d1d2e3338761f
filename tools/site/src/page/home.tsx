import type { VNode } from 'preact';
import { useSite } from './context.ts';
import { Playground } from './playground.tsx';
import { say } from '@lockstep/viewer/page/words';
import { VERSIONS } from './work.ts';

/** The home page, with the playground, the labs and the demos. */
export function Home(): VNode {
  const { labs, demos, show } = useSite();
  const first = labs.find(({ id }) => id === 'raft') ?? labs[0];
  return (
    <main class="home">
      <h1>{say('Write a distributed system in this tab')}</h1>
      <p class="lead">
        {say(
          'The tests run in a simulated world where messages get lost and servers crash. ' +
            "When a test fails, you see why. There's nothing to install.",
        )}
      </p>
      {first !== undefined && (
        <p>
          <a class="primary" href={`#/lab/${first.id}/start`}>
            {say('Start with {1}', first.title)}
          </a>
        </p>
      )}
      <h2>{say('Three Raft servers elect a leader')}</h2>
      <p class="soft">
        {say(
          'Crash the leader, cut a link or write a value, and let time pass. ' +
            'A filled log entry is committed. Its small number is its term.',
        )}
      </p>
      <Playground />
      <h2>{say('Labs')}</h2>
      <ul class="cards">
        {labs.map(({ id, title }) => {
          const passed = [...new Set(VERSIONS.list(id).flatMap((version) => version.passed))].sort();
          return (
            <li>
              <a href={`#/lab/${id}`}>{title}</a>{' '}
              {passed.length > 0 && <span class="good">✓ {passed.join(', ')}</span>}
            </li>
          );
        })}
      </ul>
      {demos.length > 0 && <h2>{say('Famous failures')}</h2>}
      <ul class="cards">
        {demos.map((demo) => (
          <li>
            <button type="button" class="link" onClick={() => show(demo)}>
              {demo.title}
            </button>
          </li>
        ))}
      </ul>
    </main>
  );
}
