import type { NodeId } from '@lockstep/api';
import { Cluster, STALL_MS, type AbandonedWrite } from '@lockstep/lab-reshard/cluster';
import type { Driver, Snapshot } from '@lockstep/lab-reshard/driver';
import { CONFIGURATIONS } from '@lockstep/lab-reshard/names';
import { MAX_LOG_BYTES } from '@lockstep/lab-reshard/settings';
import type { Workload } from '@lockstep/lab-reshard/workload';
import type { ScriptWorld, Violation } from '@lockstep/test-harness/suite';
import { advise, NOT_IMPLEMENTED, persistedStateOf } from '../../run/judging.ts';
import { timeLeft } from '../../run/time-limit.ts';
import { GO } from '../../run/words.ts';
import { checkLog } from '../kv/limits.ts';
import { NOTATION, type Client, type GoCaller } from './client.ts';
import { keysInYear } from './names.ts';
import type { ShardRun } from './run.ts';
import type { Server } from './server.ts';
import { broken } from './words.ts';

/** After this long, we check whether a call waits for the skeleton. During an election, replies may be empty too. */
const SKELETON_MS = 6000;
/** With their pauses, this many attempts at a Put take 30 s. */
const MAX_ATTEMPTS = 25;

/** The machines of a solution in Go, with the verdicts that follow MIT's tester. */
export class GoCluster extends Cluster {
  override readonly run: ShardRun;
  readonly notation = NOTATION;

  constructor(world: ScriptWorld<Driver>, run: ShardRun) {
    super(world, run);
    this.run = run;
  }

  override keys(set = 0): string[] {
    return keysInYear(this.run.year, set);
  }

  override caller(node: NodeId, source = CONFIGURATIONS): GoCaller {
    return { ...super.caller(node), source };
  }

  override client(node: NodeId): Client {
    return this.world.driver(node) as Client;
  }

  snapshotOn(node: NodeId): Snapshot {
    const { snapshot } = persistedStateOf(this.run, node);
    return { id: snapshot, bytes: snapshot.length };
  }

  missingSnapshot(node: NodeId, writes: number, hadSnapshot: boolean): Violation {
    if (hadSnapshot) return broken('snapshot kept/erased', { node }, { kind: 'budget' });
    return broken('snapshot kept/never', { node, writes, max: MAX_LOG_BYTES }, { kind: 'budget' });
  }

  /** MIT's model rejects a Put that gives up, but its handout can be read to allow one while the shard moves. */
  async judgeGivingUp(write: AbandonedWrite, attempt: number): Promise<void> {
    const { world } = this;
    if (attempt === MAX_ATTEMPTS) world.fail(GO.broken('contract/ErrMaybe', write));
    await this.asAdvice(() => world.fail(broken('Put gives up/ErrMaybe', write, { kind: 'liveness' })));
  }

  /** In 2026, MIT's tester asks the clerk which server to shut down. */
  override async checkClerk(load: Workload): Promise<void> {
    if (!this.run.year.hasProcesses) return;
    const [key = ''] = load.keys;
    const clerk = await load.reader(key);
    await load.put(clerk, key);
    const leader = await this.end(
      await this.begin(clerk.node, 'GetClerk(1)', () => this.client(clerk.node).cachedLeader(clerk)),
    );
    if (leader === null) return this.world.fail(broken('contract/GetClerk', {}));
    if (!(leader in this.servers(1))) this.world.fail(broken('contract/Leader', { leader }));
  }

  /** Checks the size of Raft's state, or that there are no snapshots if `maxraftstate` is -1. */
  async checkLogs(...gids: readonly number[]): Promise<void> {
    const { world, run } = this;
    for (const node of this.servers(...gids))
      await checkLog(world, run, node, world.settings['hasSnapshots'] === true);
  }

  /** Fails as "not implemented" if the servers that a client has called behave like the skeleton. */
  checkBegun(node: NodeId): void {
    const { world, run } = this;
    const { isBlank } = this.client(node);
    const groups = [...isBlank].filter(([gid]) => gid !== CONFIGURATIONS).map(([, blank]) => blank);
    if (isBlank.get(CONFIGURATIONS) === true && run.configs.keys().every((number) => number === 0))
      world.fail(
        broken('not implemented/handlers', { servers: this.servers(CONFIGURATIONS) }, NOT_IMPLEMENTED),
      );
    if (groups.length > 0 && !groups.includes(false) && run.answers === 0)
      world.fail(broken('not implemented/groups', {}, NOT_IMPLEMENTED));
    const isSilent = run.started.values().every((one) => world.counters(one, 'raft').calls === 0);
    if (isSilent && world.now > SKELETON_MS && run.started.size > 1)
      world.fail(GO.broken('not implemented/silent', {}, NOT_IMPLEMENTED));
  }

  /** Runs a part of a test in which slow progress and high costs are only advice. */
  async asAdvice(script: () => unknown): Promise<void> {
    try {
      await script();
    } catch (error) {
      advise(this.world, error);
    }
  }

  protected eraseAtNextBoot(nodes: readonly NodeId[]): Promise<void> {
    for (const node of nodes) this.run.destroyed.add(node);
    return Promise.resolve();
  }

  /** A Go program is expensive to simulate, so a server does nothing until the test needs it. */
  protected override async launch(node: NodeId): Promise<void> {
    if (!this.run.started.has(node))
      await this.world.invoke(node, 'start', (server) => void (server as Server).start());
  }

  protected override checkWait(node: NodeId, waitedMs: number): void {
    if (waitedMs > SKELETON_MS) this.checkBegun(node);
  }

  /** Up to 2024, the groups' polls fill the controller's log, so two minutes would take far too long to simulate. */
  protected override get stallMs(): number {
    return this.run.year.hasVersions ? timeLeft(this.world, STALL_MS) : STALL_MS;
  }
}
