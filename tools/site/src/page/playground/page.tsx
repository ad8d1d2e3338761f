import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { referenceAsset, type Files } from '../../formats.ts';
import {
  CHALLENGE_IDS,
  FORGETFUL_BUG,
  OPENING,
  type ChallengeId,
  type Tours,
} from '../../playground/challenges.ts';
import { LATENCY_MS } from '../../playground/recording.ts';
import { hasAsset, loadJson } from '../assets.ts';
import { useLoaded, useSite } from '../context.ts';
import { Waiting } from '../run-pane.tsx';
import { VERSIONS } from '../work.ts';
import type { Setup } from './game.ts';
import { Live, Recorded } from './players.tsx';
import { isSolved, saveSolved, tasks } from './tasks.ts';

/** Whose Raft is shown. */
type Source = 'ours' | 'own' | 'recording';

interface Place {
  /** Absent in free play. */
  readonly challenge: ChallengeId | undefined;
  readonly source: Source;
}

function hrefOf({ challenge, source }: Place): string {
  return `#/playground/${challenge ?? 'free'}/${source}`;
}

/** The playground, at `#/playground/CHALLENGE/SOURCE`. A site without our Raft starts with the recordings. */
export function PlaygroundPage({ path }: { readonly path: readonly (string | undefined)[] }): VNode {
  const hasLab = useSite().labs.some(({ id }) => id === 'raft');
  const sources: Source[] = hasLab ? ['own', 'recording'] : ['recording'];
  const hasOurs = hasAsset(referenceAsset('raft'));
  if (hasOurs) sources.unshift('ours');
  const source = sources.find((one) => one === path[1]) ?? (hasOurs ? 'ours' : 'recording');
  const challenge =
    CHALLENGE_IDS.find((id) => id === path[0]) ?? (source === 'recording' ? CHALLENGE_IDS[0] : undefined);
  const place = { challenge, source };
  const [, setLastSolved] = useState<ChallengeId>();
  const names = { ours: say('Our Raft'), own: say('Your Raft'), recording: say('Watch a solution') };
  const { title, goal, hint } = challenge ? tasks()[challenge] : freePlay();
  return (
    <main class="playground">
      <Challenges {...place} />
      <header class="brief" key={challenge}>
        <h1>{title}</h1>
        <nav class="switch" aria-label={say('Code to run')}>
          {sources
            .filter((one) => challenge !== undefined || one !== 'recording')
            .map((one) => (
              <a href={hrefOf({ challenge, source: one })} aria-current={one === source}>
                {names[one]}
              </a>
            ))}
        </nav>
        <p>{goal}</p>
        {hint && (
          <details>
            <summary>{say('Hint')}</summary>
            {hint}
          </details>
        )}
        {source === 'own' && (
          <p class="soft">
            {say('Writes need part B. Until part C, a server forgets everything when it crashes.')}{' '}
            <a href="#/lab/raft">{say('Edit your code')}</a>
          </p>
        )}
      </header>
      <Player key={hrefOf(place)} {...place} onSolved={(id) => (saveSolved(id), setLastSolved(id))} />
      <Glossary />
    </main>
  );
}

function freePlay(): { title: string; goal: string; hint?: string } {
  return {
    title: say('Free play'),
    goal: say(
      'Five Raft servers keep copies of one log. ' +
        'Write to the leader, crash servers and cut links. Then rewind and try something else.',
    ),
  };
}

function Player({
  challenge,
  source,
  onSolved,
}: Place & { readonly onSolved: (id: ChallengeId) => void }): VNode {
  if (source === 'recording' && challenge) return <Tour challenge={challenge} />;
  const files = source === 'own' ? VERSIONS.list('raft')[0]?.files : undefined;
  const toLab = (
    <a class="primary" href="#/lab/raft">
      {say('Go to the Raft lab')}
    </a>
  );
  if (source === 'own' && files === undefined)
    return (
      <div class="board">
        <div class="vacant">
          <p>{say('Your own Raft runs here as soon as it can elect a leader. You write that in part A.')}</p>
          {toLab}
        </div>
      </div>
    );
  const next = challenge && CHALLENGE_IDS[CHALLENGE_IDS.indexOf(challenge) + 1];
  const onward = next ? (
    <a class="primary" href={hrefOf({ challenge: next, source })}>
      {say('Next: {1}', tasks()[next].title)}
    </a>
  ) : (
    toLab
  );
  return <Live setup={setupOf(challenge, files)} challenge={challenge} onward={onward} onSolved={onSolved} />;
}

function setupOf(challenge: Place['challenge'], files: Files | undefined): Setup {
  const subject = { lab: 'raft', files };
  if (challenge !== 'two-leaders')
    return { subject, servers: challenge ? 3 : 5, moves: OPENING, isPlaying: true };
  // We can patch only our own Raft. Any other forgets its vote by losing its whole disk.
  const bug =
    files === undefined && hasAsset(referenceAsset('raft', FORGETFUL_BUG)) ? FORGETFUL_BUG : undefined;
  return {
    subject: { ...subject, bug },
    servers: 3,
    moves: [],
    losesDisks: bug === undefined,
    isPlaying: false,
  };
}

function Tour({ challenge }: { readonly challenge: ChallengeId }): VNode {
  const { value, error } = useLoaded(() => loadJson<Tours>('tours.json'), []);
  return value ? (
    <Recorded challenge={challenge} recording={value[challenge]} />
  ) : (
    <div class="board">
      <Waiting error={error} />
    </div>
  );
}

function Challenges({ challenge, source: current }: Place): VNode {
  // Watching one solution shouldn't give away the next.
  const source = current === 'recording' && hasAsset(referenceAsset('raft')) ? 'ours' : current;
  const list = useRef<HTMLElement>(null);
  useEffect(() => {
    list.current
      ?.querySelector('[aria-current=true]')
      ?.scrollIntoView({ block: 'nearest', inline: 'center' });
  }, [challenge]);
  return (
    <nav class="challenges" aria-label={say('Challenges')} ref={list}>
      {source !== 'recording' && (
        <a href={hrefOf({ challenge: undefined, source })} aria-current={challenge === undefined}>
          <span class="badge" aria-hidden="true">
            ∞
          </span>
          {say('Free play')}
        </a>
      )}
      <h2>
        {say('Challenges')}{' '}
        <span>
          {CHALLENGE_IDS.filter(isSolved).length} / {CHALLENGE_IDS.length}
        </span>
      </h2>
      {CHALLENGE_IDS.map((id) => (
        <a href={hrefOf({ challenge: id, source })} aria-current={id === challenge}>
          <ChallengeName id={id} />
        </a>
      ))}
    </nav>
  );
}

/** A challenge's title, after its number or a tick. */
export function ChallengeName({ id }: { readonly id: ChallengeId }): VNode {
  return (
    <>
      {isSolved(id) ? (
        <span class="badge ticked" role="img" aria-label={say('Solved')}>
          ✓
        </span>
      ) : (
        <span class="badge">{CHALLENGE_IDS.indexOf(id) + 1}</span>
      )}
      {tasks()[id].title}
    </>
  );
}

function Glossary(): VNode {
  return (
    <aside class="glossary">
      <h2>{say('New to Raft?')}</h2>
      <p>{say('A term is a numbered period that starts with an election. It has at most one leader.')}</p>
      <p>
        {say(
          "The leader copies each write into every server's log. Once a majority has it, the leader commits it: " +
            'the entry is final, and turns green. Its small number is its term.',
        )}
      </p>
      <p>{say('Each message takes {1} ms. The space bar pauses.', LATENCY_MS)}</p>
    </aside>
  );
}
