import { copyOf, type NodeId } from '@lockstep/api';
import { BaseCluster } from '@lockstep/simulator/cluster';
import type { DiskModel, NetworkModel } from '@lockstep/simulator/faults';
import { Interrupted, type ScriptWorld, type Violation } from '@lockstep/simulator/suite';
import { violationOf, type Audit, type Problem } from './audit.ts';
import type { Boot } from './boot.ts';
import { brief } from './brief.ts';
import { Conditions, withoutNodes, type Check } from './conditions.ts';
import { abort, fail } from './fail.ts';
import { Recovery } from './harsh/recovery.ts';
import { isReadBack, kindOf, type BadPrefix, type Entry } from './history.ts';
import type { OpenRejections } from './open-rejections.ts';
import { faultFreeWorld, type FaultFreeWorld } from './options.ts';
import { isBlindWrite, outputRule } from './outputs.ts';
import { QuietCalls } from './quiet-calls.ts';
import { requireNodeId } from './running-nodes.ts';
import { checkBytes, checkCallOptions } from './argument-checks.ts';
import type { Cluster, Condition, Quiet, SimulationOptions } from './types.ts';

const WAIT_MS = 10_000;
/** After harsh faults, a workload runs on to see their damage, and until the system answers. */
const AFTER_FAULTS_MS = { least: 300, most: 30_000 };
const ENDLESS_RESTART = 'endless restart';
const NO_READ = {
  name: 'no read',
  message: 'The model checked nothing, because the script recorded only writes.',
};

/** What a cluster needs from its run. */
interface RunContext {
  readonly audit: Audit;
  readonly rejections: OpenRejections;
  /** Ends the run where an earlier execution of it stopped being linearizable. */
  readonly badPrefix: BadPrefix | undefined;
  /** Called when a node's method has ended. */
  readonly noteActivity: (node: NodeId) => void;
}

/** A call from the script that hasn't returned. */
interface PendingCall {
  readonly id: NodeId;
  readonly label: string;
  readonly reject: (error: unknown) => void;
}

/** A condition that must hold after every event. */
interface Invariant {
  readonly name: string;
  readonly check: Check;
  /** The name of the suspicion that it only ever held because no node was up. */
  readonly suspicion: string;
}

/** Implements {@link Cluster} for one run. */
export class SimulatedCluster extends BaseCluster<Boot> implements Cluster {
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  readonly history: Entry[] = [];
  readonly pending = new Set<PendingCall>();
  /** The total shift and the current rate of each clock that the script has bent. */
  readonly bends = new Map<NodeId, { skewMs: number; rate: number }>();
  /** Resolves when the random faults have healed. */
  faults: Promise<void> | undefined;
  /** How many recorded operations had returned by then. */
  operationsDuringFaults = 0;
  readonly recovery: Recovery;
  readonly quietCalls: QuietCalls;
  /** When harsh faults are due to end. */
  faultsDueMs: number | undefined;
  /** True once a `repeat` has begun that lasts until then. */
  hasWorkload = false;
  hasCrashed = false;
  scriptEndMs: number | undefined;
  /** The calls of `repeat` that haven't ended. */
  readonly repeats = new Set<{ readonly endMs: number }>();
  /** Listens to the nodes' calls to each other. */
  onCall: ((node: NodeId, method: string) => void) | undefined;
  /** The script's last call. */
  callee: { readonly id: NodeId; readonly method: string } | undefined;
  readonly #invariants: Invariant[];
  readonly #model: SimulationOptions['model'];
  readonly #hasRandomFaults: boolean;
  readonly #run: RunContext;
  readonly #audit: Audit;
  readonly #conditions: Conditions;
  readonly #usual: FaultFreeWorld;
  readonly #paused = new Set<NodeId>();
  #tokens = 0;

