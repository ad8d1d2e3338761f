import type { NodeId } from '@lockstep/api';
import {
  pickNodes,
  summarizeMessage,
  inGrid,
  label,
  lastOf,
  leftOut,
  wires,
} from '@lockstep/test-harness/explain';
import type { Arrow, Chip, UnplacedChip, Painter, Piece, Point, Scene } from '@lockstep/test-harness/explain';
import { COORDINATOR } from '../src/boot.ts';
import type { MapReduceObservation } from '../src/seen.ts';
import type { TraceObservation } from '../src/trace-observations.ts';
import { runningOn, Tasks, type Attempt, type Task, type Worker } from './tasks.ts';
import { say } from './words.ts';

const WIDTH = 480;
const HEIGHT = 420;
const MAX_WORKERS = 8;
const RADIUS = 22;
/** The tasks of a phase that fit beside the coordinator. */
const MAX_TASKS = 8;
const STORE = { x: 4, y: 356, width: 472, height: 60 };

/** Draws the coordinator with its tasks, the workers with their attempts and files, and the job's output. */
export function picture(scene: Scene): Painter<MapReduceObservation | TraceObservation> {
  const tasks = new Tasks(scene);
  const isSmall = scene.servers.length <= 3;
  const rankOf = (node: NodeId): number =>
    Number(!scene.isDown(node)) + Number((tasks.workers.get(node)?.attempts.length ?? 0) > 0);
  const placeAmong = (workers: readonly NodeId[], node: NodeId): Point => {
    const i = workers.indexOf(node);
    const columns = Math.ceil(workers.length / 2);
    if (!isSmall) return { x: (WIDTH * ((i % columns) + 0.5)) / columns, y: i < columns ? 140 : 258 };
    const x = WIDTH / 2 + 180 * (2 * i - workers.length + 1) * (workers.length === 3 ? 0.5 : 0.75);
    return { x, y: x === WIDTH / 2 ? 256 : 186 };
  };
  return {
    width: WIDTH,
    height: HEIGHT,
    see: (fact) => tasks.see(fact),
    label: (message) => summarizeMessage(message, 'task'),
    draw() {
      const workers = pickNodes(scene, scene.servers, MAX_WORKERS, rankOf);
      const placeOf = (node: NodeId): Point => placeAmong(workers, node);
      return [
        ...(isSmall ? wires([COORDINATOR, ...workers]) : []),
        ...coordinatorPieces(scene, tasks),
        ...[...tasks.workers]
          .filter(([node]) => workers.includes(node))
          .flatMap(([node, worker]) => [
            ...workerPieces(scene, node, worker, placeOf(node)),
            ...[...worker.sources]
              .filter((source) => workers.includes(source))
              .map((source) => fetchArrow(`fetch ${source} ${node}`, placeOf(source), placeOf(node))),
          ]),
        ...leftOut('more workers', scene.servers.length - workers.length, { x: WIDTH / 2, y: 104 }),
        ...outputPieces(scene, tasks),
      ];
    },
  };
}

function isDone({ split, attempts, isCommitted }: Task): boolean {
  return split === undefined
    ? isCommitted === true
    : split.records === 0 || attempts.some(({ state }) => state === 'ended');
}

function chipOf(task: Task): UnplacedChip {
  const { name, path, split, attempts } = task;
  const facts = { task: name, path, attempts: attempts.length };
  const isRunning = attempts.some(({ state }) => state === 'running');
  const isRetried = attempts.length > (isRunning ? 1 : 0);
  return {
    id: `task ${name}`,
    text: name,
    sub: attempts.length > 1 && name.length < 3 ? `×${attempts.length}` : undefined,
    title: split ? say('map task', { ...facts, offset: split.offset }) : say('reduce task', facts),
    tone: isDone(task) && !isRunning ? 'good' : isRetried ? 'warn' : isRunning ? 'active' : 'plain',
    look: isRunning ? undefined : isDone(task) ? 'solid' : 'dashed',
  };
}

/** A large job shows its tasks from the first one that isn't done. */
function windowOf(all: readonly Task[]): UnplacedChip[] {
  const first = all.findIndex((task) => !isDone(task));
  return all.slice(Math.max(0, Math.min(first, all.length - MAX_TASKS))).map(chipOf);
}

function coordinatorPieces(scene: Scene, { maps, reduces, progress }: Tasks): Piece[] {
  const note = say(progress?.state ?? 'no job', {});
  const tone =
    progress === undefined
      ? 'plain'
      : ({ running: 'active', succeeded: 'good', failed: 'bad' } as const)[progress.state];
  const grid = { y: 24, step: 47, columns: 4, rows: 2 };
  const countsOf = (phase: 'map' | 'reduce'): { done: number; total: number } =>
    progress?.[phase] ?? { done: 0, total: 0 };
  const { done: mapped, total: mapTasks } = countsOf('map');
  const { done, total } = countsOf('reduce');
  const offers = [{ label: say('new job', {}), says: say('starts a job', {}), call: ['startJob'] } as const];
  return [
    {
      kind: 'machine',
      id: COORDINATOR,
      x: WIDTH / 2,
      y: 54,
      radius: 25,
      tone,
      isSolid: progress?.state === 'succeeded',
    },
    label('role', say('coordinator', {}), { x: WIDTH / 2, y: 12 }, 96),
    label('maps', say('maps', { done: mapped, total: mapTasks }), { x: 98, y: 12 }, 150),
    label('reduces', say('reduces', { done, total }), { x: WIDTH - 98, y: 12 }, 150),
    ...inGrid(windowOf(maps), { ...grid, id: 'maps', x: 4 }),
    ...inGrid(windowOf(reduces), {
      ...grid,
      id: 'reduces',
      x: WIDTH - 192 + 23 * Math.max(0, 4 - reduces.length),
    }),
    {
      kind: 'row',
      id: `row ${COORDINATOR}`,
      title: COORDINATOR,
      note,
      tone,
      chips: [],
      isInPicture: true,
      offers: scene.isPlayed ? offers : undefined,
    },
  ];
}

