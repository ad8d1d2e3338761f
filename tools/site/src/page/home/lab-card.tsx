import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import type { LabSummary } from '../../formats.ts';
import { useSite } from '../context.ts';
import { labProgressOf, shownPoints, type LabProgress } from '../progress.ts';
import { nameInCourse } from './lab-order.ts';

/** A sketch of a system. Each path is a list of `x,y` points, with a machine on each and links in between. */
type Sketch = readonly string[];

/** Returns the style of a lab. A course's own lab gets a plain one. */
function styleOf(id: string): readonly [hue: number, sketch: Sketch, summary?: string] {
  const looks: Readonly<Record<string, ReturnType<typeof styleOf>>> = {
    mapreduce: [
      28,
      ['46,19 14,12 46,41 14,30 46,19 14,48 46,41'],
      say('Spread a job over many workers, and finish it even if some of them crash.'),
    ],
    'primary-backup': [
      335,
      ['13,30 47,30'],
      say('Replicate a virtual machine, so that a backup can take over at any moment.'),
    ],
    raft: [
      215,
      ['30,14 48,44 12,44 30,14'],
      say('Elect a leader and replicate a log that survives crashes and partitions.'),
    ],
    kv: [
      160,
      ['30,29 30,11', '13,47 30,29 47,47 13,47'],
      say('Build a store on a replicated log, and hide failures from its clients.'),
    ],
    shardkv: [
      265,
      ['30,12 12,31 12,48', '30,12 30,31 30,48', '30,12 48,31 48,48'],
      say('Move shards between groups of servers, and commit transactions across them.'),
    ],
    dynamo: [
      190,
      ['30,11 47,21 47,39 30,49 13,39 13,21 30,11'],
      say('Accept writes during a partition as Dynamo does, and merge the conflicts later.'),
    ],
    paxos: [
      48,
      ['13,30 46,12', '46,30 13,30 46,48'],
      say('Build the replicated log again, with the classic consensus algorithm.'),
    ],
    reshard: [
      300,
      ['13,46 30,12 47,46'],
      say('Let a controller move the shards, and finish its work when it fails.'),
    ],
    zab: [
      100,
      ['30,30 14,14', '46,14 30,30 14,46', '30,30 46,46'],
      say("Build the replicated log again, with ZooKeeper's broadcast protocol."),
    ],
  };
  return looks[id] ?? [215, ['15,15 45,15 45,45 15,45 15,15']];
}

function Emblem({ sketch }: { readonly sketch: Sketch }): VNode {
  const machines = [...new Set(sketch.flatMap((path) => path.split(' ')))].map((point) => point.split(','));
  return (
    <svg class="emblem" viewBox="-3 -3 66 66" aria-hidden="true">
      {sketch.map((points) => (
        <polyline points={points} />
      ))}
      {machines.map(([x, y]) => (
        <circle cx={x} cy={y} r={machines.length > 3 ? 5 : 7} />
      ))}
    </svg>
  );
}

/** A lab's card. */
export function LabCard({ lab }: { readonly lab: LabSummary }): VNode {
  const { labs } = useSite();
  const [hue, sketch, summary] = styleOf(lab.id);
  const hours = lab.hours === undefined ? '' : say('about {1} hours', lab.hours);
  const needed = labs.filter(({ id }) => lab.prerequisites?.includes(id)).map(({ title }) => title);
  return (
    <a class="tile lab-card" href={`#/lab/${lab.id}`} style={`--hue: ${hue}`}>
      <header>
        <Emblem sketch={sketch} />
        <p class="kicker">{[nameInCourse(lab, labs), hours].filter(Boolean).join(' · ')}</p>
        <h3>{lab.title}</h3>
      </header>
      <p>{summary}</p>
      <p class="needs">
        {needed.length === 0 ? say('Needs no other lab') : say('Builds on {1}', needed.join(' + '))}
      </p>
      <ProgressBar progress={labProgressOf(lab)} />
    </a>
  );
}

/** The steps and points of a lab so far. */
export function ProgressBar({
  progress: { lab, progress, isStarted },
}: {
  readonly progress: LabProgress;
}): VNode {
  const { steps } = lab;
  const done = progress.done.steps;
  const points = `${shownPoints(progress.points)} / ${shownPoints(progress.maxPoints)}`;
  return (
    <div class="headway">
      <div aria-hidden="true">
        {steps.map(({ id }) => (
          <i class={done.includes(id) ? 'ticked' : ''} />
        ))}
      </div>
      <span>{say('{1} steps', isStarted ? `${done.length} / ${steps.length}` : steps.length)}</span>
      <span>
        {isStarted ? say('{1} points', points) : say('Not started')}
        {progress.hasOutdatedPoints && ` ${say('on earlier code')}`}
      </span>
    </div>
  );
}