  constructor(world: ScriptWorld<Boot>, options: SimulationOptions, run: RunContext) {
    super(world);
    const { invariants = {}, model, faults } = options;
    this.servers = world.servers;
    this.clients = world.nodes.slice(world.servers.length);
    this.#model = model;
    this.#hasRandomFaults = Boolean(faults);
    this.#run = run;
    this.#audit = run.audit;
    this.#usual = faultFreeWorld(options);
    this.recovery = new Recovery(run.audit);
    this.#conditions = new Conditions(world, run.audit);
    this.#invariants = Object.entries(invariants).map(([name, holds]) => this.#invariantOf(name, holds));
    this.quietCalls = new QuietCalls(world, run.audit, this.#conditions);
  }

  get now(): number {
    return this.world.now;
  }

  token(): string {
    return `<${++this.#tokens}>`;
  }

  server(id: NodeId): object {
    return this.#remote(requireNodeId(this.servers, 'server', id));
  }

  client(id: NodeId): object {
    return this.#remote(requireNodeId(this.clients, 'client', id));
  }

  #remote(id: NodeId): object {
    const get = (_: object, name: string | symbol): unknown => {
      // With a method `then`, an `await` would mistake the node for a promise.
      if (typeof name === 'symbol' || name === 'then') return undefined;
      // The condition would compare a promise, and might hold forever.
      if (this.#conditions.isEvaluating)
        throw new Error(`It can't call ${id} through cluster. Use the nodes in the condition's argument.`);
      return (...args: unknown[]) => this.#call(id, name, args);
    };
    return new Proxy({}, { get });
  }

  async #call(id: NodeId, name: string, given: readonly unknown[]): Promise<unknown> {
    this.callee = { id, method: name };
    const origin = this.#audit.here();
    const args = given.map((value) => this.#copy(value, `an argument of ${name}()`, name));
    const answered = this.recovery.ask(name, id, 'call');
    const label = `${name}(${args.map(brief).join(', ')})`;
    this.quietCalls.checkCall(`${label} on ${id}`, origin);
    if (this.#starting([id]).length > 0) await this.started([id]);
    let call: PendingCall | undefined;
    const end = (): void => void (call && this.pending.delete(call));
    try {
      const result = await new Promise((resolve, reject) => {
        this.pending.add((call = { id, label, reject }));
        // The sleep makes the script continue in its own event, and not in the middle of the node's.
        const begin = (boot: Boot): void =>
          void boot
            .call(name, args, label, origin)
            .finally(() => {
              end();
              this.#run.noteActivity(id);
            })
            .finally(() => this.sleep(0))
            .then(resolve, reject);
        this.world.invoke(id, label, begin).catch(reject);
      });
      answered();
      return result;
    } catch (error) {
      this.#audit.threw(error, name, id, origin);
      if (!(error instanceof Interrupted)) throw error;
      throw new Interrupted(
        `${id} was down or crashed during ${label}. Catch this error, or call a client that retries.`,
      );
    } finally {
      end();
    }
  }

  #copy(value: unknown, what: string, method: string): unknown {
    try {
      checkBytes(this.#audit, method, value);
      return copyOf(value, what);
    } catch (error) {
      this.#audit.threw(error, method, undefined);
      throw error;
    }
  }

  async record<Result>(input: unknown, operation: () => Promise<Result>): Promise<Result> {
    if (this.#model === undefined)
      abort(this.world, this.#audit, 'check', 'cluster.record() needs the option model.');
    if (typeof operation !== 'function')
      abort(this.world, this.#audit, 'check', 'cluster.record() takes an input, and then a function.');
    const rule = outputRule(this.#model, input);
    if (typeof rule === 'string') abort(this.world, this.#audit, 'check', rule);
    const copied = this.#copy(input, 'the input', 'record');
    const origin = this.#audit.here();
    let place: Pick<Entry, 'id' | 'node'>;
    let output: Result;
    try {
      this.callee = undefined;
      const running = operation();
      const { kind, ...called } = this.#recordCall(copied);
      place = called;
      const answered = this.recovery.ask(kind, place.node, 'operation');
      output = await running;
      answered();
      this.#audit.cleared.add(`no result of ${kind}`);
    } catch (error) {
      this.#audit.threw(error, 'record', undefined);
      throw error;
    }
    const [expected, accepts] = rule;
    if (!accepts(output))
      abort(
        this.world,
        this.#audit,
        'output',
        `${brief(input)} returned ${brief(output)}, but the model expects ${expected}.`,
        origin,
      );
    this.history.push({
      ...place,
      atMs: this.now,
      kind: 'return',
      output: this.#copy(output, 'the output', 'record'),
    });
    const bad = this.#run.badPrefix;
    if (this.history.length === bad?.length) fail(this.world, this.#audit, bad.violation);
    return output;
  }

  #recordCall(input: unknown): Pick<Entry, 'id' | 'node'> & { readonly kind: string } {
    const { id: node, method = 'record' } = this.callee ?? {};
    const place = { id: String(this.history.length), node };
    this.history.push({ ...place, atMs: this.now, kind: 'call', client: node ?? 'test', input });
    const kind = kindOf(input) ?? method;
    const where = node === undefined ? '' : `on ${node} or elsewhere, `;
    const message = `The model checked nothing about ${kind}, because it never returned ${where}in any seed.`;
    const origin = this.#audit.here();
    // A script may drop a write's reply on purpose, and then look for its effect.
    const isUnchecked = (): boolean => this.#hasRandomFaults || !isReadBack(this.history, input);
    this.#audit.suspect({ name: `no result of ${kind}`, message, node, origin }, isUnchecked);
    if (this.#model && isBlindWrite(this.#model, input)) this.#audit.suspect({ ...NO_READ, origin });
    else this.#audit.cleared.add(NO_READ.name);
    return { ...place, kind };
  }

  invariant(name: string, holds: Condition): void {
    this.#invariants.push(this.#invariantOf(name, holds));
    this.#audit.suspect(withoutNodes(name, this.#audit.here()));
    this.checkInvariants();
  }

  #invariantOf(name: string, holds: Condition): Invariant {
    return { name, check: this.#conditions.prepare(name, holds), suspicion: withoutNodes(name).name };
  }

  checkInvariants(): void {
    for (const { name, check, suspicion } of this.#invariants) {
      const result = check();
      if (result === false) abort(this.world, this.#audit, name, `The invariant "${name}" doesn't hold.`);
      if (result === true) this.#audit.cleared.add(suspicion);
    }
  }

  async until(name: string, holds: Condition, options: { withinMs?: number } = {}): Promise<void> {
    checkCallOptions(this.#audit, 'until', options, ['withinMs']);
    const { withinMs = WAIT_MS } = options;
    const message = `The test waited ${withinMs} ms for "${name}", but it didn't happen.`;
    const problem = withoutNodes(name, this.#audit.here());
    const check = this.#conditions.prepare(name, holds);
    let result: boolean | 'vacuous' = false;
    const isMet = (): boolean => {
      result = this.#starting().length === 0 && check();
      return result === 'vacuous' ? this.#audit.isIntended(problem.name) : result;
    };
    const violation = (): Violation => {
      if (result === 'vacuous') this.#audit.report(problem);
      const starting = this.#starting()
        .map((id) => ` ${id} is still starting.`)
        .join('');
      return {
        kind: 'liveness',
        property: name,
        message: message + starting,
        declared: { headline: 'no progress' },
      };
    };
    // The simulator can't see this missing `await` if random faults keep the run going after the script.
    const unawaited = notAwaited(name, problem.origin);
    const fromMs = this.now;
    this.#audit.suspect(unawaited, () => this.#hasRandomFaults && fromMs === this.scriptEndMs);
    await this.world.until(isMet, { withinMs, violation });
    this.#audit.cleared.add(unawaited.name);
  }

  override quiet(options?: Partial<Quiet>): Promise<void> {
    const [call] = this.pending;
    const busy = this.repeats.size > 0 ? 'repeat()' : call && `${call.label} on ${call.id}`;
    return this.quietCalls.run(options, busy, async (period, undone) => {
      await this.faults;
      for (const id of this.world.nodes) if (period.without?.includes(id) !== true) this.#repair(id);
      await this.keepQuiet(period, undone);
    });
  }

  /** `keepQuiet` would do this too, but behind the back of our records. */
  #repair(id: NodeId): void {
    if (this.#paused.has(id)) this.resume(id);
    if ((this.bends.get(id)?.rate ?? 1) !== 1) this.bendClock(id, { rate: 1 });
  }

  protected override quietNetwork(): NetworkModel {
    return this.#usual.network;
  }

  protected override quietDisk(): DiskModel {
    return this.#usual.disk;
  }

  override repeat(ms: number, ...bodies: readonly (() => Promise<unknown>)[]): Promise<void> {
    const call = { endMs: this.now + ms };
    this.repeats.add(call);
    const isWorkload =
      this.recovery.healedAtMs === undefined &&
      this.faultsDueMs !== undefined &&
      this.now + ms >= this.faultsDueMs;
    const running =
      isWorkload && bodies.length > 0
        ? this.#repeatUntilRecovered(this.now + ms, bodies)
        : super.repeat(ms, ...bodies);
    return running.finally(() => this.repeats.delete(call));
  }

  async #repeatUntilRecovered(endMs: number, bodies: readonly (() => Promise<unknown>)[]): Promise<void> {
    const { recovery } = this;
    this.hasWorkload = true;
    const loop = async (body: () => Promise<unknown>): Promise<void> => {
      for (;;) {
        const fromMs = this.now;
        const healedForMs = fromMs - (recovery.healedAtMs ?? Infinity);
        await body();
        if (this.now === fromMs) await this.sleep(1);
        const [problem] = recovery.unanswered;
        if (problem === undefined && healedForMs >= AFTER_FAULTS_MS.least && this.now >= endMs) return;
        if (problem !== undefined && healedForMs >= AFTER_FAULTS_MS.most) return this.#audit.report(problem);
      }
    };
    await Promise.all(bodies.map(loop));
  }

  async healed(): Promise<void> {
    await this.faults;
    await this.started();
  }

  /** Waits until each of these nodes is either running or down. */
  async started(ids = this.world.nodes): Promise<void> {
    await this.world.until(() => this.#starting(ids).length === 0, {
      withinMs: WAIT_MS,
      everyMs: 1,
      violation: () => {
        const { message, origin } = this.#endlessStart(ids);
        return this.#audit.at(origin, { kind: 'liveness', property: 'progress', message });
      },
    });
  }

  /** Called after the script. Invariants skip a node that is starting, so it must not stay that way. */
  async finishRestarts(): Promise<void> {
    const ids = this.#starting();
    if (ids.length === 0 || this.#audit.isIntended(ENDLESS_RESTART)) return;
    // The node may be waiting for another one. We undo the script's faults, on which its invariants may depend.
    this.#invariants.length = 0;
    this.heal();
    for (const id of this.#paused) this.resume(id);
    this.restart(...this.world.nodes);
    await this.world.until(() => this.#starting(ids).length === 0, {
      withinMs: WAIT_MS,
      violation: () => {
        const problem = this.#endlessStart(ids);
        return this.#audit.at(problem.origin, {
          ...violationOf(problem, this.#audit.intended),
          kind: 'liveness',
        });
      },
    });
  }

  #endlessStart(ids: readonly NodeId[]): Problem {
    const starting = this.#starting(ids);
    const [node = ''] = starting;
    const message =
      `The function that starts ${starting.join(', ')} didn't return within ${WAIT_MS} ms. ` +
      'Start long tasks without awaiting them.';
    return { name: ENDLESS_RESTART, message, node, origin: this.#audit.lastHostUse.get(node) };
  }

  #starting(ids = this.world.nodes): NodeId[] {
    return ids.filter((id) => this.isUp(id) && this.world.driver(id) === undefined);
  }

  isUp(id: NodeId): boolean {
    return this.world.isUp(id);
  }

  override crash(...ids: readonly NodeId[]): void {
    this.hasCrashed ||= ids.length > 0;
    for (const id of ids) if (this.#run.rejections.allowsCrash(id)) super.crash(id);
    for (const call of this.pending) if (ids.includes(call.id)) call.reject(new Interrupted());
  }

  override restart(...ids: readonly NodeId[]): void {
    for (const id of ids) super.restart(id);
  }

  readonly pause = (id: NodeId): void => {
    this.world.pause(id);
    this.#paused.add(id);
  };

  readonly resume = (id: NodeId): void => {
    this.world.resume(id);
    this.#paused.delete(id);
  };

  bendClock(id: NodeId, bend: Parameters<Cluster['bendClock']>[1]): void {
    checkCallOptions(this.#audit, 'bendClock', bend, ['skewMs', 'rate']);
    this.world.bendClock(id, bend);
    const { skewMs = 0, rate = 1 } = this.bends.get(id) ?? {};
    this.bends.set(id, { skewMs: skewMs + (bend.skewMs ?? 0), rate: bend.rate ?? rate });
  }

  protected override get peers(): readonly NodeId[] {
    return this.servers;
  }
}

function notAwaited(name: string, origin: unknown): Problem {
  const message = `The script didn't wait for "${name}", which never happened. Is an \`await\` missing?`;
  return { name: `no await for ${name}`, message, origin };
}
