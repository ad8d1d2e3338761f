import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Files } from '@lockstep/handouts/files';
import { referenceAsset, type LabContent, type LabSummary } from '../../formats.ts';
import { playgroundAsset, type Challenge, type Guide } from '../../playground/guide.ts';
import { scriptOf, type PlaygroundRun } from '../../playground/take.ts';
import { hasAsset, loadJson } from '../assets.ts';
import { useLoaded, useSite } from '../context.ts';
import { hasLesson } from '../lesson/link.ts';
import { Waiting } from '../run-pane.tsx';
import { WORKSPACES } from '../work.ts';
import { ChallengeName } from './challenge-name.tsx';
import type { Setup } from './game.ts';
import { LivePlayer, RecordedPlayer } from './players.tsx';
import { isSolved, saveSolved } from './solved.ts';

/** Whose code is shown. */
type Source = 'ours' | 'own' | 'recording';

interface Place {
  readonly lab: string;
  readonly guide: Guide;
  /** Absent in free play. */
  readonly challenge: Challenge | undefined;
  readonly source: Source;
}

function hrefOf({ lab, challenge, source }: Place): string {
  return `#/playground/${lab}/${challenge?.id ?? 'free'}/${source}`;
}

/** The playground, at `#/playground/LAB/CHALLENGE/SOURCE`. Without a lab, it's Raft's, which every site has. */
export function PlaygroundPage({ path }: { readonly path: readonly string[] }): VNode {
  const [lab = 'raft', ...rest] = hasAsset(playgroundAsset(path[0] ?? '')) ? path : [undefined, ...path];
  return <Loaded key={lab} lab={lab} path={rest} />;
}

function Loaded({
  lab,
  path,
}: {
  readonly lab: string;
  readonly path: readonly (string | undefined)[];
}): VNode {
  const { value: guide, error } = useLoaded(() => loadJson<Guide>(playgroundAsset(lab)), []);
  const hasLab = useSite().labs.some(({ id }) => id === lab);
  const [, setLastSolved] = useState<Challenge>();
  if (guide === undefined) return <Waiting error={error} />;
  const recorded = guide.challenges.filter(({ id }) => hasAsset(playgroundAsset(lab, id)));
  const named = guide.challenges.find(({ id }) => id === path[0]);
  const has = {
    ours: hasAsset(referenceAsset(lab)),
    recording: recorded.includes(named ?? (recorded[0] as Challenge)),
    own: hasLab,
  };
  // A site without our code starts with the recordings.
  const source =
    ([path[1], 'ours', 'recording', 'own'] as Source[]).find((one) => has[one] === true) ?? 'own';
  const challenge = named ?? (source === 'recording' ? recorded[0] : undefined);
  const place = { lab, guide, challenge, source };
  const sources = (['ours', 'own', 'recording'] as const).filter(
    (one) => has[one] && (challenge ?? one !== 'recording'),
  );
  return (
    <main class="playground">
      <Challenges {...place} />
      <div class="game">
        <Brief key={challenge} {...place} sources={sources} />
        <Player
          key={hrefOf(place)}
          {...place}
          onSolved={(one) => (saveSolved(lab, one.id), setLastSolved(one))}
        />
      </div>
      <aside class="glossary">
        {guide.glossary.length > 0 && <h2>{say('What you see')}</h2>}
        {guide.glossary.map((text) => (
          <p>{say(text)}</p>
        ))}
        <p>{say('Each message takes {1} ms. The space bar pauses.', guide.latencyMs)}</p>
      </aside>
    </main>
  );
}

function Brief({ sources, ...place }: Place & { readonly sources: readonly Source[] }): VNode {
  const { lab, guide, challenge, source } = place;
  const name = say(guide.name);
  const names = {
    ours: say('Our {1}', name),
    own: say('Your {1}', name),
    recording: say('Watch a solution'),
  };
  const isUnsolvable = challenge?.bug !== undefined && challenge.losesDisks !== true;
  return (
    <header class="brief">
      <h1>{challenge ? say(challenge.title) : say('Free play')}</h1>
      <nav class="switch" aria-label={say('Code to run')}>
        {sources.map((one) => (
          <a href={hrefOf({ ...place, source: one })} aria-current={one === source}>
            {names[one]}
          </a>
        ))}
      </nav>
      <p>
        {say(challenge?.goal ?? guide.about)}{' '}
        {scriptOf(guide, challenge, 0).isPaused === true && say('Time waits until you press play.')}
      </p>
      {challenge && (
        <details>
          <summary>{say('Hint')}</summary>
          {say(challenge.hint)}
        </details>
      )}
      {source === 'own' && (
        <p class="soft">
          {isUnsolvable &&
            say('We add this bug only to our code. If you can solve this here, your code has it too.')}{' '}
          {challenge?.opening?.servers !== 1 && say(guide.needs)}{' '}
          <a href={`#/lab/${lab}`}>{say('Edit your code')}</a>
        </p>
      )}
    </header>
  );
}

