import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { labrpc } from '@lockstep/test-harness/faults';
import { formatMs, noteHeadroom } from '@lockstep/test-harness/suite';
import type { Violation } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { MachineBoundary } from '../../src/machine.ts';
import { INSTRUCTIONS_PER_MS } from '../../src/numbers.ts';
import { firstBackup } from '../../src/settings.ts';
import { QUICK_DISK_MS } from '../../src/storage.ts';
import { unfinishedWork } from '../../src/unfinished.ts';
import { broken, say } from '../../src/words.ts';
import { FAILOVER_MS, GONE_MS } from '../shared/limits.ts';
import { LIFETIME_MS, SMALL, WORKLOADS } from './requests.ts';
import type { Guest, Request } from './requests.ts';

/** The guest and the options of a world. */
export interface Setup {
  readonly guest: Guest;
  readonly maxLag: number;
  readonly maxWaiting: number;
}

/** The script polls at least this often, in ms. It starts out faster. */
const POLL_MS = 50;

/** A client resends its request after this long, in ms. */
const REPEAT_MS = 500;

/** The packets per ms in a flood. */
const FLOOD_BATCH = 10;

/**
 * The context that all steps share. It sends requests to the live server, and waits for the service. A wait has no
 * deadline, because the work may be large and the hardware slow. A wait fails if no machine runs and no packet is sent
 * for longer than the time limit for a failover.
 */
export class Stage {
  readonly cluster: Cluster;
  readonly setup: Setup;
  /** How much longer than a failover the service may stall, because of the current faults. In ms. */
  slackMs = 0;
  /** The period in which large messages from an earlier step's narrow channel may still arrive. */
  #inFlight = { fromMs: 0, untilMs: 0 };
  /** The servers that may be the backup, and the epoch in which we observed that. */
  #pair: { readonly epoch: number; readonly backups: readonly NodeId[] };
  #requests = 0;
  #onPoll: (() => void) | undefined;

  constructor(cluster: Cluster, setup: Setup) {
    this.cluster = cluster;
    this.setup = setup;
    const backup = firstBackup(cluster.world);
    this.#pair = { epoch: 1, backups: backup === undefined ? [] : [backup] };
  }

  /** The live server's machine. */
  get machine(): MachineBoundary | undefined {
    return this.cluster.world.driver(this.cluster.live)?.machine;
  }

  /** All servers but the live one. */
  get others(): readonly NodeId[] {
    return this.cluster.world.servers.filter((server) => server !== this.cluster.live);
  }

  /** The servers that may be the backup. It's empty unless the live server is known to have one. */
  get backups(): readonly NodeId[] {
    return this.#pair.epoch === this.cluster.storage.epoch ? this.#pair.backups : [];
  }

  /** Records that, until the next epoch, the backup is one of these servers. */
  hasBackup(backups: readonly NodeId[]): void {
    this.#pair = { epoch: this.cluster.storage.epoch, backups };
    this.cluster.storage.hasBackup(backups);
  }

  /** Records that the script no longer knows which server is the backup. */
  forgetBackup(): void {
    this.#pair = { ...this.#pair, backups: [] };
  }

