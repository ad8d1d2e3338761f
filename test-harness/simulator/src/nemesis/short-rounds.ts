import type { NodeId } from '@lockstep/api';
import type { DiskModel } from '../faults/disk-model.ts';
import { disk } from '../faults/disk.ts';
import type { Arrival } from '../suite/arrival.ts';
import type { ScriptWorld } from '../suite/types.ts';
import { say } from '../suite/words.ts';
import { formatMs } from '../text/index.ts';
import { cut, mend } from './cuts.ts';
import type { Role, RoundFault, RoundFaultKind, ShortRound } from './round-plan.ts';
import { leaderAmong, RoundWork, type Workload } from './round-work.ts';

/*
 * A deep bug needs several unlucky events in a row, and a cluster that recovers between faults repairs the damage of
 * each. Here it never recovers. In each round a bare majority is cut off from the other servers. The round ends after
 * a few arrivals, so it can stop in the middle of an election or a write. Nothing here knows a protocol.
 */

/** What {@link playShortRounds} needs to know about a system. */
export interface RoundsOptions extends Workload {
  /** The servers among which majorities form. Other machines keep all their links. */
  readonly servers: readonly NodeId[];
  /** The servers' disk when it isn't slow. */
  readonly disk: DiskModel;
  /** Called at the start of each round, for faults on other machines. */
  onRound?(majority: readonly NodeId[]): void;
}

/** Long enough for a server to read its disk and set its timers. */
const BOOT_MS = 1;
/** Long enough for the messages in flight to arrive, and for their replies to be sent. */
const IN_FLIGHT_MS = 1;
/** Long enough for a server to accept a request, but not for a message to arrive. */
const ACCEPT_MS = 0.04;
/** The most messages that are late at a time. */
const MAX_LATE = 12;
/** If a member is paused or its write takes longer than `STALL_MS`, a round lasts at most `SHORT_MS`. */
const STALL_MS = 1000;
const SHORT_MS = 160;
const SLOWEST_READ_MS = 20;

/** A message that arrives at the start of this round, or later when its link is up. */
interface LateMessage {
  readonly round: number;
  readonly link: string;
  readonly kind: Arrival['kind'];
  readonly deliver: () => void;
}

type Roles = Readonly<Record<Role, readonly NodeId[]>>;

/** A round's faults, with the servers that they hit. */
type Hits = Partial<Record<RoundFaultKind, RoundFault & { readonly nodes: readonly NodeId[] }>>;

/**
 * Plays the rounds, and then ends all of their faults. Returns the number of rounds in which the system made progress.
 * It uses `ScriptWorld.watch`.
 */
export async function playShortRounds(
  world: ScriptWorld,
  rounds: Iterable<ShortRound>,
  options: RoundsOptions,
): Promise<number> {
  const player = new Player(world, options);
  let productive = 0;
  for (const round of rounds) {
    const before = options.progress();
    await player.play(round);
    if (options.progress() > before) productive++;
  }
  player.repair();
  return productive;
}

class Player {
  readonly #world: ScriptWorld;
  readonly #options: RoundsOptions;
  #number = 0;
  /** The server that handled the latest arrival comes first. */
  #majority: readonly NodeId[];
  #paused: readonly NodeId[] = [];
  #late: LateMessage[] = [];
  readonly #cutLinks = new Map<string, readonly [NodeId, NodeId]>();
  readonly #slowDisks = new Map<NodeId, { readonly lastRound: number; readonly writeMs: number }>();

  constructor(world: ScriptWorld, options: RoundsOptions) {
    this.#world = world;
    this.#options = options;
    this.#majority = options.servers.slice(0, Math.floor(options.servers.length / 2) + 1);
  }