function Player({
  onSolved,
  ...place
}: Place & { readonly onSolved: (challenge: Challenge) => void }): VNode {
  const { lab, guide, challenge, source } = place;
  const summary = useSite().labs.find(({ id }) => id === lab);
  const { value: layers, error } = useLoaded(async () => summary && ownLayers(summary), []);
  if (source === 'recording' && challenge) return <Tour lab={lab} guide={guide} challenge={challenge} />;
  const files = source === 'own' ? WORKSPACES.head(lab)?.files : undefined;
  const toLab = (
    <a class="primary" href={`#/lab/${lab}`}>
      {say('Go to the lab')}
    </a>
  );
  if (summary === undefined || (source === 'own' && files === undefined))
    return (
      <div class="board">
        <div class="vacant">
          <p>{say("Your own code runs here as soon as you've written some.")}</p>
          {toLab}
        </div>
      </div>
    );
  if (layers === undefined)
    return (
      <div class="board">
        <Waiting error={error} />
      </div>
    );
  const next = challenge && guide.challenges[guide.challenges.indexOf(challenge) + 1];
  const onward = next ? (
    <a class="primary" href={hrefOf({ ...place, challenge: next })}>
      {say('Next: {1}', say(next.title))}
    </a>
  ) : (
    toLab
  );
  return (
    <LivePlayer
      guide={guide}
      setup={setupOf(place, layers, files)}
      challenge={challenge}
      onward={onward}
      onSolved={onSolved}
    />
  );
}

/** Where the site lacks our lower layer, the student's runs. On the first evening, that's still the starter. */
async function ownLayers({ layers, standIns }: LabSummary): Promise<Record<string, Files>> {
  const own: Record<string, Files> = {};
  for (const id of layers.filter((one) => !hasAsset(referenceAsset(one)))) {
    const lab = standIns?.[id] ?? id;
    own[id] = WORKSPACES.head(lab)?.files ?? (await loadJson<LabContent>(`en/${lab}.json`)).starter;
  }
  return own;
}

function setupOf(place: Place, layers: Record<string, Files>, files: Files | undefined): Setup {
  const { lab, guide, challenge } = place;
  // We can patch only our own code.
  const bug =
    files === undefined && hasAsset(referenceAsset(lab, challenge?.bug ?? '')) ? challenge?.bug : undefined;
  return {
    ...scriptOf(guide, challenge, 0),
    id: hrefOf(place),
    subject: { lab, files, bug, layers },
    losesDisks: challenge?.losesDisks === true && bug === undefined,
  };
}

function Tour({
  lab,
  guide,
  challenge,
}: Pick<Place, 'lab' | 'guide'> & { readonly challenge: Challenge }): VNode {
  const { value, error } = useLoaded(() => loadJson<PlaygroundRun>(playgroundAsset(lab, challenge.id)), []);
  return value ? (
    <RecordedPlayer guide={guide} challenge={challenge} take={value} />
  ) : (
    <div class="board">
      <Waiting error={error} />
    </div>
  );
}

function Challenges(current: Place): VNode {
  const { lab, challenge, guide } = current;
  const { labs } = useSite();
  // Watching one solution shouldn't give away the next.
  const source = current.source === 'recording' && hasAsset(referenceAsset(lab)) ? 'ours' : current.source;
  const list = useRef<HTMLElement>(null);
  useEffect(() => {
    list.current
      ?.querySelector('[aria-current=true]')
      ?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [challenge]);
  const systems = labs.some(({ id }) => id === lab) ? labs : [{ id: lab, title: say(guide.name) }, ...labs];
  return (
    <nav class="challenges" aria-label={say('Challenges')} ref={list}>
      <select
        aria-label={say('System')}
        value={lab}
        onChange={({ currentTarget }) => (location.hash = `#/playground/${currentTarget.value}`)}
      >
        {systems.map(({ id, title }) => (
          <option value={id}>{title}</option>
        ))}
      </select>
      {hasLesson(lab) && (
        <a href={`#/lesson/${lab}`}>
          <span class="badge" aria-hidden="true">
            ?
          </span>
          {say('Lesson')}
        </a>
      )}
      {source !== 'recording' && (
        <a href={hrefOf({ ...current, challenge: undefined, source })} aria-current={challenge === undefined}>
          <span class="badge" aria-hidden="true">
            ∞
          </span>
          {say('Free play')}
        </a>
      )}
      {guide.challenges.length > 0 && (
        <h2>
          {say('Challenges')}{' '}
          <span>
            {guide.challenges.filter(({ id }) => isSolved(lab, id)).length} / {guide.challenges.length}
          </span>
        </h2>
      )}
      {guide.challenges.map((one, i) => (
        <a href={hrefOf({ ...current, challenge: one, source })} aria-current={one === challenge}>
          <ChallengeName lab={lab} challenge={one} number={i + 1} />
        </a>
      ))}
    </nav>
  );
}
