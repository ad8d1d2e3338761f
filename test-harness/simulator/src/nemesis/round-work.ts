import type { NodeId } from '@lockstep/api';
import type { Arrival } from '../suite/arrival.ts';
import type { ScriptWorld } from '../suite/types.ts';
import type { ShortRound } from './round-plan.ts';

/** What short rounds may know about a system. All of it comes from the contract, so it holds for any design. */
export interface Workload {
  /** Returns a number that grows when the system gets work done, such as the count of finished operations. */
  progress(): number;
  /** Without this, a round that would wait for a leader waits for progress. */
  statusOf?(server: NodeId): { readonly term: number; readonly isLeader: boolean } | undefined;
  /** Gives the system one more request, unless its clients run by themselves. */
  request?(): void;
}

/** Without an arrival for this long, the servers are waiting for a timer. */
const QUIET_MS = 4;
const WRITE_POLL_MS = 30;
/** A server that has missed a term may need a second attempt to win. */
const ATTEMPTS = 2;
/** Long enough for a deposed leader to send a heartbeat, and so learn of the later term. */
const STEP_DOWN_MS = 150;
/** A round stops waiting after this many arrivals for each server of its majority. */
const MAX_ARRIVALS = 30;

/** Returns the leader of the latest term among these servers. */
export function leaderAmong(servers: readonly NodeId[], workload: Workload): NodeId | undefined {
  const term = latestTerm(servers, workload);
  return servers.find((node) => {
    const status = workload.statusOf?.(node);
    return status?.isLeader === true && status.term === term;
  });
}

function latestTerm(servers: readonly NodeId[], workload: Workload): number {
  return Math.max(...servers.map((node) => workload.statusOf?.(node)?.term ?? 0));
}

/** Lets one round's majority work, and decides when the round is over. */
export class RoundWork {
  /** The server that handled the latest arrival. */
  last: NodeId | undefined;
  readonly #world: ScriptWorld;
  readonly #workload: Workload;
  readonly #round: ShortRound;
  readonly #majority: readonly NodeId[];
  readonly #progressBefore: number;
  /** A leader counts only in a later term than this. */
  readonly #termBefore: number;
  #arrivals = 0;
  /** Set once the awaited event has happened. */
  #lastArrival: number | undefined;
  #hasLeader = false;
  /** Set while the round lasts. */
  #end: (() => void) | undefined;

  constructor(world: ScriptWorld, workload: Workload, round: ShortRound, majority: readonly NodeId[]) {
    this.#world = world;
    this.#workload = workload;
    this.#round = round;
    this.#majority = majority;
    this.#progressBefore = workload.progress();
    const hasTimeout = round.faults.some(({ kind }) => kind === 'timeout');
    const isLed = leaderAmong(majority, workload) !== undefined;
    this.#termBefore =
      isLed && round.awaits === 'election' && hasTimeout ? latestTerm(majority, workload) : -1;
  }

  /** Resolves right after the round's last arrival. `candidates` time out early. */
  async run(withinMs: number, candidates: readonly NodeId[]): Promise<void> {
    const ended = new Promise<void>((end) => (this.#end = end));
    this.#look();
    // A crash may have undone the later term, so that a deposed leader can go on.
    const isLed = this.#hasLeader && this.#workload.statusOf !== undefined;
    if (candidates.length > 0 && !isLed) void this.#world.spawn(() => this.#timeOut(candidates));
    await Promise.race([ended, this.#world.sleep(withinMs)]);
    this.#end = undefined;
  }

  /** Counts an arrival once its server has handled it. */
  async count(arrival: Arrival): Promise<void> {
    const wasIdle = arrival.type === 'disk' && !this.#isWriting(arrival.node);
    await arrival.handled();
    if (this.#end === undefined) return;
    this.last = arrival.node;
    this.#arrivals++;
    this.#look();
    if (this.#round.awaits === 'next write' && wasIdle && this.#isWriting(arrival.node))
      this.#lastArrival ??= this.#arrivals + this.#round.arrivals;
    if (this.#arrivals >= (this.#lastArrival ?? MAX_ARRIVALS * this.#majority.length)) this.#end();
  }

  #isWriting(node: NodeId): boolean {
    return this.#world.isWriting?.(node) === true;
  }

  #look(): void {
    if (this.#lastArrival !== undefined) return;
    const [workload, majority, { awaits, arrivals }] = [this.#workload, this.#majority, this.#round];
    if (awaits === 'nothing') return void (this.#lastArrival = arrivals);
    const isBlind = workload.statusOf === undefined;
    const hadLeader = this.#hasLeader;
    this.#hasLeader =
      isBlind ||
      (leaderAmong(majority, workload) !== undefined && latestTerm(majority, workload) > this.#termBefore);
    if (this.#hasLeader && !hadLeader) void this.#world.spawn(() => this.#request());
    const hasHappened =
      !isBlind && (awaits === 'leader' || awaits === 'election')
        ? this.#hasLeader
        : workload.progress() > this.#progressBefore;
    if (hasHappened) this.#lastArrival = this.#arrivals + arrivals;
  }

  async #request(): Promise<void> {
    for (const afterMs of this.#round.requestsAfterMs) {
      await this.#world.sleep(afterMs);
      if (this.#end === undefined) return;
      this.#workload.request?.();
    }
  }

  /** Waiting for real timeouts would cost many heartbeats, and leave the winner to chance. */
  async #timeOut(candidates: readonly NodeId[]): Promise<void> {
    const world = this.#world;
    const isDeposed = (node: NodeId): boolean =>
      this.#workload.statusOf?.(node)?.isLeader === true &&
      leaderAmong(this.#majority, this.#workload) !== node;
    const isBusy = (node: NodeId): boolean => this.#isWriting(node) || world.driver(node) === undefined;
    const isWaiting = (): boolean => this.#end !== undefined && !this.#hasLeader;
    if (this.#round.awaits !== 'nothing' && candidates.some(isDeposed)) {
      await world.sleep(STEP_DOWN_MS);
      if (!isWaiting()) return;
    }
    const others = this.#majority.filter((node) => node !== candidates[0]).map((node) => [node]);
    for (const nodes of [candidates, ...others].flatMap((some) => Array<typeof some>(ATTEMPTS).fill(some))) {
      for (const node of nodes) world.timeOut(node);
      for (let before = -1; before < this.#arrivals;) {
        before = this.#arrivals;
        await world.sleep(QUIET_MS);
      }
      // A slow disk would fall further behind with each election.
      while (isWaiting() && this.#majority.some(isBusy)) await world.sleep(WRITE_POLL_MS);
      if (!isWaiting() || this.#lastArrival !== undefined) return;
    }
  }
}
