import { FilmIndex } from '@lockstep/viewer/page/system';
import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { FAMOUS_FAILURE } from '../../formats.ts';
import { playgroundAsset, type Guide } from '../../playground/guide.ts';
import { linesOf } from '../../playground/lines.ts';
import type { PlaygroundRun } from '../../playground/take.ts';
import { loadJson } from '../assets.ts';
import { useLoaded, useSite } from '../context.ts';
import { Scrubber } from '../playground/controls.tsx';
import { isMotionReduced, usePlayback } from '../playground/playback.ts';
import { Stage } from '../playground/stage.tsx';
import { Waiting } from '../run-pane.tsx';

/** A famous failure in motion. It's a recording, so the front page needs neither the simulator nor a Raft. */
export function FamousFailure(): VNode {
  const { value, error } = useLoaded(
    () =>
      Promise.all([
        loadJson<Guide>(playgroundAsset('raft')),
        loadJson<PlaygroundRun>(playgroundAsset('raft', FAMOUS_FAILURE)),
      ]),
    [],
  );
  const hasDemo = useSite().demos.some(({ name }) => name === FAMOUS_FAILURE);
  return (
    <section class="famous">
      <header>
        <p class="kicker">{say('A famous failure')}</p>
        <h2>{say('One forgotten vote, two leaders')}</h2>
      </header>
      {value ? (
        <Replay guide={value[0]} take={value[1]} />
      ) : (
        <div class="scene">
          <Waiting error={error} />
        </div>
      )}
      <footer>
        {hasDemo && <a href={`#/failure/${FAMOUS_FAILURE}`}>{say('See how a test explains it')} →</a>}
        <a href={`#/playground/${FAMOUS_FAILURE}`}>{say('Open it in the playground')} →</a>
      </footer>
    </section>
  );
}

function Replay({ guide, take }: { readonly guide: Guide; readonly take: PlaygroundRun }): VNode {
  const { endMs } = take;
  const playback = usePlayback(endMs, { slowdown: 30, nowMs: isMotionReduced() ? endMs : 0 });
  const lines = useMemo(
    () => linesOf({ ...take, moves: take.moves.filter(({ call }) => call[0] === 'crash') }),
    [],
  );
  const frame = useMemo(() => new FilmIndex(take.film), []).at(playback.nowMs * 1000);
  const current = lines.findLast(({ atMs }) => atMs <= playback.nowMs) ?? lines[0];
  return (
    <div class="scene">
      <Stage guide={guide} take={take} frame={frame} nowMs={playback.nowMs} />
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
        <Scrubber playback={playback} endMs={endMs} lines={[]} />
      </div>
    </div>
  );
}