  async play(round: ShortRound): Promise<void> {
    const [world, options] = [this.#world, this.#options];
    const writing = options.servers.filter((node) => world.isWriting?.(node));
    const roles = { ...nextRoles(options.servers, this.#majority, round), writing };
    const { majority } = roles;
    const hits = hitsOf(round, roles, leaderAmong(majority, options));
    this.#number++;
    this.#note(majority, hits);
    options.onRound?.(majority);
    if (hits.delay !== undefined) await this.#delay(hits.delay);
    const side = majority.filter((node) => hits.bridge?.nodes.includes(node) !== true);
    const links = this.#cut(side, roles.minority);
    this.#setDisks(hits['slow disk']);
    for (let i = 0; i < round.requests; i++) options.request?.();
    // The new members join after the restart, so that they find the servers ready.
    if (hits.crash !== undefined) await this.#restart(hits.crash.nodes);
    else if (round.requests > 0) await world.sleep(ACCEPT_MS);
    this.#mendAllBut(links);
    this.#pause(hits.pause?.nodes ?? []);
    const work = new RoundWork(world, options, round, majority);
    world.watch((arrival) => {
      if (!majority.includes(arrival.node) || !options.servers.includes(arrival.from ?? arrival.node)) return;
      if (hits.duplicate !== undefined && arrival.type === 'request') this.#keep(arrival, hits.duplicate);
      void work.count(arrival);
    });
    const isStalled = majority.some(
      (node) => this.#paused.includes(node) || (this.#slowDisks.get(node)?.writeMs ?? 0) > STALL_MS,
    );
    const withinMs = isStalled ? Math.min(SHORT_MS, round.withinMs) : round.withinMs;
    const ended = work.run(withinMs, hits.timeout?.nodes ?? []);
    this.#deliverLate();
    await ended;
    world.watch(undefined);
    this.#majority = majority.toSorted((a, b) => Number(b === work.last) - Number(a === work.last));
  }

  repair(): void {
    this.#world.note(say('rounds end', { at: formatMs(this.#world.now) }));
    this.#number = Infinity;
    this.#mendAllBut([]);
    this.#pause([]);
    this.#setDisks(undefined);
    this.#deliverLate();
  }

  #note(majority: readonly NodeId[], hits: Hits): void {
    const faults = Object.values(hits).map(({ kind, nodes }) =>
      say(`round/${kind}`, { nodes: nodes.toSorted() }),
    );
    const parts = [say('round/majority', { nodes: majority.toSorted() }), ...faults];
    this.#world.note(say('round', { number: this.#number, at: formatMs(this.#world.now), parts }));
  }

  #cut(side: readonly NodeId[], others: readonly NodeId[]): string[] {
    return side.flatMap((one) =>
      others.map((other) => {
        const link = linkOf(one, other);
        if (!this.#cutLinks.has(link)) cut(this.#world.network, [one], [other]);
        this.#cutLinks.set(link, [one, other]);
        return link;
      }),
    );
  }

  #mendAllBut(kept: readonly string[]): void {
    for (const [link, [one, other]] of this.#cutLinks) {
      if (kept.includes(link)) continue;
      mend(this.#world.network, [one], [other]);
      this.#cutLinks.delete(link);
    }
  }

  async #restart(nodes: readonly NodeId[]): Promise<void> {
    const running = nodes.filter((node) => this.#world.isUp(node));
    for (const node of running) this.#world.crash(node);
    for (const node of running) this.#world.restart(node);
    this.#paused = this.#paused.filter((node) => !running.includes(node));
    await this.#world.sleep(BOOT_MS);
  }

  #pause(nodes: readonly NodeId[]): void {
    for (const node of this.#paused) if (!nodes.includes(node)) this.#world.resume(node);
    for (const node of nodes) if (!this.#paused.includes(node)) this.#world.pause(node);
    this.#paused = nodes;
  }

  #setDisks(slow: Hits['slow disk']): void {
    const usual = this.#options.disk;
    for (const [node, { lastRound }] of this.#slowDisks) {
      if (lastRound >= this.#number) continue;
      this.#world.useDisk(node, usual);
      this.#slowDisks.delete(node);
    }
    const { nodes = [], writeMs = 0, rounds = 0 } = slow ?? {};
    for (const node of nodes) {
      const readMs = [0, Math.min(writeMs, SLOWEST_READ_MS)] as const;
      this.#world.useDisk(
        node,
        disk({ writeMs: [writeMs / 2, writeMs], readMs, survival: 0.3, order: usual.order }),
      );
      this.#slowDisks.set(node, { lastRound: this.#number + rounds, writeMs });
    }
  }

  #deliverLate(): void {
    const due = this.#late.filter(({ round, link }) => round <= this.#number && !this.#cutLinks.has(link));
    this.#late = this.#late.filter((message) => !due.includes(message));
    for (const { deliver } of due) deliver();
  }

  async #delay(fault: RoundFault): Promise<void> {
    this.#world.watch((arrival) => this.#keep(arrival, fault));
    await this.#world.sleep(IN_FLIGHT_MS);
    this.#world.watch(undefined);
  }

  /** Keeps a message between two servers, or a copy of it, for a later round. */
  #keep(arrival: Arrival, { kind, rounds = 0 }: RoundFault): void {
    const { node, from = '' } = arrival;
    const { servers } = this.#options;
    if (!servers.includes(from) || !servers.includes(node) || this.#late.length >= MAX_LATE) return;
    // Otherwise heartbeats would take all the places.
    if (kind === 'duplicate' && this.#late.some((other) => other.kind === arrival.kind)) return;
    const deliver = kind === 'delay' ? arrival.hold() : arrival.copy();
    this.#late.push({ round: this.#number + rounds, link: linkOf(from, node), kind: arrival.kind, deliver });
  }
}

function hitsOf({ faults, awaits }: ShortRound, roles: Roles, leader: NodeId | undefined): Hits {
  const hits: Hits = {};
  for (const fault of faults) {
    const nodes = roles[fault.role];
    if (nodes.length > 0) hits[fault.kind] = { ...fault, nodes };
  }
  const keepsLeader = leader !== undefined && hits.crash?.nodes.includes(leader) !== true;
  if (keepsLeader && awaits !== 'nothing' && awaits !== 'election') delete hits.timeout;
  return hits;
}

function linkOf(one: NodeId, other: NodeId): string {
  return one < other ? `${one} ${other}` : `${other} ${one}`;
}

/** Picks a round's majority, and the servers of its other roles. `previous` starts with the server that acted last. */
function nextRoles(
  servers: readonly NodeId[],
  previous: readonly NodeId[],
  { majority: change, pick }: ShortRound,
): Omit<Roles, 'writing'> {
  const rotated = (nodes: readonly NodeId[]): NodeId[] => {
    const by = pick % Math.max(1, nodes.length);
    return [...nodes.slice(by), ...nodes.slice(0, by)];
  };
  const [last, members] = [previous.slice(0, 1), rotated(previous.slice(1))];
  const absent = rotated(servers.filter((node) => !previous.includes(node)));
  const preferred = {
    same: [...members, ...last],
    swap: [...absent.slice(0, 1), ...rotated(previous)],
    'with last': [...absent, ...last, ...members],
    'without last': [...absent, ...members, ...last],
  };
  const majority = preferred[change].slice(0, previous.length);
  return {
    last,
    kept: majority.filter((node) => previous.includes(node)).slice(0, 1),
    joined: majority.slice(0, 1),
    majority,
    minority: servers.filter((node) => !majority.includes(node)),
  };
}
