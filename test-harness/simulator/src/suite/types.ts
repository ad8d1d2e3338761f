import type { Host, NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { NetworkModel } from '../faults/network-model.ts';
import type { DiskModel } from '../faults/disk-model.ts';
import type { CodeReporter } from '../trace/change-log.ts';
import type { LockReporter } from '../trace/locks.ts';
import type { BlockedGoroutine } from '../trace/record.ts';
import type { SourcePlace } from '../trace/source-lines.ts';
import type { TraceHints } from '../trace/hints.ts';
import type { Arrival } from './arrival.ts';
import type { Bound, LabWords } from './bounds.ts';
import type { Causality } from './causality.ts';
import type { RunOptions } from './run.ts';
import type { Device } from './device.ts';
import type { QuietPeriod } from './quiet.ts';
import type { Counters } from './counters.ts';
import type { Explainer, FailedRun, Finding, Suspicion } from './explainer.ts';
import type { AwaitedEvent, AwaitedMessage, HeldMessage, MessageAction, MatchedEvent } from './awaited.ts';
import type { NetworkControl } from './network-control.ts';
import type { Violation } from './verdict.ts';

export type { NetworkControl };

/**
 * Everything that the runner needs to know about a lab. `Driver` is the lab's handle on one boot of one node.
 * `Script` is the API that its tests use. `Seen` is the type of the observations that its judges receive.
 */
export interface Lab<Driver = unknown, Script = unknown, Seen extends Observation = Observation> {
  /** A short, stable id such as `raft`. It is the first part of every test id. */
  readonly id: string;
  readonly title: string;
  /** The entry file of a submission, e.g. `raft.ts`. */
  readonly entry: string;
  /** The contract's version, such as `raft/1`. A submission that exports a different `contract` is rejected. */
  readonly contract: string;
  /** The path of the reference's entry file, relative to the lab's folder. Only the loader uses it. */
  readonly reference: string;
  /**
   * The libraries that the reference imports besides `@lockstep/api`. Each import name maps to an entry file,
   * relative to the lab's folder. Submissions can't import them.
   */
  readonly libraries?: Readonly<Record<string, string>>;
  /** Ids of the labs whose implementation is injected below this one, bottom first. */
  readonly layers: readonly string[];
  /**
   * Makes calls behave like labrpc's. A call doesn't time out while its handler is running. But it fails within 100 ms
   * if the callee then crashes or is cut off.
   */
  readonly waitsForHandlers?: true;
  /** Helps the simulator pick the events that explain a failure. */
  readonly traceHints?: TraceHints;
  /** What this lab adds to the explanation of a failure. */
  readonly explainers?: readonly Explainer<never>[];
  /** Names a cause that only another run can confirm. It gets the findings of the lab's explainers. */
  readonly suspect?: (run: FailedRun<never>, findings: readonly Finding[]) => Suspicion | undefined;
  readonly parts: readonly Part<Script>[];
  /** Defaults for every test, including tests in added suites. */
  readonly common?: CommonToTests<Script>;
  /** The lab's position in the course. Smaller numbers come first, and labs without one come last. */
  readonly place?: number;
  /** The id of a lab whose solution this lab's starter partly contains. A course then gets this lab only by name. */
  readonly reveals?: string;
  /** Part 0: tests that pass after the first hour of work. They aren't graded, and their ids are `<lab>/0/<name>`. */
  readonly firstSteps?: Part<Script>;
  /**
   * Tiny tests for exploration, which use a `deviations` network and a `ScenarioPlan`. They aren't graded, and their
   * ids are `<lab>/scenario/<name>`.
   */
  readonly scenarios?: readonly Test<Script>[];
  /** Short versions of the general tests, whose plans a search mutates. Their ids are `<lab>/search/<name>`. */
  readonly searched?: readonly Test<Script>[];
  /**
   * The last part that each scenario or searched test needs, as in `{ 'search/worlds': 'C' }`. An assignment that ends
   * before that part doesn't run it. `*` sets the default, which is otherwise the lab's last part.
   * List a graded test only if its step is in a later part, as in `{ 'A/rivals': 'B' }`. It counts with that part.
   */
  readonly neededParts?: Readonly<Record<string, string>>;
  /**
   * The bounds that measure cost, such as messages, bytes or time. Each entry lists the names that one bound has in
   * different tests. A general test that exceeds one of these bounds keeps its points for safety and progress. Each
   * bound is penalized only once, even if several tests exceed it. Exceeding a bound that isn't listed counts as a
   * wrong answer.
   */
  readonly costs?: readonly (readonly string[])[];
  /**
   * The lab's table of sentences. If it has the id `bound/LABEL/NAME`, reports show that label and sentence instead of
   * the bound's name. The sentence can use `{value}` and `{limit}`, and `bounds.ts` lists the labels.
   */
  readonly words?: LabWords;
  /** Names the server at an index. The default is `n1` for index 0. */
  readonly serverName?: (index: number) => NodeId;
  /** Returns a test's machines other than its servers, such as clients. */
  extraNodes?(test: Test<Script>): readonly NodeSpec[];
  /** Starts the implementation on one node. It runs as an event of that node at each boot. */
  boot(context: BootContext<Seen>): Driver | Promise<Driver>;
  /**
   * Inspects a node after each of its events, and reports changes with `observe`. It may call only methods that the
   * contract declares free of side effects.
   */
  sample?(driver: Driver, context: BootContext<Seen>): void;
  /** Creates the judges for one run. */
  judges(world: WorldView): readonly Judge<Seen>[];
  /** Creates the API that this lab's tests use, for one run. */
  script(world: ScriptWorld<Driver>): Script;
}

/** See {@link Lab.common}. Budgets and settings are merged field by field. */
export type CommonToTests<Script> = Pick<Test<Script>, 'budget' | 'devices' | 'settings'>;

/** A machine of a test. */
export interface NodeSpec {
  readonly id: NodeId;
  /** A role such as `server` or `client`, which is passed to `boot`. */
  readonly role: string;
}

/** The argument of a lab's `boot`: one boot of one node. */
export interface BootContext<Seen extends Observation = Observation> {
  readonly host: Host;
  readonly role: string;
  /** All servers of the test, including this node if it is one. */
  readonly servers: readonly NodeId[];
  /** The number of this boot, starting at 1. */
  readonly boot: number;
  /** Returns the world's virtual time in ms. The node's own clock may be skewed. */
  readonly worldMs?: () => number;
  /** The test's `settings`, or an empty object. */
  readonly settings: Readonly<Record<string, unknown>>;
  /** The exports of the implementation's entry file. This boot has its own instance of the code. */
  readonly exports: Readonly<Record<string, unknown>>;
  /** The exports of an injected layer below, in its own compartment. */
  layer(id: string): Readonly<Record<string, unknown>>;
  /** This node's devices, by name. See `Test.devices`. */
  readonly deps: Readonly<Record<string, unknown>>;
  /** Sends a copy of an observation to the judges, and adds it to the trace. */
  observe(seen: Seen): void;
  /**
   * Copies plain data from the implementation. The lab must copy whatever it keeps, because the original may change
   * or be hostile. Throws `NotPlainData`, naming `what`.
   */
  copy<T>(value: T, what: string): T;
  /** Reports that this node has reached one of the test's `situations`. */
  reached(situation: string): void;
  /** Reports to the advisory judges only, without affecting the hash or counters. Set if the run uses `inspect`. */
  readonly peek?: (seen: Seen) => void;
  /**
   * Records part of the node's state for display, under a name such as `term` or `log/7`. The value is the lab's own
   * plain data, and `undefined` removes it. `news` describes the change, as in `votes for n3 in term 2`. This doesn't
   * affect the trace hash or the counters. It is present if the run is recorded and uses `inspect`.
   */
  readonly show?: (name: string, value: unknown, news?: string | Sentence) => void;
  /**
   * A lab's function takes virtual time by setting a timer. If it does that inside `act`, reports show a call of `name`
   * instead of a timer that the student never set.
   */
  readonly asWork?: <T>(name: string, act: () => T) => T;
  /** Shows a printed line without changing the trace hash. It is present if the run is recorded. */
  readonly showPrint?: ((line: string) => void) | undefined;
  /**
   * For code in another language: attributes the messages and writes of `act` to a line and its callers. It is present
   * if the run records lines.
   */
  readonly fromLines?: ((stack: readonly SourcePlace[], act: () => void) => void) | undefined;
  /**
   * For code with its own scheduler: records which goroutines woke or blocked in this step. A failure then shows
   * their waits instead of the node's timers. It is present if the run records lines.
   */
  readonly switched?:
    | ((woken: readonly BlockedGoroutine[], stopped: readonly BlockedGoroutine[]) => void)
    | undefined;
  /** For code with its own scheduler: lets a failure name the holders of locks. It is present with `switched`. */
  readonly locks?: LockReporter | undefined;
  /** For code in another language: records its changes of state. It is present if the run records lines. */
  readonly code?: CodeReporter | undefined;
  /** For code with its own scheduler: reports a poll. It is present if somebody watches the run. */
  readonly onRepeat?: RunOptions['onRepeat'];
}

/** A fact that a lab's judges may need. `kind` names it, and `text` is its optional line in the timeline. */
export interface Observation {
  readonly kind: string;
  readonly text?: string | Sentence;
}

/** The place and time of an observation. */
export interface Moment {
  readonly node: NodeId | undefined;
  readonly boot: number;
  /** Virtual time in ms. */
  readonly atMs: number;
  /** The position in the global order of events. Histories need it, because times may be equal. */
  readonly sequence: number;
}

/** Checks one property. It returns a violation as soon as the property is broken, which ends the run. */
export interface Judge<Seen extends Observation = Observation> {
  /** The standard name of the property, such as `state-machine safety`. */
  readonly property: string;
  /**
   * An advisory judge never fails a run. If the run fails anyway, its first violation is shown as an explanation.
   * Only advisory judges see what `peek` reports.
   */
  readonly advisory?: true;
  observe(seen: Seen, moment: Moment): Violation | undefined;
  /** Called when the script has ended without a failure. */
  finish?(moment: Moment): Violation | undefined;
  /** Called when a run has failed. Returns why the failure may come from the simulation, and not from the code. */
  doubt?(violation: Violation): Sentence | undefined;
}

/** A read-only view of the world. */
export interface WorldView {
  /** Virtual time in ms. */
  readonly now: number;
  /** All nodes, in the order in which the test declares them. */
  readonly nodes: readonly NodeId[];
  readonly servers: readonly NodeId[];
  /** The test's `settings`, or an empty object. */
  readonly settings: Readonly<Record<string, unknown>>;
  isUp(node: NodeId): boolean;
  /** True if the node has submitted a disk write that hasn't finished. */
  isWriting?(node: NodeId): boolean;
  /** Returns the totals over all boots for one node, one scope of a node, or all nodes. */
  counters(node?: NodeId, scope?: string): Counters;
  /** Returns the happens-before relation. Tracking starts at the first call, so call this when you create a judge. */
  causality(): Causality;
}

/** A graded part of a lab. */
export interface Part<Script> {
  /** A capital letter: `A`. */
  readonly id: string;
  readonly title: string;
  readonly tests: readonly Test<Script>[];
}

/** A test is data plus a script that drives the world. The judges decide what is right and wrong. */
export interface Test<Script> {
  /** The id, `<lab>/<part>/<name>`. It is stable and never reused. */
  readonly id: string;
  readonly title: string;
  /** A few sentences that explain the test to a student who fails it, including the relevant section of the paper. */
  readonly about: string;
  readonly points: number;
  /** The number of servers, or the maximum if `world` picks the number. They are named `n1`, `n2` and so on. */
  readonly servers: number;
  /**
   * Marks a test that targets no particular bug. Its seeds pick the faults, and perhaps the cluster too. Its points
   * are divided between safety, progress and cost.
   */
  readonly general?: true;
  /** Makes a failed `expect` in this test a safety violation, which costs a point and triggers `safetyCeiling`. */
  readonly safety?: boolean;
  /** The course's tests that this one corresponds to, such as `TestBackup3B`. */
  readonly course?: readonly string[];
  readonly network?: () => NetworkModel;
  readonly disk?: (node: NodeId) => DiskModel;
  /** Gives each node's `host.clock` its own origin, where it starts again at each boot. `Date` keeps running. */
  readonly resetsClocks?: boolean;
  /** Plain data for the lab's `boot` and judges, such as whether the service takes snapshots. */
  readonly settings?: Readonly<Record<string, unknown>>;
  /**
   * The optional methods that this test needs from each layer below. If a layer lacks one of them, it is replaced by
   * the reference, for this test only.
   */
  readonly asksOfLayers?: Readonly<Record<string, readonly string[]>>;
  /** Devices other than the network and the disk. `boot` receives them in `deps`. */
  readonly devices?: () => Readonly<Record<string, Device>>;
  /**
   * The situations that the test sets up. The script or the lab's per-node code reports them with `reached`. A run
   * counts only if it reaches all situations that aren't `avoidable`.
   */
  readonly situations?: Readonly<Record<string, Situation>>;
  /**
   * The situations that a correct design might never reach. Use `true` for all of them. A run can earn the test's
   * points without reaching them, so the script itself must reject code that does nothing.
   */
  readonly avoidable?: true | readonly string[];
  /** The virtual time limit for the whole script, in ms. The default is 120,000, as in the course. */
  readonly timeLimitMs?: number;
  readonly budget?: Partial<Budget>;
  /** Draws the faults and the workload in advance. The plan is plain data, and is stored in the failure file. */
  plan?(draw: Draw): unknown;
  /** Returns the settings that the plan chose for the world. They override the test's own fields. */
  world?(plan: unknown): DrawnWorld;
  run(script: Script, plan: unknown): Promise<void>;
}

/** The settings of a run's world that a plan can choose at random. */
export type DrawnWorld = Partial<
  Pick<Test<unknown>, 'servers' | 'network' | 'disk' | 'resetsClocks' | 'settings'>
>;

/** How often a test should reach a situation: on every seed (`always`), or on `atLeast` out of `of` seeds. */
export type Situation = 'always' | { readonly atLeast: number; readonly of: number };

/** Deterministic limits on a whole run. Exceeding one is a failure of kind `budget`. */
export interface Budget {
  /** Events of the simulation. */
  readonly events: number;
  /** Messages of one node. */
  readonly messages: number;
  /** Bytes that one node sends. */
  readonly bytes: number;
  /** Timers of one node pending at the same time. */
  readonly timers: number;
  /** Log and console lines of one node. Further lines are dropped with a note, and don't fail the run. */
  readonly logLines: number;
}

/** Random choices for a plan or a script. Each draw is one choice of the run's chooser. */
export interface Draw {
  /** An integer from `lo` to `hi`, both included. */
  integer(lo: number, hi: number): number;
  /** A number in [0, 1). */
  uniform(): number;
  /** True with probability `p`. */
  chance(p: number): boolean;
  pick<T>(items: readonly T[]): T;
  /** Returns `count` distinct items in random order. */
  sample<T>(items: readonly T[], count: number): T[];
  /**
   * The value from `lo` to `hi` that a search wants to try here. In a run that has only a seed, this returns
   * `undefined`.
   */
  aimed?(lo: number, hi: number): number | undefined;
}

/** The world as a script controls it. Every method acts at the current virtual time. */
export interface ScriptWorld<Driver = unknown> extends WorldView {
  readonly draw: Draw;
  readonly network: NetworkControl;
  /** The devices that `Test.devices` created for this run, by name. */
  readonly devices: Readonly<Record<string, Device>>;
  /** All that the judges have seen so far. It takes memory, so only a test from a lab's `test` function has it. */
  readonly observed?: readonly Observation[] | undefined;
  /** Returns 64 fresh bits in hex, for commands and values. Code can't guess them, even from all earlier ones. */
  nonce(): string;

  /** Lets virtual time pass. */
  sleep(ms: number): Promise<void>;
  /**
   * Polls `condition` every `everyMs` (default 10) until it returns something other than `undefined` or `false`, and
   * returns that. After `withinMs`, the run fails with `violation()`.
   */
  until<T>(
    condition: () => T | undefined | false,
    options: { readonly withinMs: number; readonly everyMs?: number; readonly violation: () => Violation },
  ): Promise<T>;
  /**
   * Runs a part of the script that a judge depends on, such as healing the network and then waiting for convergence.
   * Shrinking never shortens its pauses or leaves out its faults and calls.
   */
  uncut(part: () => Promise<void>): Promise<void>;
  /** Starts another thread of the script. The run waits for it, and a violation in that thread ends the run. */
  spawn(body: () => Promise<void>): Promise<void>;

  /**
   * Runs `body` on the node's driver as an event on that node, and resolves with a copy of the result. Rejects with
   * `Interrupted` if the node is down, is still booting, or crashes first. A violation or exception inside `body`
   * crashes the node.
   */
  invoke<R>(node: NodeId, name: string, body: (driver: Driver) => R): Promise<R>;
  /**
   * Returns the driver, so that the script can read the lab's own state in it. Returns `undefined` while the node is
   * down or booting. Never call the implementation through it.
   */
  driver(node: NodeId): Driver | undefined;

  /**
   * Crashes a node immediately. Its memory, timers and pending calls are lost, and the disk model decides which
   * unconfirmed writes survive.
   */
  crash(node: NodeId): void;
  /** Crashes a node after `effects` more messages and writes, even in mid-broadcast. `Infinity` cancels that. */
  crashAfterEffects(node: NodeId, effects: number): void;
  /**
   * Waits for the `count`-th overlap on one of these nodes. An overlap is a message or timer that arrives while the
   * node is in the middle of a write, a device call or a request handler. With `next write`, an overlap is instead a
   * write that starts right after another one ends. Resolves with the node right after the event, or with `undefined`
   * after `withinMs`.
   */
  overlap(
    nodes: readonly NodeId[],
    options: {
      readonly of?: 'arrival' | 'next write';
      readonly count: number;
      readonly withinMs: number;
    },
  ): Promise<NodeId | undefined>;
  /**
   * Waits for an event on one of these nodes: a message, a timer, a finished write or a failed call. Resolves right
   * after the node has handled it, or with `undefined` after `withinMs`.
   */
  event(nodes: readonly NodeId[], awaited: AwaitedEvent): Promise<MatchedEvent | undefined>;
  /**
   * Waits for a message by its name, and applies `action` to it as it's sent. Resolves right after the sender's
   * event. If the message doesn't come, the run fails.
   */
  message<Body>(awaited: AwaitedMessage<Body>, action: MessageAction): Promise<HeldMessage<Body>>;
  /**
   * Calls `listener` just before a node handles a message or a disk's answer, until it's replaced by `undefined`.
   * Don't wait for an {@link event} meanwhile.
   */
  watch(listener: ((arrival: Arrival) => void) | undefined): void;
  /** Boots a node that is down. */
  restart(node: NodeId): void;
  /** Pauses a node. When it resumes, it receives everything that arrived in the meantime. */
  pause(node: NodeId): void;
  resume(node: NodeId): void;
  /** Multiplies a node's service times. */
  slow(node: NodeId, factor: number): void;
  /** Shifts a node's clock once by `skewMs`, and sets its rate from now on. A rate of 1 is accurate. */
  bendClock(node: NodeId, bend: { readonly skewMs?: number; readonly rate?: number }): void;
  /** Fires a node's latest timer of 150 ms or more, such as its election timeout. Its clock jumps two seconds. */
  timeOut(node: NodeId): void;
  /** Replaces a node's disk model. Queued writes finish at the new speed if that is sooner. */
  useDisk(node: NodeId, model: DiskModel): void;
  /** Ends a machine's faults, apart from a crash, and gives it this disk. By default, that's a prompt one. */
  repair(node: NodeId, disk?: DiskModel): void;
  /** Waits for a system to recover by itself. A cluster's `quiet` ends the faults first, and then calls this. */
  quiet(period: QuietPeriod): Promise<void>;
  /** Returns a check that fails an own test if its script has caused a fault or sent a request since this call. */
  expectQuiet(): () => void;
  /** Returns the bytes on a node's disk, in all scopes or in those that begin with `scope`. */
  diskBytes(node: NodeId, scope?: string): number;
  /** Returns the values on a node's disk, in all scopes. They aren't copies, so never change them. */
  diskValues(node: NodeId): unknown[];

  /** Reports that the run has reached one of the test's `situations`. */
  reached(situation: string): void;
  /** Adds a line to the timeline. */
  note(text: string | Sentence): void;
  /** Ends the run. */
  fail(violation: Violation): never;
  /**
   * Records a measured value, and fails with kind `budget` if it's outside its bound. Reports show the remaining
   * headroom. With `of`, a failure also shows a breakdown of the amount. It lists the messages sent between the
   * test's last calls to `counters`, or the keys on the fullest disk. To supply your own breakdown, pass `why`, which
   * is appended to the failure's message.
   */
  bound(name: string, value: number, bound: Bound): void;
}
