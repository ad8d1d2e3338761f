import type { NodeId } from '@lockstep/api';
import type { BootContext, ScriptWorld, Sentence, Violation } from '@lockstep/test-harness/suite';
import { yearNamed, type MapReduceTester } from '../../years.ts';
import { withStack } from '../../run/judging.ts';
import { drawInputs, indexer, type Application } from './applications.ts';
import { Folder } from './folder.ts';
import type { ProcessAction, JobObservation, Step } from './steps.ts';
import { Process, type Command } from './process.ts';
import { broken, say } from './words.ts';

/** A node's driver is its context, with which the test starts processes. */
export type World = ScriptWorld<BootContext<JobObservation>>;

/** The coordinator's node. The workers are the servers. */
export const COORDINATOR = 'coordinator';

/** A `stall` stops one goroutine, and a `freeze` the whole process. Both end at the latest with the coordinator. */
export type Fault =
  | { readonly kind: 'crash' }
  | { readonly kind: 'stall' | 'freeze'; readonly until: (elapsedMs: number) => boolean };

/** Chooses the fault, if any, that a worker meets before a step. */
export type Faults = (worker: Process, step: Step) => Fault | undefined;

/** What a test chooses about a job. */
export interface Setup {
  readonly application?: Application;
  readonly inputs?: ReadonlyMap<string, string>;
  readonly workers?: number;
  /** How long a call of Map or Reduce takes. `isFirst` is true for the first call after an RPC. */
  readonly takesMs?: (step: Step, isFirst: boolean, job: Job) => number | undefined;
  /** With faults, a worker that ends for any reason is replaced, as in MIT's crash test. */
  readonly faults?: Faults;
  /** If true, no worker is replaced or added after all. A new worker could do what the others have left undone. */
  readonly isQuiet?: boolean;
}

const SOCKET = '/tmp/5840-mr-socket';
const TICK_MS = 50;
/** A coordinator may refuse to use a worker that was late. So this long after a fault, a new worker joins. */
const SPARE_AFTER_MS = 40_000;
/** Starting a process is expensive, so workers that keep ending are replaced more slowly. */
const RESTART = { ms: 1000, slowAfter: 30, slowMs: 10_000 };
/** A job that needs this many calls of Map, or deeds, is going round in circles. */
const MOST = { maps: 300, deeds: 100_000, warnings: 3 };

/** One MapReduce job. It starts the processes as MIT's tester does, and injects a test's faults. */
export class Job {
  readonly world: World;
  readonly tester: MapReduceTester;
  readonly application: Application;
  readonly folder: Folder;
  readonly startMs: number;
  /** How long a file operation takes. */
  readonly diskMs: number;
  /** The coordinator comes first. */
  readonly processes: Process[] = [];
  readonly listeners = new Map<string, Process>();
  /** What the processes have done. Tests aim their faults with this. */
  readonly deeds: ProcessAction[] = [];
  readonly warnings = new Set<string>();
  /** The number of steps of each kind that workers have begun. */
  readonly counts: Partial<Record<Step['kind'], number>> = {};
  /** The functions that two workers have run at the same time. */
  readonly overlaps = new Set<Step['kind']>();
  /** The number of files and folders that were created. */
  created = 0;
  /** When the latest fault began or ended. */
  disturbedMs: number;
  readonly #setup: Setup;
  readonly #stopped = new Set<{ readonly isOver: () => boolean; readonly resume: () => Promise<void> }>();
  readonly #workers = new Map<NodeId, Process>();
  readonly #hasAsked = new Set<Process>();
  #failure: Violation | undefined;

  constructor(world: World, setup: Setup) {
    const tester = yearNamed(world.driver(COORDINATOR)?.exports['year']).mapReduce;
    if (tester === undefined) throw new Error('this year has no MapReduce');
    this.world = world;
    this.tester = tester;
    this.#setup = setup;
    this.application = setup.application ?? indexer;
    this.folder = new Folder(tester, setup.inputs ?? drawInputs(world.draw, 8, 20), this.application);
    this.diskMs = world.draw.integer(20, 200) / 1000;
    this.startMs = this.disturbedMs = world.now;
  }

  /** True once the coordinator has ended. */
  get isOver(): boolean {
    return this.processes[0]?.end !== undefined;
  }

  get running(): Process[] {
    return this.processes.filter(({ end }) => end === undefined);
  }