function attemptChip({ task, state }: Attempt): Chip {
  const values = { task: task.name };
  if (state === 'running') return { text: task.name, tone: 'active', title: say('is running', values) };
  return state === 'ended'
    ? { text: task.name, tone: 'good', look: 'solid', title: say('has ended', values) }
    : { text: task.name, tone: 'warn', look: 'dashed', title: say('was cut short', values) };
}

function workerPieces(scene: Scene, node: NodeId, worker: Worker, { x, y }: Point): Piece[] {
  const { attempts, sources, lastPath, isFinished } = worker;
  const running = runningOn(worker);
  // A finished attempt keeps its id, so it glides to the files.
  const idOf = (attempt: Attempt): string => `attempt ${node} ${attempts.indexOf(attempt)}`;
  const files = attempts
    .filter(({ task, state }) => task.split !== undefined && state === 'ended')
    .slice(-30);
  const isDown = scene.isDown(node);
  const fileChips = files.map((attempt): UnplacedChip => {
    const text = attempt.task.name;
    const title = say('mapped here', { node, task: text });
    return {
      id: idOf(attempt),
      text,
      title,
      tone: isDown ? 'plain' : 'good',
      look: isDown ? 'dashed' : undefined,
    };
  });
  const status = say(isFinished === true ? 'finished' : sources.size > 0 ? 'fetching' : 'idle', {});
  const slot = { x, y: y + RADIUS + 19 };
  const sub = running?.task.split && `${running.calls}/${running.task.split.records}`;
  const offers = [
    { label: say('slow', {}), says: say('slows', { node }), call: ['setPace', node, 10] } as const,
  ];
  return [
    {
      kind: 'machine',
      id: node,
      x,
      y,
      radius: RADIUS,
      tone: running || sources.size > 0 ? 'active' : 'plain',
    },
    ...(running
      ? [{ ...attemptChip(running), kind: 'token', id: idOf(running), ...slot, width: 76, sub } as const]
      : []),
    ...(running || isDown ? [] : [label(`status ${node}`, status, slot, 90)]),
    ...inGrid(fileChips, {
      id: `files ${node}`,
      x: x - 19.5 * Math.min(3, files.length),
      y: slot.y + 13,
      step: 39,
      columns: 3,
      rows: 1,
    }),
    {
      kind: 'row',
      id: `row ${node}`,
      title: node,
      note: lastPath === undefined || scene.isPlayed ? undefined : say('writes', { path: lastPath }),
      chips: lastOf(attempts.map(attemptChip), 8),
      columns: 8,
      offers: scene.isPlayed ? offers : undefined,
    },
  ];
}

/** The arrow runs beside the wire, so that the two directions don't collide. */
function fetchArrow(id: string, from: Point, to: Point): Arrow {
  const length = Math.sqrt((to.x - from.x) * (to.x - from.x) + (to.y - from.y) * (to.y - from.y));
  const along = { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
  const beside = ({ x, y }: Point, gap: number): Point => ({
    x: Math.round(x + gap * along.x - 15 * along.y),
    y: Math.round(y + gap * along.y + 15 * along.x),
  });
  return { kind: 'arrow', id, from: beside(from, RADIUS + 6), to: beside(to, -RADIUS - 6), tone: 'good' };
}

function outputPieces(scene: Scene, { reduces }: Tasks): Piece[] {
  const blamed = scene.hasFailed ? scene.violation?.phrase?.values['path'] : undefined;
  const chips = reduces.map(({ name, path, isCommitted }): UnplacedChip => ({
    id: `output ${name}`,
    text: path.slice(path.lastIndexOf('/') + 1),
    title: path,
    tone: path === blamed ? 'bad' : 'good',
    look: isCommitted === true || path === blamed ? 'solid' : 'empty',
  }));
  const first = Math.max(
    0,
    Math.min(
      chips.findIndex(({ tone }) => tone === 'bad'),
      chips.length - 4,
    ),
  );
  return [
    { kind: 'box', id: 'store', ...STORE, title: say('shared', {}) },
    ...inGrid(chips.slice(first), {
      id: 'outputs',
      x: WIDTH / 2 - 48.5 * Math.min(4, chips.length),
      y: STORE.y + 27,
      step: 97,
      columns: 4,
      rows: 1,
    }),
  ];
}
