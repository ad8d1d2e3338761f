import type { NodeId } from '@lockstep/api';
import type { ScriptWorld } from '@lockstep/test-harness/suite';
import { timeLeft } from '../../../run/time-limit.ts';
import type { StoreRun } from '../run.ts';
import type { Request, Tally } from './replica.ts';
import { broken } from './words.ts';

/** MIT's tester tries all servers at this interval, and for this long. */
const [RETRY_MS, GIVE_UP_MS] = [50, 10_000];
/** MIT waits this long for the counters. For a call of `Submit`, it has only the limit of the whole test. */
const STALL_MS = 31_000;
const POLL_MS = 10;
const LIVENESS = { kind: 'liveness' } as const;

/** A call of `Submit`. It has a result once it has returned. */
export interface Call {
  isOK?: boolean;
}

/** The servers of a test of `rsm`. As in MIT's tests, calls of `Submit` bypass the network. */
export class Group {
  readonly world: ScriptWorld;
  readonly run: StoreRun;
  /** The latest server that has returned OK. */
  leader: NodeId;
  readonly #tally: Tally;
  /** The latest term whose leader has got a request. */
  #term = 0;

  constructor(world: ScriptWorld, run: StoreRun, tally: Tally) {
    this.world = world;
    this.run = run;
    this.leader = world.servers[0] ?? '';
    this.#tally = tally;
  }

  /** Starts the servers that are down, and waits until `MakeRSM` has returned on all. */
  async start(): Promise<void> {
    const { world } = this;
    for (const node of world.servers) if (!world.isUp(node)) world.restart(node);
    const withinMs = timeLeft(world, STALL_MS);
    for (const node of world.servers)
      await world.until(() => world.driver(node), {
        withinMs,
        violation: () => broken('progress/MakeRSM', { node, seconds: withinMs / 1000 }, LIVENESS),
      });
  }

  /** Shuts all servers down, and starts them again after a pause. */
  async restart(pauseMs: number): Promise<void> {
    for (const node of this.world.servers) this.world.crash(node);
    await this.world.sleep(pauseMs);
    await this.start();
  }

  /** Begins concurrent calls of `Submit` on one server. */
  async begin(node: NodeId, request: Request, count: number): Promise<Call[]> {
    const calls = Array.from({ length: count }, (): Call => ({}));
    const replica = this.#tally.replicas.get(node);
    await this.world.invoke(node, `Submit(${request})`, () => {
      for (const call of calls) void replica?.submit(request).then((isOK) => (call.isOK = isOK));
    });
    return calls;
  }

  /** Submits concurrent Incs to these servers until each has succeeded. */
  async increment(count = 1, servers = this.world.servers): Promise<void> {
    const { world } = this;
    this.#tally.incs += count;
    for (const untilMs = world.now + GIVE_UP_MS; world.now < untilMs; await world.sleep(RETRY_MS))
      for (const node of servers.toSorted((a, b) => Number(b === this.leader) - Number(a === this.leader))) {
        const lead = { kind: 'stall', sinceMs: world.now, waiting: [node] };
        this.#term = this.run.servers.get(node)?.status.term ?? 0;
        const calls = await this.begin(node, 'Inc', count);
        const withinMs = timeLeft(world, STALL_MS);
        await world.until(() => calls.every((call) => 'isOK' in call), {
          withinMs,
          violation: () =>
            broken(this.#stallOn(node), { node, seconds: withinMs / 1000 }, { ...LIVENESS, lead }),
        });
        count = calls.filter(({ isOK }) => isOK === false).length;
        if (count === 0) return void (this.leader = node);
      }
    world.fail(broken('progress/rejected', { seconds: GIVE_UP_MS / 1000 }, LIVENESS));
  }

  /** Chooses the sentence for a call of `Submit` that doesn't return. */
  #stallOn(node: NodeId): `progress/${'missed' | 'new term' | 'Submit'}` {
    const replica = this.#tally.replicas.get(node);
    if (replica?.hasExecutedAll === true) return 'progress/missed';
    return (replica?.go.status.term ?? 0) > this.#term ? 'progress/new term' : 'progress/Submit';
  }

  /** Waits until these servers have executed every Inc that has succeeded. */
  async converge(servers = this.world.servers): Promise<void> {
    const expected = Math.max(...this.#tally.results);
    const { world, run } = this;
    const counterOf = (node: NodeId): number => this.#tally.replicas.get(node)?.counter ?? 0;
    for (const untilMs = world.now + STALL_MS; ; await world.sleep(POLL_MS)) {
      const node = servers.find((one) => counterOf(one) < expected);
      if (node === undefined) return;
      const values = { node, counter: counterOf(node), expected, seconds: STALL_MS / 1000 };
      if (world.now > untilMs) world.fail(broken('progress/counter', values, LIVENESS));
      // After an unlucky election, even a correct leader commits an old entry only together with a new one.
      for (const [server, { status }] of run.servers)
        if (status.isLeader && status.term > this.#term) {
          this.#term = status.term;
          await this.begin(server, 'Null', 1);
        }
    }
  }

  /** Submits Incs one at a time, and waits for all servers after each. */
  async count(incs: number): Promise<void> {
    for (let i = 0; i < incs; i++) {
      await this.increment();
      await this.converge();
    }
  }

  /** Disconnects the leader, and returns the other servers. */
  isolateLeader(): NodeId[] {
    this.world.network.disconnect(this.leader);
    return this.world.servers.filter((node) => node !== this.leader);
  }
}
