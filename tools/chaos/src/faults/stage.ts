import type { NodeId, Random } from '@lockstep/api';
import type { DiskFault, FaultControls, Leader, ReplicaGroup, ShardMove } from '@lockstep/cluster';

/** The faults that the summary counts. */
export type CountedFault = 'kill' | 'stop' | 'cut' | 'disk fault' | 'group change' | 'rollback' | 'clone';

/** Receives a short description of each action, and its kind if it was a fault. */
export type Note = (what: string, fault?: CountedFault) => void;

/** What a {@link Stage} needs to know about its cluster. */
export interface StageParts {
  /** The servers of each replica group. */
  readonly groups: ReadonlyMap<string, readonly NodeId[]>;
  /** The front ends, by id. Only the ids are used. */
  readonly frontEnds: ReadonlyMap<NodeId, unknown>;
  readonly random: Random;
  readonly controls: FaultControls;
  readonly note: Note;
  /** Sends a `LOCKSTEP` command to the cluster, and returns its reply. */
  readonly command: (...args: string[]) => Promise<unknown>;
}

/** Tracks a running cluster and injects faults into it. In a sharded store, scenes act on one group at a time. */
export class Stage {
  readonly random: Random;
  readonly #controls: FaultControls;
  readonly #note: Note;
  readonly #up = new Set<NodeId>();
  readonly #paused = new Set<NodeId>();
  readonly #disks = new Map<NodeId, DiskFault>();
  /** For each process, the processes that it can't reach. Links are always cut in both directions. */
  readonly #cuts = new Map<NodeId, ReadonlySet<NodeId>>();
  readonly #groups: Map<string, readonly NodeId[]>;
  readonly #command: StageParts['command'];
  #whileMoving: (() => void) | undefined;
  readonly #frontEnds: StageParts['frontEnds'];
  readonly #leaders = new Map<string, Leader>();
  /** The group that scenes act on. */
  #group = '';
  #changed: () => void = () => undefined;

  constructor(parts: StageParts) {
    this.#groups = new Map(parts.groups);
    this.#command = parts.command;
    this.#frontEnds = parts.frontEnds;
    this.random = parts.random;
    this.#controls = parts.controls;
    this.#note = parts.note;
    this.nextGroup();
  }

  // ---- Cluster events ----

  /**
   * Reapplies the faults of a process that has restarted. Disk faults are cleared, because they could keep it from
   * starting.
   */
  started(id: NodeId): void {
    this.#disks.delete(id);
    this.#order(id);
  }

  /** Records that a process is up or has exited. */
  isUp(id: NodeId, isUp: boolean): void {
    if (isUp) this.#up.add(id);
    else this.#up.delete(id);
    this.#changed();
  }

  leads(group: string, leader: Leader | undefined): void {
    if (leader === undefined) this.#leaders.delete(group);
    else this.#leaders.set(group, leader);
    this.#changed();
  }

  /** Records that a group was added or removed. */
  runs({ name, servers }: ReplicaGroup, isRunning: boolean): void {
    if (isRunning) this.#groups.set(name, servers);
    else this.#groups.delete(name);
    this.#note(`${name} ${isRunning ? 'starts' : 'stops'}`, 'group change');
    this.leads(name, undefined);
  }

