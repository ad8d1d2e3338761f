import { copyOf, type NodeId } from '@lockstep/api';
import { BaseCluster } from '@lockstep/simulator/cluster';
import { Interrupted, type ScriptWorld, type Violation } from '@lockstep/simulator/suite';
import { brief, type Boot } from './boot.ts';
import type { BadPrefix, Entry } from './history.ts';
import { outputRule } from './outputs.ts';
import type { Cluster, Condition, RunningNodes, Simulation } from './types.ts';

const WAIT_MS = 10_000;

/** A call from the script that hasn't returned. */
interface PendingCall {
  readonly id: NodeId;
  readonly label: string;
  readonly reject: (error: unknown) => void;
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
  /** The node that the script called last. */
  callee: NodeId | undefined;
  readonly #invariants: [name: string, holds: Condition][];
  readonly #model: Simulation['model'];
  readonly #badPrefix: BadPrefix | undefined;
  #tokens = 0;
  #isInCondition = false;

  /** @param badPrefix ends the run where an earlier execution of it stopped being linearizable. */
  constructor(world: ScriptWorld<Boot>, { invariants = {}, model }: Simulation, badPrefix?: BadPrefix) {
    super(world);
    this.servers = world.servers;
    this.clients = world.nodes.slice(world.servers.length);
    this.#invariants = Object.entries(invariants);
    this.#model = model;
    this.#badPrefix = badPrefix;
  }

  get now(): number {
    return this.world.now;
  }

  token(): string {
    return `<${++this.#tokens}>`;
  }

  server(id: NodeId): object {
    return this.#remote(among(this.servers, 'server', id));
  }

  client(id: NodeId): object {
    return this.#remote(among(this.clients, 'client', id));
  }

  #remote(id: NodeId): object {
    const get = (_: object, name: string | symbol): unknown => {
      // With a method `then`, an `await` would mistake the node for a promise.
      if (typeof name === 'symbol' || name === 'then') return undefined;
      // The condition would compare a promise, and might hold forever.
      if (this.#isInCondition)
        throw new Error(`It can't call ${id} through cluster. Use the nodes in the condition's argument.`);
      return (...args: unknown[]) => this.#call(id, name, args);
    };
    return new Proxy({}, { get });
  }

  async #call(id: NodeId, name: string, given: readonly unknown[]): Promise<unknown> {
    this.callee = id;
    const args = given.map((value) => copyOf(value, `an argument of ${name}()`));
    const label = `${name}(${args.map(brief).join(', ')})`;
    if (this.#isStarting(id)) await this.started([id]);
    let call: PendingCall | undefined;
    const end = (): void => void (call && this.pending.delete(call));
    try {
      return await new Promise((resolve, reject) => {
        this.pending.add((call = { id, label, reject }));
        // The sleep makes the script continue in its own event, and not in the middle of the node's.
        const begin = (boot: Boot): void =>
          void boot
            .call(name, args, label)
            .finally(end)
            .finally(() => this.sleep(0))
            .then(resolve, reject);
        this.world.invoke(id, label, begin).catch(reject);
      });
    } catch (error) {
      if (!(error instanceof Interrupted)) throw error;
      throw new Interrupted(
        `${id} was down or crashed during ${label}. Catch this error, or call a client that retries.`,
      );
    } finally {
      end();
    }
  }

