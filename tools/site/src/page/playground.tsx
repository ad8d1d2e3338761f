import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { messageOf, remote } from '../channel.ts';
import { referenceAsset, type Code } from '../formats.ts';
import type { Scene, Server, Step, Tour } from '../playground.ts';
import type { PlaygroundWorker } from '../worker/playground.ts';
import { hasAsset, loadJson, loadText } from './assets.ts';
import { useLoaded } from './context.ts';
import { Waiting } from './run-pane.tsx';
import { startSandbox, type Sandbox } from './sandbox.ts';
import { say } from '@lockstep/viewer/page/words';

/** Each click reruns the whole script, so we limit its length. */
const MAX_STEPS = 200;
const FIRST_STEPS: readonly Step[] = [{ kind: 'wait' }];
const LINKS = [
  ['n1', 'n2'],
  ['n1', 'n3'],
  ['n2', 'n3'],
] as const;
/** The centre of each server, as a percentage of the picture's size. */
const PLACES: Readonly<Record<string, readonly [x: string, y: string]>> = {
  n1: ['50%', '18%'],
  n2: ['20%', '82%'],
  n3: ['80%', '82%'],
};

/** Three Raft servers to experiment with. If the site doesn't include our Raft, it plays recordings instead. */
export function Playground(): VNode {
  return hasAsset(referenceAsset('raft')) ? <Live /> : <Recorded />;
}

function Live(): VNode {
  const sandbox = useRef<Sandbox>(undefined);
  const [steps, setSteps] = useState(FIRST_STEPS);
  const [shown, setShown] = useState<Tour>();
  const [failure, setFailure] = useState<string>();
  const { value: play, error } = useLoaded(async () => {
    const [program, raft] = await Promise.all([
      loadText('playground.js'),
      loadJson<Code>(referenceAsset('raft')),
    ]);
    const worker = remote<PlaygroundWorker>((sandbox.current = startSandbox(program)).ports[0]);
    return (script: readonly Step[]) => worker.play(raft, script);
  }, []);
  useEffect(() => () => sandbox.current?.close(), []);
  useEffect(() => {
    play?.(steps).then(
      (scenes) => setShown({ steps, scenes }),
      (thrown: unknown) => setFailure(messageOf(thrown)),
    );
  }, [play, steps]);
  if (shown === undefined || failure !== undefined) return <Waiting error={error ?? failure} />;
  const add = (step: Step): void => setSteps((now) => (now.length < MAX_STEPS ? [...now, step] : now));
  return (
    <Stage tour={shown} onStep={add}>
      <button type="button" class="primary" onClick={() => add({ kind: 'wait' })}>
        {say('Let a second pass')}
      </button>
      <button type="button" onClick={() => setSteps((now) => now.slice(0, -1))}>
        {say('Go back')}
      </button>
      <button type="button" onClick={() => setSteps(FIRST_STEPS)}>
        {say('Start again')}
      </button>
      {steps.length >= MAX_STEPS && <span>{say('A script has at most {1} steps.', MAX_STEPS)}</span>}
    </Stage>
  );
}

function Recorded(): VNode {
  const { value: tours, error } = useLoaded(() => loadJson<Tour[]>('tours.json'), []);
  const [[index, count], setPlace] = useState<readonly [tour: number, steps: number]>([0, 1]);
  const tour = tours?.[index];
  if (tours === undefined || tour === undefined) return <Waiting error={error} />;
  const next = (): void =>
    setPlace(count < tour.steps.length ? [index, count + 1] : [(index + 1) % tours.length, 1]);
  return (
    <Stage tour={{ steps: tour.steps.slice(0, count), scenes: tour.scenes.slice(0, count + 1) }}>
      <button type="button" class="primary" onClick={next}>
        {count < tour.steps.length ? say('Next step') : say('Next recording')}
      </button>
      <button type="button" onClick={() => setPlace([index, Math.max(0, count - 1)])}>
        {say('Go back')}
      </button>
      <span class="soft">
        {say(
          'Recording {1} of {2}. You write Raft in this course, so the site has no Raft to run.',
          index + 1,
          tours.length,
        )}
      </span>
    </Stage>
  );
}

interface StageProps {
  readonly tour: Tour;
  /** Absent for a recording. */
  readonly onStep?: (step: Step) => void;
  readonly children: readonly (VNode | false)[];
}