  /** Sends a request without waiting for the answer. */
  send(request: Request = SMALL): void {
    if (request.kind !== 'again') this.#requests++;
    this.cluster.network.fromClient(WORKLOADS[this.setup.guest].packet(this.#requests, request), 0.1);
  }

  /** Sends `count` requests about as fast as a guest on a fast machine can serve them. */
  async stream(count: number, request: Request): Promise<void> {
    const eachMs = Math.max(
      0.15,
      (WORKLOADS[this.setup.guest].instructions + request.work) / INSTRUCTIONS_PER_MS,
    );
    const batch = Math.ceil(1 / eachMs);
    for (let sent = 0; sent < count; sent += batch) {
      for (let i = sent; i < Math.min(count, sent + batch); i++) this.send(request);
      await this.cluster.world.sleep(batch * eachMs);
      this.#poll();
    }
  }

  /**
   * Sends `count` packets that the guest ignores, much faster than {@link stream}. They fill the log and the server's
   * buffer, and are cheap to simulate. Does nothing for the echo guest, which would answer every packet.
   */
  async flood(count: number): Promise<void> {
    if (this.setup.guest === 'echo') return;
    for (let sent = 1; sent <= count; sent++) {
      this.send({ kind: 'junk', bytes: 4, work: 0 });
      if (sent % FLOOD_BATCH > 0 && sent < count) continue;
      await this.cluster.world.sleep(1);
      this.#poll();
    }
  }

  /** Records that messages sent before `fromMs` may need another `ms` to arrive. */
  hasInFlight(fromMs: number, ms: number): void {
    if (fromMs + ms > this.#inFlight.untilMs) this.#inFlight = { fromMs, untilMs: fromMs + ms };
  }

  /**
   * Waits until `unfinished` returns `undefined`. Until then, its result describes the work that is left.
   *
   * @param inFlight a period in which a stall is the channel's fault.
   */
  async until(unfinished: () => Sentence | undefined, inFlight = { fromMs: 0, untilMs: 0 }): Promise<void> {
    const { world, network } = this.cluster;
    const began = world.now;
    let last = { progress: this.#progress(), atMs: began };
    for (let why = unfinished(); why !== undefined; why = unfinished()) {
      const progress = this.#progress();
      if (progress !== last.progress) last = { progress, atMs: world.now };
      const waited = Math.round(world.now - last.atMs);
      const usualLimit = FAILOVER_MS + this.slackMs;
      const limit = usualLimit + Math.max(0, inFlight.untilMs - last.atMs);
      noteHeadroom('ms without progress', waited, limit);
      if (waited > limit) {
        // A server that keeps claiming its epoch isn't waiting for a message or a timer.
        const lead = this.cluster.storage.isStillClaiming(last.atMs)
          ? {}
          : { lead: this.stallSince(last.atMs) };
        world.fail(broken('availability/stalled', { waited, why }, { kind: 'liveness', ...lead }));
      }
      if (waited > usualLimit)
        network.observe({ kind: 'takeover-delayed', ms: Math.ceil(world.now - inFlight.fromMs) });
      await this.#pause(began);
    }
  }

  /** Waits for at most `withinMs` until `condition` holds, and returns whether it does. */
  async within(withinMs: number, condition: () => boolean): Promise<boolean> {
    const { world } = this.cluster;
    const began = world.now;
    while (!condition()) {
      if (world.now - began >= withinMs) return false;
      await this.#pause(began);
    }
    return true;
  }

  /** Waits until some server has won an epoch after `epoch`. */
  async successor(epoch: number): Promise<void> {
    const { storage } = this.cluster;
    // A failed server looks alive for as long as its messages keep arriving.
    await this.until(() => (storage.epoch > epoch ? undefined : this.#noSuccessor()), this.#inFlight);
  }

  /** Waits until the guest has served all requests, its packets have left, and its backup has caught up. */
  async drain(): Promise<void> {
    await this.until(() => this.unfinished() ?? this.#behind());
  }

  /** Waits until the guest's short-lived keys have expired. Returns false if its timer keeps it busy. */
  async untilKeysExpired(): Promise<boolean> {
    const isQuiet = await this.within(GONE_MS, () => (this.machine?.timerMs ?? 0) > LIFETIME_MS / 4);
    await this.drain();
    return isQuiet && (this.machine?.timerMs ?? 0) > LIFETIME_MS / 4;
  }

  /** Sends a request to an idle guest, and waits until the answer has left. */
  async ask(request: Request = SMALL): Promise<void> {
    const { world, network } = this.cluster;
    const before = network.sent;
    let askedMs = -Infinity;
    await this.until(() => {
      if (network.sent > before) return undefined;
      const why = this.unfinished();
      // Resend the request. If a server goes live a second time, its old `receive` call may consume the packet.
      if (why === undefined && world.now - askedMs > REPEAT_MS) {
        askedMs = world.now;
        this.send(request);
      }
      return why ?? say('no request', { live: this.cluster.live });
    });
  }

  /** Checks that the service finishes its work, and then answers a new request. */
  async serves(): Promise<void> {
    await this.drain();
    await this.ask();
    await this.drain();
  }

  /**
   * Runs `body`, which starts with an idle guest. Checks that the live server respects `maxWaitingPackets`, and that
   * the guest gets every packet in the end. With `isDrained` false, the packets may still be waiting.
   */
  async watchingPackets(isDrained: boolean, body: () => Promise<void>): Promise<void> {
    const { cluster } = this;
    const { epoch } = cluster.storage;
    const { live, waitingPackets: before } = cluster;
    const waiting = (): number => {
      const epochs = cluster.storage.epoch - epoch;
      if (cluster.live !== live || epochs > 1) return 0;
      // In each new epoch, a server may discard one packet: the one that its old `receive` call returns.
      return cluster.waitingPackets - before - epochs;
    };
    let [most, atMs] = [0, 0];
    this.#onPoll = () => {
      const count = waiting();
      if (count > most) [most, atMs] = [count, cluster.world.now];
    };
    await body();
    this.#onPoll = undefined;
    if (isDrained) {
      await this.until(() =>
        waiting() > 0 ? say('packets ungiven', { live: cluster.live, count: waiting() }) : undefined,
      );
    }
    cluster.world.bound('packets waiting for the guest', most, {
      atMost: this.setup.maxWaiting,
      why: say('most waiting', { live, at: formatMs(atMs) }),
      events: [{ atMs }],
    });
  }

  /** Slows down the machines of these servers, or restores their speed with 1. */
  slow(servers: readonly NodeId[], slowness: number): void {
    for (const server of servers) {
      const machine = this.cluster.world.driver(server)?.machine;
      if (machine !== undefined) machine.slowness = slowness;
    }
  }

  /** Makes the channel, the machines and the devices fast and reliable again. */
  speedUp(): void {
    const { world, network, storage } = this.cluster;
    world.network.use(labrpc());
    this.slow(world.servers, 1);
    network.confirmMs = 0;
    storage.claimMs = 0;
    storage.times = QUICK_DISK_MS;
    storage.failsEvery = undefined;
  }

  /** Returns what the live server has left to do, if anything. */
  unfinished(): Sentence | undefined {
    const isServed = this.machine !== undefined && this.cluster.storage.isHeld;
    return isServed ? unfinishedWork(this.cluster) : this.#noSuccessor();
  }

  /** Asks the harness to describe the calls since `sinceMs`. The guest's own timers don't explain a stall. */
  stallSince(sinceMs: number): NonNullable<Violation['lead']> {
    const { world } = this.cluster;
    const expectedTimerMs = world.servers.flatMap((server) => [
      ...(world.driver(server)?.machine.timersMs ?? []),
    ]);
    return { kind: 'stall', sinceMs, expectedTimerMs };
  }

  #behind(): Sentence | undefined {
    return this.lag <= 0 ? undefined : say('awaited/backup', { live: this.cluster.live });
  }

  #noSuccessor(): Sentence {
    return say('awaited/successor', { epoch: this.cluster.storage.epoch + 1 });
  }

  /** How many instructions the live machine is ahead of its backup. */
  get lag(): number {
    const { cluster, backups } = this;
    if (backups.length === 0 || !backups.every((server) => cluster.world.isUp(server))) return 0;
    return cluster.countOf(cluster.live) - Math.max(...backups.map((server) => cluster.countOf(server)));
  }

  /** Returns a number that changes whenever a machine runs or a new packet leaves. */
  #progress(): number {
    const { cluster } = this;
    return cluster.world.servers.reduce((sum, server) => sum + cluster.countOf(server), cluster.network.sent);
  }

  async #pause(began: number): Promise<void> {
    const { world } = this.cluster;
    await world.sleep(Math.min(POLL_MS, 0.25 + (world.now - began) / 10));
    this.#poll();
  }

  #poll(): void {
    const { world, live: node } = this.cluster;
    const [ahead, limit] = [this.lag, this.setup.maxLag];
    if (ahead > limit) world.fail(broken('bounded lag/ahead', { node, ahead, limit }, { kind: 'budget' }));
    this.#onPoll?.();
  }
}