  async record<Result>(input: unknown, operation: () => Promise<Result>): Promise<Result> {
    if (this.#model === undefined) this.#abort('check', 'cluster.record() needs the option model.');
    if (typeof operation !== 'function')
      this.#abort('check', 'cluster.record() takes an input, and then a function.');
    const rule = outputRule(this.#model, input);
    if (typeof rule === 'string') this.#abort('check', rule);
    const copied = copyOf(input, 'the input');
    this.callee = undefined;
    const running = operation();
    const place = { id: String(this.history.length), node: this.callee };
    this.history.push({
      ...place,
      atMs: this.now,
      kind: 'call',
      client: place.node ?? 'test',
      input: copied,
    });
    const output = await running;
    const [expected, accepts] = rule;
    if (!accepts(output))
      this.#abort('output', `${brief(input)} returned ${brief(output)}, but the model expects ${expected}.`);
    this.history.push({ ...place, atMs: this.now, kind: 'return', output: copyOf(output, 'the output') });
    const bad = this.#badPrefix;
    if (this.history.length === bad?.length) this.#fail(bad.violation);
    return output;
  }

  invariant(name: string, holds: Condition): void {
    this.#invariants.push([name, holds]);
    this.checkInvariants();
  }

  checkInvariants(): void {
    for (const [name, holds] of this.#invariants)
      if (!this.#evaluate(name, holds)) this.#abort(name, `The invariant "${name}" doesn't hold.`);
  }

  async until(name: string, holds: Condition, { withinMs = WAIT_MS } = {}): Promise<void> {
    const message = `The test waited ${withinMs} ms for "${name}", but it didn't happen.`;
    await this.world.until(
      () => !this.world.nodes.some((id) => this.#isStarting(id)) && this.#evaluate(name, holds),
      {
        withinMs,
        violation: () => ({
          kind: 'liveness',
          property: name,
          message,
          declared: { headline: 'no progress' },
        }),
      },
    );
  }

  #evaluate(name: string, holds: Condition): boolean {
    if (typeof holds !== 'function') this.#abort('check', 'A condition needs a name, and then a function.');
    let result: unknown;
    try {
      this.#isInCondition = true;
      result = holds(this.#running());
    } catch (error) {
      const missing = this.world.nodes.filter((id) => this.world.driver(id) === undefined).join(', ');
      const hint =
        missing && error instanceof TypeError
          ? `. It doesn't get the nodes that are down or starting: ${missing}`
          : '';
      this.#abort(name, `The condition "${name}" threw ${brief(error)}${hint}`);
    } finally {
      this.#isInCondition = false;
    }
    if (typeof result === 'boolean') return result;
    const given = result instanceof Promise ? 'a promise' : brief(result);
    return this.#abort('check', `The condition "${name}" must return true or false, not ${given}.`);
  }

  #running(): RunningNodes {
    const nodesOf = (ids: readonly NodeId[]): unknown[] =>
      ids.flatMap((id) => this.world.driver(id) ?? []).map(({ node }) => node);
    return {
      servers: nodesOf(this.servers),
      clients: nodesOf(this.clients),
      server: (id) => this.world.driver(among(this.servers, 'server', id))?.node,
      client: (id) => this.world.driver(among(this.clients, 'client', id))?.node,
    };
  }

  #abort(property: string, message: string): never {
    return this.#fail({ kind: 'safety', property, message, declared: { headline: 'failed check' } });
  }

  /** Fails the run in a thread of its own too, so that the script can't catch the failure. */
  #fail(violation: Violation): never {
    // A state that depends on the clock, such as a lease, has changed since its node's last event.
    for (const id of this.world.nodes) this.world.driver(id)?.showState();
    const fail = (): never => this.world.fail(violation);
    void this.world.spawn(fail);
    return fail();
  }

  async healed(): Promise<void> {
    await this.faults;
    await this.started();
  }

  /** Waits until each of these nodes is either running or down. */
  async started(ids = this.world.nodes): Promise<void> {
    const starting = (): NodeId[] => ids.filter((id) => this.#isStarting(id));
    await this.world.until(() => starting().length === 0, {
      withinMs: WAIT_MS,
      everyMs: 1,
      violation: () => ({
        kind: 'liveness',
        property: 'progress',
        message:
          `The function that starts ${starting().join(', ')} didn't return within ${WAIT_MS} ms. ` +
          'Start long tasks without awaiting them.',
      }),
    });
  }

  #isStarting(id: NodeId): boolean {
    return this.isUp(id) && this.world.driver(id) === undefined;
  }

  isUp(id: NodeId): boolean {
    return this.world.isUp(id);
  }

  override crash(...ids: readonly NodeId[]): void {
    for (const id of ids) super.crash(id);
    for (const call of this.pending) if (ids.includes(call.id)) call.reject(new Interrupted());
  }

  override restart(...ids: readonly NodeId[]): void {
    for (const id of ids) super.restart(id);
  }

  readonly pause = this.world.pause;
  readonly resume = this.world.resume;

  bendClock(id: NodeId, bend: Parameters<Cluster['bendClock']>[1]): void {
    this.world.bendClock(id, bend);
    const { skewMs = 0, rate = 1 } = this.bends.get(id) ?? {};
    this.bends.set(id, { skewMs: skewMs + (bend.skewMs ?? 0), rate: bend.rate ?? rate });
  }

  protected override get peers(): readonly NodeId[] {
    return this.servers;
  }
}

function among(ids: readonly NodeId[], role: string, id: NodeId): NodeId {
  if (ids.includes(id)) return id;
  throw new RangeError(`There is no ${role} ${brief(id)}. Use ${ids.join(', ') || `the option ${role}`}.`);
}