  moves({ shard, from, to, hasArrived }: ShardMove): void {
    this.#note(`shard ${shard} ${hasArrived ? 'has moved' : 'moves'} from group ${from} to group ${to}`);
    if (this.#whileMoving === undefined) return;
    this.#group = `group ${this.random.integer(0, 1) === 0 ? from : to}`;
    this.#whileMoving();
    this.#whileMoving = undefined;
  }

  // ---- Queries for scenes ----

  /** Picks a random group for the next scene. */
  nextGroup(): void {
    const names = [...this.#groups.keys()];
    this.#group = names[this.random.integer(0, names.length - 1)] ?? '';
  }

  /** The front ends. */
  get frontEnds(): readonly NodeId[] {
    return [...this.#frontEnds.keys()];
  }

  /** The servers of the current group. */
  get servers(): readonly NodeId[] {
    return this.#groups.get(this.#group) ?? [];
  }

  /** The current group's leader, if one is known. */
  get leader(): NodeId | undefined {
    return this.#leaders.get(this.#group)?.id;
  }

  /** Picks a random server other than these. If the group has no other, returns its first server. */
  other(...ids: readonly (NodeId | undefined)[]): NodeId {
    const rest = this.servers.filter((id) => !ids.includes(id));
    return rest[this.random.integer(0, Math.max(0, rest.length - 1))] ?? this.servers[0] ?? '';
  }

  wait(ms: number): Promise<void> {
    return new Promise((resolve) => setTimeout(resolve, ms));
  }

  /** Waits for a condition. Returns false on a timeout. */
  async until(isSo: () => boolean, withinMs: number): Promise<boolean> {
    const deadline = performance.now() + withinMs;
    while (!isSo()) {
      const left = deadline - performance.now();
      if (left <= 0) return false;
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, left);
        this.#changed = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    }
    return true;
  }

  /** True if all servers are up and every group has a leader. */
  get isWhole(): boolean {
    return this.#leaders.size === this.#groups.size && this.#all().every((id) => this.#up.has(id));
  }

  knowsUp(id: NodeId): boolean {
    return this.#up.has(id);
  }

  // ---- Faults ----

  kill(...ids: readonly NodeId[]): void {
    this.#note(`kill ${ids.join(' ')}`, 'kill');
    for (const id of ids) {
      this.#paused.delete(id);
      this.isUp(id, false);
      this.#controls.signal(id, 'SIGKILL');
    }
  }

  pause(id: NodeId): void {
    this.#note(`stop ${id}`, 'stop');
    this.#paused.add(id);
    this.#controls.signal(id, 'SIGSTOP');
  }

  resume(id: NodeId): void {
    if (!this.#paused.delete(id)) return;
    this.#note(`continue ${id}`);
    this.#controls.signal(id, 'SIGCONT');
  }

  /** Partitions these processes from all others. */
  isolate(...ids: readonly NodeId[]): void {
    this.#note(`cut off ${ids.join(' ')}`, 'cut');
    const rest = [...this.#all(), ...this.frontEnds].filter((id) => !ids.includes(id));
    for (const id of ids) this.#cut(id, rest);
    for (const id of rest) this.#cut(id, ids);
  }

  /** Cuts the link between two servers, and no others. */
  part(one: NodeId, other: NodeId): void {
    this.#note(`cut ${one} from ${other}`, 'cut');
    this.#cut(one, [other]);
    this.#cut(other, [one]);
  }

  disk(id: NodeId, fault: DiskFault): void {
    this.#note(`disk of ${id} ${fault === 'slow' || fault === 'full' ? 'is ' : ''}${fault}`, 'disk fault');
    this.#disks.set(id, fault);
    this.#order(id);
  }

  /**
   * Adds a group or removes a random one, and waits for the shards. Returns false if the cluster refuses.
   *
   * @param whileMoving called when the first shard starts moving. Its old or new owner is then the current group.
   */
  async changeGroups(change: 'add' | 'remove', whileMoving?: () => void): Promise<boolean> {
    const numbers = [...this.#groups.keys()].flatMap((name) => /\d+/.exec(name) ?? []);
    const which = change === 'add' ? [] : [numbers[Math.floor(this.random.uniform() * numbers.length)] ?? ''];
    this.#whileMoving = whileMoving;
    const reply = await this.#command(`${change}group`, ...which).catch((error: unknown) => error);
    this.#whileMoving = undefined;
    this.#note(String(reply));
    return !(reply instanceof Error);
  }

  /** Ends all faults. Killed processes restart on their own. */
  heal(): void {
    this.#note('heal');
    this.#cuts.clear();
    this.#disks.clear();
    for (const id of this.#paused) this.#controls.signal(id, 'SIGCONT');
    this.#paused.clear();
    for (const id of [...this.#all(), ...this.frontEnds]) this.#order(id);
  }

  #all(): NodeId[] {
    return [...this.#groups.values()].flat();
  }

  #cut(id: NodeId, from: readonly NodeId[]): void {
    this.#cuts.set(id, new Set([...(this.#cuts.get(id) ?? []), ...from]));
    this.#order(id);
  }

  #order(id: NodeId): void {
    const cutOff = [...(this.#cuts.get(id) ?? [])];
    this.#controls.order(id, { cutOff, disk: this.#disks.get(id) ?? 'none' });
  }
}
