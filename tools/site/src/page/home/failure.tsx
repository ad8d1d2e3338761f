import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Tours } from '../../playground/challenges.ts';
import { narrate } from '../../playground/narration.ts';
import type { Recording } from '../../playground/recording.ts';
import { loadJson } from '../assets.ts';
import { useLoaded, useSite } from '../context.ts';
import { Cluster } from '../playground/cluster.tsx';
import { Scrubber } from '../playground/controls.tsx';
import { isMotionReduced, usePlayback } from '../playground/playback.ts';
import { Waiting } from '../run-pane.tsx';

/** The name of both the demo and the challenge. */
const NAME = 'two-leaders';

/** A famous failure in motion. It's a recording, so the front page needs neither the simulator nor a Raft. */
export function FamousFailure(): VNode {
  const { value, error } = useLoaded(() => loadJson<Tours>('tours.json'), []);
  const hasDemo = useSite().demos.some(({ name }) => name === NAME);
  return (
    <section class="famous">
      <header>
        <p class="kicker">{say('A famous failure')}</p>
        <h2>{say('One forgotten vote, two leaders')}</h2>
      </header>
      {value ? (
        <Replay recording={value[NAME]} />
      ) : (
        <div class="scene">
          <Waiting error={error} />
        </div>
      )}
      <footer>
        {hasDemo && <a href={`#/failure/${NAME}`}>{say('See how a test explains it')} →</a>}
        <a href={`#/playground/${NAME}`}>{say('Open it in the playground')} →</a>
      </footer>
    </section>
  );
}

function Replay({ recording }: { readonly recording: Recording }): VNode {
  const { endMs } = recording;
  const playback = usePlayback(endMs, { slowdown: 30, nowMs: isMotionReduced() ? endMs : 0 });
  const lines = useMemo(() => {
    const crashes = recording.moves.filter(({ kind }) => kind === 'crash');
    return narrate({ ...recording, moves: crashes });
  }, []);
  const current = lines.findLast(({ atMs }) => atMs <= playback.nowMs) ?? lines[0];
  return (
    <div class="scene">
      <Cluster recording={recording} nowMs={playback.nowMs} />
      <ol>
        {lines.map((line) => (
          <li
            class={`tone-${line.atMs < endMs ? line.tone : 'bad'} ${line.atMs > playback.nowMs ? 'ahead' : ''}`}
            aria-current={line === current}
          >
            {line.text}
          </li>
        ))}
      </ol>
      <p class={playback.nowMs < endMs ? 'rule' : 'rule broken'}>
        {playback.nowMs < endMs
          ? say('The rule: each election, or term, has at most one leader.')
          : `✗ ${say('The test fails: two servers have won the same election.')}`}
      </p>
      <div class="transport">
        <Scrubber playback={playback} recording={recording} lines={[]} />
      </div>
    </div>
  );
}
