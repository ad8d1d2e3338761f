import type { NodeId } from '@lockstep/api';
import { withShortNames } from '../failure/short-names.ts';
import { promptDisk } from '../faults/disk.ts';
import { labrpc } from '../faults/labrpc.ts';
import { firstStepsOf } from '../suite/define.ts';
import type { RunOptions } from '../suite/run.ts';
import type { Lab, NodeSpec, Test } from '../suite/types.ts';
import { TraceHash } from '../trace/hash.ts';
import { helperLines } from '../trace/helper-files.ts';
import { HistoryRecorder } from '../trace/history.ts';
import { Recorder } from '../trace/recorder.ts';
import { Thinning } from '../trace/thinning.ts';
import { ActionLog } from './action-log.ts';
import { RepeatDetector } from './repeat-detector.ts';
import { chooserOf, RecordingChooser, SITE, type Choice, type Chooser } from './chooser.ts';
import { SimDisk } from './disk.ts';
import { makeDraw } from './draw.ts';
import type { Engine } from './engine.ts';
import { Network } from './network.ts';
import { SimNode } from './node.ts';
import { Novelty } from './novelty.ts';
import { DEFAULT_LIMITS, World, type WorldLimits } from './world.ts';

/** What is settled before a run's first event. */
export interface Setup {
  readonly options: RunOptions;
  readonly test: Test<unknown>;
  readonly chooser: Chooser;
  readonly situations: ReadonlySet<string>;
  readonly plan: unknown;
  /** With `explore`: the choices that produced the plan. */
  readonly drawn: readonly Choice[];
  readonly servers: readonly NodeId[];
}

/** Finds the test, and draws its plan. */
export function setUp(options: RunOptions, nowUs: () => number): Setup {
  const declared = findTest(options.lab, options.test);
  const given = chooserOf(options.seed, options.overrides ?? {}, nowUs);
  const chooser = options.recordChoices === true ? new RecordingChooser(given) : given;
  const situations = new Set(Object.keys(declared.situations ?? {}));
  const planning = options.explore === true ? new RecordingChooser(chooser) : chooser;
  const plan = options.plan ?? declared.plan?.(makeDraw(planning, SITE.plan, 0));
  const drawn = planning instanceof RecordingChooser ? planning.choices : [];
  const world = declared.world?.(plan);
  // Merge the settings, so that the lab's common settings also apply to randomly generated tests.
  const settings = { ...declared.settings, ...world?.settings, ...options.settings };
  const test = { ...declared, ...world, settings };
  const { serverName = (index) => `n${index + 1}` } = options.lab;
  // Freeze the array, because all nodes may receive it.
  const servers = Object.freeze(Array.from({ length: test.servers }, (_, i) => serverName(i)));
  return { options, test, chooser, situations, plan, drawn, servers };
}

/** Builds the network and the nodes, which haven't booted yet. */
export function buildWorld(
  { options, test, chooser, servers }: Setup,
  engine: Engine,
  isExplained: boolean,
): World {
  const { record, inspect, behaviors, implementation, thinUntil, onRepeat } = options;
  const thinning = thinUntil === undefined ? undefined : new Thinning(options);
  const files = implementation.calls?.table.files;
  const isHelper = helperLines(files, options.lab.traceHints?.helperFiles);
  const history =
    options.historyQuery &&
    new HistoryRecorder(options.historyQuery, files, (key) => withShortNames(key, options.seed), isHelper);
  const needsFacts = record === true && inspect === true && isExplained && history?.field === undefined;
  const world = new World({
    chooser,
    engine,
    recorder: record === true ? new Recorder(implementation.calls, thinning, history, isHelper) : undefined,
    keepsFacts: behaviors !== undefined || needsFacts,
    limits: limitsOf(test, options),
    vocabulary: options.lab.traceHints?.vocabulary,
    onNodeEvent: options.onNodeEvent,
    onInspect: options.onInspect,
  });
  world.repeatDetector = onRepeat && new RepeatDetector(onRepeat);
  world.stopsFlood = options.stopsFlood === true;
  world.contentListener = options.contentListener;
  world.testFrames = options.testFrames;
  if (options.explore === true) world.novelty = new Novelty();
  if (options.listsActions === true) world.actionLog = new ActionLog(world);
  const specs: NodeSpec[] = [
    ...servers.map((id) => ({ id, role: 'server' })),
    ...(options.lab.extraNodes?.(test) ?? []),
  ];
  world.network = new Network(
    specs.map((spec) => spec.id),
    test.network?.() ?? labrpc({}),
    chooser,
  );
  for (const [index, spec] of specs.entries()) {
    const makeDisk = (node: SimNode): SimDisk => new SimDisk(node, test.disk?.(node.id) ?? promptDisk());
    const node = new SimNode(world, index, spec.id, spec.role, makeDisk);
    if (options.explore === true) node.orderHash = new TraceHash();
    world.addNode(node);
  }
  return world;
}

function limitsOf(test: Test<unknown>, options: RunOptions): WorldLimits {
  const limits = { ...DEFAULT_LIMITS, ...test.budget };
  return { ...limits, events: Math.min(limits.events, options.maxEvents ?? Infinity) };
}

function findTest(lab: Lab, id: string): Test<unknown> {
  const parts = [...lab.parts, ...firstStepsOf(lab)];
  const test = [
    ...parts.flatMap((part) => part.tests),
    ...(lab.scenarios ?? []),
    ...(lab.searched ?? []),
  ].find((candidate) => candidate.id === id);
  if (test === undefined) throw new RangeError(`the lab ${lab.id} has no test "${id}"`);
  return test;
}
