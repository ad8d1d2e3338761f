import type { NodeId } from '@lockstep/api';
import { labrpc } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { BaseCluster, crashAtWork, invokeWhenBooted } from '@lockstep/test-harness/services';
import type { Milestone, QuietOptions, Scenario } from '@lockstep/test-harness/services';
import {
  Interrupted,
  type ScriptWorld,
  type PendingWork,
  type Violation,
} from '@lockstep/test-harness/suite';
import type { Driver } from './driver.ts';
import { DiskClient } from './disk-client.ts';
import { GaugeClient } from './gauge-client.ts';
import { KvClients } from './kv-clients.ts';
import {
  BACK_OFF_MS,
  FAILOVER_MS,
  LOSS_MS,
  PER_SERVER_MS,
  REDUNDANT_MS,
  REPLICA_SCOPE,
  SETTLED_MS,
  SLOW_COPY_MS,
} from './numbers.ts';
import { firstBackup } from './settings.ts';
import type { Storage } from './storage.ts';
import { describeSuccessors } from './successors.ts';
import type { Switch } from './switch.ts';
import { undoneWork, type Period } from './undone.ts';
import { awaitedByClients } from './unfinished.ts';
import { broken } from './words.ts';

/** What a server can be cut off from. */
export type LinkTarget = 'peers' | 'clients' | 'storage';

/** The options of {@link Cluster.quiet}. */
export interface Quiet extends QuietOptions {
  /** Pass false before part D. A primary without a backup then needn't make one. */
  readonly needsBackup?: boolean;
  /** The links between the servers, which must lose nothing. By default they're fast. */
  readonly links?: NetworkModel;
}

/** Lets a test's script drive the servers and clients. It doesn't check safety. */
export class Cluster extends BaseCluster<Driver> {
  readonly network: Switch;
  readonly storage: Storage;
  /** Clients of the key/value guest. */
  readonly kv: KvClients;
  /** A client of the disk guest. */
  readonly disk: DiskClient;
  /** A client of the guest that counts arriving packets. */
  readonly gauge: GaugeClient;

  /** Set once a link has been cut. A correct primary may then hold a reply that a faulty one sends. */
  mayHoldReplies = false;
  /** True once a crash or a cut may have left the live server without a backup. */
  #mayBeAlone = false;
  /** True once a server has crashed that may have had the only copy of the guest. */
  #mayBeLost = false;
  /** The latest quiet period. */
  #period: Period & Pick<Quiet, 'links'> = { sinceMs: 0, withinMs: 0, needsBackup: true };

  constructor(world: ScriptWorld<Driver>) {
    super(world);
    this.network = world.devices['switch'] as Switch;
    this.storage = world.devices['storage'] as Storage;
    this.kv = new KvClients(world, this.network, () => awaitedByClients(this));
    this.disk = new DiskClient(this);
    this.gauge = new GaugeClient(this.network);
    const backup = firstBackup(world);
    if (backup !== undefined) this.storage.beginsWithBackup(backup);
  }

  /** The winner of the newest epoch. */
  get live(): NodeId {
    return this.storage.holder;
  }

  /** Returns the instruction count of a server's machine, or -1 while the server is down. */
  countOf(server: NodeId): number {
    return this.world.driver(server)?.machine.count ?? -1;
  }

  /** The other servers whose machines are at the live machine's count. */
  get followers(): NodeId[] {
    const { live } = this;
    const count = this.countOf(live);
    return this.world.servers.filter((server) => server !== live && this.countOf(server) === count);
  }

  /** Returns how many packets the guest has sent, according to a server's machine. */
  outputsOf(server: NodeId): number {
    return this.world.driver(server)?.machine.outputs ?? 0;
  }

  /**
   * Returns the number and size of the inputs to a server's machine. The server's log must contain at least these
   * inputs.
   */
  recordedBy(server: NodeId): {
    readonly events: number;
    readonly eventBytes: number;
    readonly packets: number;
    /** The size of the guest's own packets, which the log doesn't need. */
    readonly outputBytes: number;
  } {
    const machine = this.world.driver(server)?.machine;
    const { inputs = 0, bytes = 0, packets = 0 } = machine?.injected ?? {};
    return {
      events: inputs + (machine?.outputs ?? 0),
      eventBytes: bytes,
      packets,
      outputBytes: machine?.outputBytes ?? 0,
    };
  }