function Stage({ tour: { steps, scenes }, onStep, children }: StageProps): VNode {
  const value = String.fromCharCode(97 + (steps.filter(({ kind }) => kind === 'write').length % 26));
  const isCut = (link: readonly string[]): boolean =>
    steps.findLast((step) => 'link' in step && step.link.join() === link.join())?.kind === 'cut';
  return (
    <div class="playground">
      <div class="cluster">
        <svg aria-hidden="true">
          {LINKS.map((link) => {
            const [[x1, y1] = [], [x2, y2] = []] = link.map((id) => PLACES[id]);
            return <line x1={x1} y1={y1} x2={x2} y2={y2} class={isCut(link) ? 'cut' : ''} />;
          })}
        </svg>
        {scenes.at(-1)?.servers.map((server) => (
          <ServerCard server={server} value={value} onStep={onStep} />
        ))}
        {LINKS.map((link) => (
          <button
            type="button"
            style={{ gridArea: link.join('') }}
            disabled={onStep === undefined}
            onClick={() => onStep?.({ kind: isCut(link) ? 'mend' : 'cut', link })}
          >
            {isCut(link) ? say('Reconnect {1}–{2}', ...link) : say('Cut {1}–{2}', ...link)}
          </button>
        ))}
      </div>
      <div>
        <div class="bar">{children}</div>
        <ol class="script" reversed aria-live="polite">
          {steps
            .map((step, i) => (
              <li key={i}>
                <b>{describe(step, scenes[i])}</b> {news(scenes[i], scenes[i + 1]).join(' ')}
              </li>
            ))
            .reverse()}
        </ol>
      </div>
    </div>
  );
}

function ServerCard({
  server,
  value,
  onStep,
}: {
  readonly server: Server;
  readonly value: string;
  readonly onStep: StageProps['onStep'];
}): VNode {
  const { id: node, role, term, commitIndex, log } = server;
  const roles = {
    follower: say('follower'),
    candidate: say('candidate'),
    leader: say('leader'),
    down: say('down'),
  };
  const isDown = role === 'down';
  return (
    <section class={`server ${role}`} style={{ gridArea: node }} aria-label={node}>
      <h3>
        {node} <span>{roles[role]}</span> <span class="soft">{say('term {1}', term)}</span>
      </h3>
      <p class="log">
        {log.length === 0 && <span class="soft">{say('empty log')}</span>}
        {log.map(([ofTerm, text], i) => (
          <code
            class={i < commitIndex ? 'committed' : ''}
            title={i < commitIndex ? say('committed') : say('not committed')}
          >
            {text}
            <sub>{ofTerm}</sub>
          </code>
        ))}
      </p>
      <button
        type="button"
        disabled={onStep === undefined}
        onClick={() => onStep?.({ kind: isDown ? 'restart' : 'crash', node })}
      >
        {isDown ? say('Restart') : say('Crash')}
      </button>{' '}
      <button
        type="button"
        disabled={onStep === undefined || isDown}
        onClick={() => onStep?.({ kind: 'write', node, value })}
      >
        {say('Write "{1}"', value)}
      </button>
    </section>
  );
}

function describe(step: Step, before: Scene | undefined): string {
  switch (step.kind) {
    case 'wait':
      return say('A second passes.');
    case 'crash':
      return say('{1} crashes.', step.node);
    case 'restart':
      return say('{1} restarts.', step.node);
    case 'cut':
      return say('The link between {1} and {2} is cut.', ...step.link);
    case 'mend':
      return say('The link between {1} and {2} works again.', ...step.link);
    default:
      return before?.servers.find(({ id }) => id === step.node)?.role === 'leader'
        ? say('A client writes "{1}" to {2}.', step.value, step.node)
        : say('{1} rejects "{2}", because it isn\'t the leader.', step.node, step.value);
  }
}

/** What changed during a step. */
function news(before: Scene | undefined, after: Scene | undefined): string[] {
  const committed = (scene: Scene | undefined): string[] =>
    (scene?.servers ?? [])
      .map(({ log, commitIndex }) => log.slice(0, commitIndex).map(([, text]) => text))
      .reduce((a, b) => (a.length > b.length ? a : b), []);
  const changes = (after?.servers ?? []).flatMap(({ id, role, term, log }, i) => {
    const old = before?.servers[i];
    const isNew = old?.role !== role || old.term !== term;
    const lost = (old?.log ?? []).filter(([ofTerm], index) => log[index]?.[0] !== ofTerm);
    return [
      ...(isNew && role === 'leader' ? [say('{1} is elected leader of term {2}.', id, term)] : []),
      ...(isNew && role === 'candidate' ? [say('{1} asks for votes in term {2}.', id, term)] : []),
      ...(old?.role === 'leader' && role === 'follower' ? [say('{1} steps down.', id)] : []),
      ...lost.map(([, text]) => say('{1} drops "{2}", which was never committed.', id, text)),
    ];
  });
  const fresh = committed(after).slice(committed(before).length);
  return [...changes, ...fresh.map((text) => say('"{1}" is committed.', text))];
}
