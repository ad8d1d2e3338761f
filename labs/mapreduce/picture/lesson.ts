import { label, wires } from '@lockstep/test-harness/explain';
import type { Painter, Piece, Point, Scene, Token } from '@lockstep/test-harness/explain';
import lab from '../lab.ts';
import { COORDINATOR } from '../src/boot.ts';
import type { TraceObservation } from '../src/trace-observations.ts';
import type { JobPosted, MapReduceObservation } from '../src/seen.ts';
import { runningOn, Tasks, type Task, type Worker } from './tasks.ts';

const MIDDLE = 225;

/** Shows counts as `cat 2 · dog 1`. */
function countsOf(lines: readonly string[]): string {
  const words = lines.join(' ').split(' ').sort();
  return [...new Set(words)]
    .map((word) => `${word} ${words.filter((one) => one === word).length}`)
    .join(' · ');
}

/** The middle worker stands lower, so that messages between the other two pass above it. */
function placeOf(node: string, below = 0): Point {
  const column = Number(node.slice(1)) - 2;
  return { x: MIDDLE + 150 * column, y: (column === 0 ? 226 : 172) + below };
}

function mappedBy(worker: Worker | undefined): Task[] {
  return (
    worker?.attempts.filter(({ task, state }) => task.split && state === 'ended').map(({ task }) => task) ??
    []
  );
}

/** A copy of each file glides to the worker that maps it. */
function filePieces({ maps, workers }: Tasks, lines: readonly string[], i: number): Token[] {
  const file = {
    kind: 'token',
    text: lines.join(' '),
    width: 124,
    x: MIDDLE + 144 * (i - 1),
    y: 44,
  } as const;
  const { node } = maps[i]?.attempts.find(({ state }) => state === 'running') ?? {};
  const copy = { ...file, id: `copy ${i}` };
  return [
    { ...file, id: `file ${i}` },
    node ? { ...copy, ...placeOf(node, 68 + 26 * mappedBy(workers.get(node)).length), tone: 'active' } : copy,
  ];
}

/** Draws a word count: the files, what each worker is doing and has on its disk, and the result. */
function picture(scene: Scene): Painter<MapReduceObservation | TraceObservation> {
  const tasks = new Tasks(scene);
  const fetching = new Set<string>();
  let job: Pick<JobPosted, 'records' | 'expected'> = { records: {}, expected: [] };
  let output: string | undefined;
  const workerOf = ([node, worker]: [string, Worker]): Piece[] => {
    const [isDown, isMapping] = [scene.isDown(node), runningOn(worker)?.task.split !== undefined];
    const work = isDown ? 'down' : isMapping ? 'map' : fetching.has(node) ? 'reduce' : 'worker';
    const counts = { kind: 'token', width: 124, tone: 'good', look: isDown ? 'empty' : undefined } as const;
    return [
      {
        kind: 'machine',
        id: node,
        ...placeOf(node),
        radius: 24,
        tone: work === 'worker' ? 'plain' : 'active',
      },
      label(`work ${node}`, work, placeOf(node, 40), 90),
      ...mappedBy(worker).map(({ path }, i) => {
        const text = countsOf(job.records[path] ?? []);
        return { ...counts, ...placeOf(node, 68 + 26 * i), id: `counts ${node} ${i}`, text };
      }),
    ];
  };
  return {
    width: 2 * MIDDLE,
    height: 406,
    label: (message) => (message.kind === 'replied' && message.call.to !== COORDINATOR ? 'counts' : ''),
    see(fact) {
      const observation = fact.kind === 'seen' ? fact.seen : undefined;
      if (observation?.kind === 'job-posted') job = observation;
      if (observation?.kind === 'file-changed' && observation.how === 'rename') output = observation.content;
      if (fact.kind === 'sent' && fact.to !== COORDINATOR) fetching.add(fact.node);
      if (output !== undefined || observation?.kind === 'mapping') fetching.clear();
      return tasks.see(fact) || fact.kind === 'crash' || fact.kind === 'sent';
    },
    draw() {
      const text = output?.trim().replaceAll('\t', ' ').replaceAll('\n', ' · ');
      const tone = output === job.expected.join('') ? 'good' : 'bad';
      const answer = { kind: 'token', id: 'result counts', x: MIDDLE, y: 380, width: 150, tone } as const;
      return [
        ...wires([COORDINATOR, ...tasks.workers.keys()]),
        { kind: 'box', id: 'files', x: 4, y: 4, width: 2 * MIDDLE - 8, height: 60, title: 'files' },
        ...Object.values(job.records).flatMap((lines, i) => filePieces(tasks, lines, i)),
        { kind: 'machine', id: COORDINATOR, x: MIDDLE, y: 106, radius: 22, tone: 'active' },
        label('role', 'coordinator', { x: MIDDLE + 72, y: 98 }, 92),
        ...[...tasks.workers].flatMap(workerOf),
        { kind: 'box', id: 'result', x: MIDDLE - 90, y: 342, width: 180, height: 60, title: 'result' },
        ...(text === undefined ? [] : [{ ...answer, text, look: 'solid' } as const]),
      ];
    },
  };
}

/** The lab as its lesson runs it. */
export const taught: object = { ...lab, traceHints: { picture } };