  /** How many packets the live server has taken from its network card in this boot but not yet injected. */
  get waitingPackets(): number {
    return this.network.takenBy(this.live) - this.recordedBy(this.live).packets;
  }

  /** The bytes sent over the logging channel so far. */
  get channelBytes(): number {
    return this.world.counters(undefined, REPLICA_SCOPE).bytes;
  }

  /** Waits until a server other than `before` is live. Fails with `violation` if none is. */
  async nextLive(before: NodeId = this.live, violation?: Violation): Promise<NodeId> {
    const limit = {
      withinMs: FAILOVER_MS,
      everyMs: 1,
      violation: () => violation ?? this.#nobodyLive(before),
    };
    return this.untilMilestone(() => (this.live === before ? undefined : this.live), limit, before);
  }

  /** Explains why no server is live. One may be acting as the primary of an epoch that it hasn't won. */
  #nobodyLive(before: NodeId): Violation {
    const values = { before, limit: FAILOVER_MS };
    for (const server of this.world.servers) {
      const epoch = this.world.driver(server)?.primaryIn;
      if (epoch === undefined || this.storage.winnerOf(epoch) === server) continue;
      // The cause is known, so the servers' messages during the wait would only distract from it.
      return { ...broken('availability/unearned', { server, epoch }, { kind: 'liveness' }), lead: undefined };
    }
    const rest = this.world.servers.filter((one) => one !== before);
    const others = describeSuccessors(rest.map((server) => [server, this.world.driver(server)?.role]));
    return broken('availability/none took over', { ...values, others }, { kind: 'liveness' });
  }

  /**
   * Waits until a server with a slow machine is live, and restores the machine's speed. Some designs claim the epoch
   * before they replay the rest of the log, and others after (§2.3), so the machine must not stay slow forever.
   */
  async slowlyLive(server: NodeId, before: NodeId): Promise<void> {
    const began = this.world.now;
    while (this.live === before && this.world.now < began + FAILOVER_MS) await this.world.sleep(1);
    await this.slowMachine(server, 1);
    const slow = broken('availability/fast again', { before, server }, { kind: 'liveness' });
    await this.nextLive(before, slow);
  }

  /** Crashes a server after `effects` more effects, or after a second if it's too idle. */
  async crashAtWork(server: NodeId, effects: number): Promise<void> {
    await crashAtWork(this.world, server, effects, 1_000);
  }

  /** Slows a server's machine down by a factor. */
  async slowMachine(server: NodeId, slowness: number): Promise<void> {
    await invokeWhenBooted(
      this.world,
      server,
      `slowness ${slowness}`,
      ({ machine }) => void (machine.slowness = slowness),
    );
  }

  /** Cuts a server off. */
  isolate(server: NodeId, ...from: readonly LinkTarget[]): void {
    if (from.includes('peers')) this.world.network.disconnect(server);
    if (from.includes('clients')) this.network.cut(server);
    if (from.includes('storage')) this.storage.cut(server);
  }

  override crash(server: NodeId): void {
    this.#mayBeLost ||= this.#mayBeAlone || this.storage.epoch > 1;
    this.#mayBeAlone = true;
    super.crash(server);
  }

  override cutLink(a: NodeId, b: NodeId): void {
    this.#mayBeAlone = true;
    this.mayHoldReplies = true;
    super.cutLink(a, b);
  }

  override beginScenario(): Scenario {
    this.kv.scenario = super.beginScenario();
    return this.kv.scenario;
  }

  /**
   * The contract covers one failure at a time. After one crash the other server must serve, so a restart could only
   * hide a missing failover. After a second failure, an answer is optional but must be right.
   */
  protected override async endAllFaults(): Promise<void> {
    this.kv.patienceMs = FAILOVER_MS + BACK_OFF_MS;
    this.kv.mayBeLost = this.#mayBeLost;
    if (this.#mayBeLost) await super.endAllFaults();
    else this.heal();
  }

  /** Reads a key after a scenario. It needs an answer unless the faults may have destroyed every copy of the guest. */
  async readIfAlive(client: number, key: string): Promise<void> {
    try {
      await this.kv.get(client, key);
    } catch (error) {
      if (!(error instanceof Interrupted)) throw error;
      this.network.observe({ kind: 'gave-up', text: 'no server is left that has the machine' });
    }
  }

  override milestones(): Milestone[] {
    const [first = ''] = this.world.servers;
    // After a cut, either server may win the test-and-set.
    return this.live === first || this.mayHoldReplies ? [] : [['nextLive', first]];
  }

  override heal(): void {
    this.world.network.heal();
    for (const server of this.world.servers) {
      this.network.mend(server);
      this.storage.mend(server);
    }
  }

  /**
   * Ends all faults, and silences the clients until the servers have done what they owe; see `undoneWork`. A server
   * that stays away is cut off from its devices too. If a spare has to become the backup, it is one afterward.
   */
  override quiet(options: Quiet = {}): Promise<void> {
    const { without = [], withinMs = this.recoveryMs, needsBackup = true } = options;
    const { world, network, storage } = this;
    this.#period = { ...options, sinceMs: world.now, withinMs, needsBackup };
    network.repair();
    storage.repair();
    for (const server of world.servers) {
      const machine = world.driver(server)?.machine;
      if (machine !== undefined) machine.slowness = 1;
    }
    // This heals all cuts at once, so the devices must be cut after it.
    const period = super.quiet(options);
    for (const server of without) if (world.isUp(server)) this.isolate(server, 'clients', 'storage');
    return network.silenceClients(needsBackup ? period.then(() => this.#confirmBackup(without)) : period);
  }

  override quietInStages(options: Omit<Quiet, 'without'> = {}): Promise<void> {
    return super.quietInStages(options);
  }

  /**
   * A machine with the right count may be an abandoned copy or a former primary, and a fresh copy isn't the backup
   * yet. So the quiet goes on for as long as the handout allows for making a backup.
   */
  async #confirmBackup(without: readonly NodeId[]): Promise<void> {
    const { world, storage } = this;
    const present = world.servers.filter((server) => !without.includes(server));
    const isServed = (): boolean => storage.isHeld && present.includes(this.live);
    if (!isServed() || storage.backups.length > 0 || present.length < 2) return;
    await world.uncut(async () => {
      await world.sleep(FAILOVER_MS + this.#searchMs);
      await world.quiet({ without, withinMs: this.#period.withinMs, undone: () => this.undone(present) });
    });
    if (isServed()) storage.hasBackup(this.followers.filter((server) => present.includes(server)));
  }

  /** There is no majority. The service can do without its spares and one of the pair, or without a crashed server. */
  override drawMinority(among: readonly NodeId[] = this.peers): NodeId[] {
    const { world, storage, live } = this;
    const down = among.filter((server) => !world.isUp(server));
    if (down.length > 0 || !storage.isHeld) return down;
    if (storage.backups.length > 0 && among.includes(live) && this.draw.chance(0.5)) return [live];
    const others = among.filter((server) => server !== live);
    return others.length === 0 ? [] : this.draw.sample(others, this.draw.integer(1, others.length));
  }

  protected override undone(present: readonly NodeId[]): PendingWork | undefined {
    return undoneWork(this, present, this.#period);
  }

  /** The limits add up: for lost messages, a back-off, a failover, and a copy over a slow link. */
  protected override get recoveryMs(): number {
    return LOSS_MS + BACK_OFF_MS + FAILOVER_MS + this.#searchMs + SLOW_COPY_MS;
  }

  /** How long a lone primary may take to make a backup, in ms. */
  get #searchMs(): number {
    return REDUNDANT_MS + PER_SERVER_MS * Math.max(0, this.world.servers.length - 2);
  }

  protected override quietNetwork(): NetworkModel {
    return this.#period.links ?? labrpc();
  }

  /** Fails if any server has won an epoch after `since`. */
  checkNobodyWentLive(since = 1, id: 'went on' | 'went live' = 'went on'): void {
    const epoch = since + 1;
    const [live, atMs] = [this.storage.winnerOf(epoch), this.storage.wonAt(epoch)];
    if (live === undefined || atMs === undefined) return;
    const lead = { kind: 'suspicion', node: live, atMs } as const;
    this.world.fail(broken(`stability/${id} needlessly`, { live }, { kind: 'liveness', lead }));
  }

  /** Lets pending work finish after all faults have ended. */
  async settle(): Promise<void> {
    await this.world.sleep(SETTLED_MS + 500);
  }
}