  async start(): Promise<void> {
    await this.#launch(COORDINATOR);
    await this.world.sleep(1000);
    for (const node of this.world.servers.slice(0, this.#setup.workers ?? 3)) await this.#launch(node);
  }

  /** Runs the job until a condition holds. Returns false if the deadline comes first. */
  async runUntil(condition: () => boolean, deadlineMs: () => number): Promise<boolean> {
    for (;;) {
      if (this.#failure !== undefined) this.world.fail(this.#failure);
      if (condition()) return true;
      if (this.world.now >= deadlineMs()) return false;
      await this.world.sleep(TICK_MS);
      await this.#supervise();
    }
  }

  /** Ends the processes that are left, so that another job can use their nodes. */
  async stop(): Promise<void> {
    for (const process of this.running)
      await this.world.invoke(process.node, 'kill', () =>
        process.finish({ kind: 'exit', text: say('killed', {}) }),
      );
  }

  /** Ends the run from inside a process. */
  abort(violation: Violation, frames: readonly string[] = []): void {
    this.#failure ??= withStack(violation, frames);
  }

  /** Keeps a remark for the report of a failure. */
  warn(warning: Sentence): void {
    if (this.warnings.size >= MOST.warnings || this.warnings.has(String(warning))) return;
    this.warnings.add(String(warning));
    this.processes[0]?.context.peek?.({ kind: 'warning', text: warning });
  }

  /** A process is about to take a step. */
  faultAt(process: Process, step: Step): Fault | undefined {
    if (process.node === COORDINATOR) return undefined;
    const fault = this.#setup.faults?.(process, step);
    this.counts[step.kind] = (this.counts[step.kind] ?? 0) + 1;
    if (step.kind === 'call') this.#hasAsked.add(process);
    if (step.kind !== 'write') process.previous = step.kind;
    return fault;
  }

  /** A process calls Map or Reduce. Returns how long that takes. */
  timeFor(process: Process, step: Step): number {
    const { now, draw } = this.world;
    const isFirst = this.#hasAsked.delete(process) || step.kind === 'Map';
    const ms =
      this.#setup.takesMs?.(step, isFirst, this) ??
      (isFirst ? draw.integer(20, step.kind === 'Map' ? 300 : 60) : 0);
    if (
      this.running.some(
        (other) => other !== process && other.task?.kind === step.kind && other.busyUntilMs > now,
      )
    )
      this.overlaps.add(step.kind);
    process.busyUntilMs = now + ms;
    return ms;
  }

  /** Applies a fault. `proceed` runs on the worker's node when a stall or a freeze ends. */
  inflict(worker: Process, fault: Fault, proceed: () => void): void {
    const { world } = this;
    const { node } = worker;
    const sinceMs = (this.disturbedMs = world.now);
    if (fault.kind === 'crash') return world.crash(node);
    if (fault.kind === 'freeze') world.pause(node);
    this.#stopped.add({
      isOver: () => fault.until(world.now - sinceMs) || this.isOver,
      resume: async () => {
        if (fault.kind === 'freeze') world.resume(node);
        // The worker may crash or freeze again before it gets this far.
        if (worker.isRunning) void world.invoke(node, 'continue', proceed).catch(() => undefined);
        await world.sleep(1);
      },
    });
  }

  async #supervise(): Promise<void> {
    const { world, counts } = this;
    if ((counts.Map ?? 0) > MOST.maps || this.deeds.length > MOST.deeds) {
      const values = {
        maps: counts.Map ?? 0,
        inputs: this.folder.inputs.size,
        reduces: counts.Reduce ?? 0,
        keys: this.folder.groups.size,
        opens: counts.open ?? 0,
      };
      this.abort(broken('job completion/circles', values, { kind: 'liveness', lead: { kind: 'circles' } }));
    }
    // The user can crash a node from the page of a run.
    for (const process of this.running)
      if (world.driver(process.node) !== process.context)
        process.finish({ kind: 'crash', text: say('killed', {}) });
    for (const stopped of this.#stopped) {
      if (!stopped.isOver()) continue;
      this.#stopped.delete(stopped);
      this.disturbedMs = world.now;
      await stopped.resume();
    }
    if (this.#setup.faults === undefined || this.#setup.isQuiet === true || this.isOver) return;
    const delayMs = this.processes.length > RESTART.slowAfter ? RESTART.slowMs : RESTART.ms;
    for (const [node, { end }] of this.#workers)
      if (end !== undefined && world.now >= end.atMs + delayMs) await this.#launch(node);
    const spare = world.servers.at(-1) ?? '';
    if (!this.#workers.has(spare) && world.now > this.disturbedMs + SPARE_AFTER_MS) await this.#launch(spare);
  }

  async #launch(node: NodeId): Promise<void> {
    const { world, folder } = this;
    const pid = 4000 + this.processes.length;
    const socket = this.tester.isGoTest ? [SOCKET] : [];
    const command: Command =
      node === COORDINATOR
        ? {
            role: 'coordinator',
            pid,
            folder: folder.coordinatorPath,
            args: ['mrcoordinator', ...socket, ...folder.inputs.keys()],
          }
        : { role: 'worker', pid, folder: folder.path, args: ['mrworker', '../../mrapps/app.so', ...socket] };
    world.restart(node);
    await world.sleep(world.draw.integer(2, 10));
    await world.invoke(node, 'start', (context) => {
      const process = new Process(this, context, command);
      this.processes.push(process);
      if (node === COORDINATOR) context.peek?.({ kind: 'job', inputs: Object.fromEntries(folder.inputs) });
      if (node !== COORDINATOR) this.#workers.set(node, process);
      context.host.clock.after(0, () => process.start());
    });
  }
}
