import type { NodeId } from '@lockstep/api';
import { Cluster } from '@lockstep/lab-raft/cluster';
import type { Driver } from '@lockstep/lab-raft/driver';
import { STATE_BYTES } from '@lockstep/lab-raft/numbers';
import { labrpc } from '@lockstep/test-harness/faults';
import type { ScriptWorld } from '@lockstep/test-harness/suite';
import type { Capability } from '../../rules.ts';
import { advise, pendingGetStateOn } from '../../run/judging.ts';
import { savedBytes } from '../../run/gob-size.ts';
import { DEADLOCK_MS } from '../../run/watchdog.ts';
import { broken } from '../../run/words.ts';
import type { RaftRun } from './run.ts';

/** Twice MIT's time for an agreement, because our faults may have left long logs to repair. */
const PATIENT = { retry: true, withinMs: 20_000 };
/** Together, these are more entries than fit into MIT's limit on Raft's state. */
const [BATCHES, BATCH] = [20, 10];
const POLL_MS = 10;

/** Runs the lab's scripts as the tester of the solution's year would. */
export class CourseCluster extends Cluster {
  readonly #run: () => RaftRun;

  constructor(world: ScriptWorld<Driver>, run: () => RaftRun) {
    super(world);
    this.#run = run;
  }

  override async agree(...[operation, expected, options]: Parameters<Cluster['agree']>): Promise<number> {
    try {
      return await super.agree(operation, expected, options);
    } catch (error) {
      if (options?.retry !== false || !this.#run().year.alwaysRetries) throw error;
      return super.agree(operation, expected, { retry: true });
    }
  }

  /** MIT's tests have no quiet period, so a test with one of their names has none here. */
  override async quietInStages(...options: Parameters<Cluster['quietInStages']>): Promise<void> {
    if (this.#run().isLenient?.() === true) await super.quietInStages(...options);
  }

  /** In our own tests, the other servers may have elected a leader, and committed its no-op at this index. */
  override checkNotCommitted(index: number): void {
    const run = this.#run();
    const isNoOp = (node: NodeId): boolean => run.noOps.has(this.world.driver(node)?.appliedAt(index) ?? '');
    if (run.isLenient?.() !== true || !this.appliedBy(index).every(isNoOp)) super.checkNotCommitted(index);
  }

  override stateBytes(node: NodeId): number {
    return savedBytes(this.#run().servers.get(node), 'state');
  }

  /** `Snapshot` may return before it saves. A Raft that never saves one fails {@link checkBasics}. */
  override shareOfSnapshotKept(): number {
    return 1;
  }

  override async checkTerms(): Promise<number> {
    const term = await super.checkTerms();
    const { year, termOffset } = this.#run();
    return year.checksFirstTerm ? term - termOffset : term;
  }

  /** Our scripts use a server's latest status, where MIT's tester would hang. So the watchdog must get its time. */
  async waitForGetState(): Promise<void> {
    const run = this.#run();
    const untilMs = this.world.now + DEADLOCK_MS;
    for (const node of this.connected.filter(
      (one) => this.world.isUp(one) && run.servers.get(one)?.hasBooted !== false,
    )) {
      const look = pendingGetStateOn(run, node);
      while (!look.hasReturned() && this.world.now <= untilMs) await this.world.sleep(POLL_MS);
    }
  }

  /** Fails unless the Raft has this ability on a reliable network. */
  async checkBasics(needs: Capability): Promise<void> {
    this.network.use(labrpc());
    if (needs === 'elect') return this.#checkElections();
    await this.agree('without faults', this.connected.length, PATIENT);
    if (needs === 'commit') return;
    if (needs === 'snapshot') await this.#checkCompaction();
    this.crash(...this.servers);
    this.restart(...this.servers);
    await this.agree('after a restart', this.size, PATIENT);
  }

  async #checkElections(): Promise<void> {
    const leader = await this.checkOneLeader();
    if (this.connected.length - 1 <= this.size / 2) return;
    this.disconnect(leader);
    await this.checkOneLeader();
  }

  /** Leaves one follower so far behind that it needs a snapshot. */
  async #checkCompaction(): Promise<void> {
    const away = this.size > 2 ? [this.after(await this.checkOneLeader(), 1)] : [];
    this.crash(...away);
    for (let batch = 0; batch < BATCHES; batch++) {
      const leader = await this.waitForLeader();
      for (let i = 1; i < BATCH; i++) await this.start(leader, `${batch}.${i}`);
      await this.agree(`batch ${batch}`, this.size - away.length, PATIENT);
    }
    const node = await this.checkOneLeader();
    if (this.#run().servers.get(node)?.saved.snapshot === '')
      this.world.fail(broken('snapshot kept/never', { node }, { kind: 'budget' }));
    this.world.bound('bytes of Raft state on disk', this.stateBytes(node), { atMost: STATE_BYTES - 1 });
  }
}

/** For the tests in which MIT doesn't compare the servers' terms. */
export class ClusterWithAnyTerms extends CourseCluster {
  override checkTerms(): Promise<number> {
    return super.checkTerms().catch((error: unknown) => {
      advise(this.world, error);
      return Math.max(...this.connected.map((node) => this.termOf(node)));
    });
  }
}
