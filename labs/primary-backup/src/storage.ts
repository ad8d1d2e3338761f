import type { DiskCompletion, DiskRequest, NodeId, TestAndSetAnswer } from '@lockstep/api';
import { SECTOR_BYTES } from '@lockstep/guest-machine';
import { TRACE } from '@lockstep/test-harness/services';
import type { DeferredAnswer, Device, DeviceContext, DeviceWorld } from '@lockstep/test-harness/suite';
import { HELD_UP_MS } from './numbers.ts';
import { Refusals } from './refusals.ts';
import { say } from './words.ts';

/** One boot of one server. */
interface Holder {
  readonly node: NodeId;
  readonly boot: number;
}

interface Pending {
  readonly request: DiskRequest;
  readonly by: Holder;
  readonly answer: DeferredAnswer;
}

/** What a disconnected server loses: its calls, or only the answers. */
export type Cut = 'calls' | 'answers';

/** The range from which a disk request's duration is drawn, in ms. */
export type DiskTimes = readonly [loMs: number, hiMs: number];

/** The duration of a request on a fast disk. */
export const QUICK_DISK_MS: DiskTimes = [0.2, 2];

/**
 * The storage that all servers share: the virtual disk, and an atomic test-and-set flag for each epoch. Requests take
 * a random time and are executed when they complete. When a server wins an epoch, all other servers' pending requests
 * are dropped.
 */
export class Storage implements Device {
  readonly hopUs = [60, 60] as const;
  readonly handlers;
  /** How long requests take from now on. */
  times: DiskTimes;
  /** No read takes longer than this, in ms. */
  longestReadMs = Infinity;
  /** If set, every nth request fails: it has no effect, and its completion reports the error. */
  failsEvery: number | undefined;
  /** How long the answer to a test-and-set takes, in ms. The call itself takes effect at once. */
  claimMs = 0;
  /** If set, it is asked at each call, and fails that one call by returning what is lost. */
  losesCall: ((request?: DiskRequest, node?: NodeId) => Cut | undefined) | undefined;
  readonly refusals = new Refusals('the shared storage cannot be reached');
  /** When each boot last repeated its claim of an epoch, in ms. A claim that was made once has `undefined`. */
  readonly #repeatedClaimsMs = new Map<string, number | undefined>();
  #completions = 0;
  readonly #disk: Uint8Array;
  readonly #pending = new Set<Pending>();
  readonly #cut = new Map<NodeId, Cut>();
  /** When each boot first tried to claim the next epoch, in ms. */
  readonly #claimingSinceMs = new Map<string, number>();
  #world: DeviceWorld | undefined;
  #epoch = 1;
  #holder: Holder;
  /** The winner of each epoch so far, starting with epoch 1. */
  readonly #winners: Holder[];
  /** When each of these epochs was won, in ms. */
  readonly #wonMs = [0];
  /** One of these boots is the backup in the newest epoch. It's empty if the script doesn't know of a backup. */
  #candidates: readonly Holder[] = [];

  /** @param first the server whose first boot holds epoch 1. */
  constructor(first: NodeId, sectors: number, times: DiskTimes) {
    this.#holder = { node: first, boot: 1 };
    this.#winners = [this.#holder];
    this.#disk = new Uint8Array(sectors * SECTOR_BYTES);
    this.times = times;
    this.handlers = {
      testAndSet: (args: unknown, context: DeviceContext) => this.#claim(args as number, context),
      execute: (args: unknown, context: DeviceContext) => this.#request(args as DiskRequest, context),
    };
  }

  start(world: DeviceWorld): void {
    this.#world = world;
    this.#showHolder();
  }

  /** The newest epoch that has been won. */
  get epoch(): number {
    return this.#epoch;
  }

  /** The winner of the newest epoch. */
  get holder(): NodeId {
    return this.#holder.node;
  }

  /** True if the boot that won the newest epoch is still running. */
  get isHeld(): boolean {
    return this.#isRunning(this.#holder);
  }

  /** The servers of which one was known to be the backup in the newest epoch. They may have failed since. */
  get candidates(): readonly NodeId[] {
    return this.#candidates.map(({ node }) => node);
  }

  /** The servers of which one can take over now. It's empty if any of the {@link candidates} has crashed. */
  get backups(): readonly NodeId[] {
    return this.#candidates.every((one) => this.#isRunning(one)) ? this.candidates : [];
  }

  #isRunning({ node, boot }: Holder): boolean {
    return this.#world?.isUp(node) === true && this.#world.bootOf(node) === boot;
  }

  /** Returns an epoch's winner, or `undefined` if it has none yet. */
  winnerOf(epoch: number): NodeId | undefined {
    return this.#winners[epoch - 1]?.node;
  }

  /** Returns when an epoch was won, in ms, or `undefined` if it has no winner yet. */
  wonAt(epoch: number): number | undefined {
    return this.#wonMs[epoch - 1];
  }

  /** True if the winner of the newest epoch has claimed it again since `sinceMs`. */
  isStillClaiming(sinceMs: number): boolean {
    const repeatedMs = this.#repeatedClaimsMs.get(claimKey(this.#holder, this.epoch));
    return repeatedMs !== undefined && repeatedMs > sinceMs;
  }

  /** Records the backup of epoch 1. */
  beginsWithBackup(node: NodeId): void {
    this.#candidates = [{ node, boot: 1 }];
  }

  /** Reports to the judges that the live server has one of these servers as its backup. */
  hasBackup(backups: readonly NodeId[]): void {
    const { node: server, boot } = this.#holder;
    this.#candidates = backups.map((node) => ({ node, boot: this.#world?.bootOf(node) ?? 0 }));
    this.#world?.observe({ kind: 'has-backup', server, boot, backups });
  }

  /** Cuts a server off from the storage. */
  cut(server: NodeId, lost: Cut = 'calls'): void {
    this.#cut.set(server, lost);
    this.#world?.note(say(`${lost} lost`, { server }));
  }

  mend(server: NodeId): void {
    this.#cut.delete(server);
    this.#world?.note(say('connected', { server }));
  }

  /** Makes the storage fast and reliable. */
  repair(): void {
    this.times = QUICK_DISK_MS;
    this.claimMs = 0;
    this.failsEvery = undefined;
    this.losesCall = undefined;
  }

  #claim(epoch: number, context: DeviceContext): unknown {
    const caller = `${context.from}.${context.boot}`;
    const sinceMs = this.#claimingSinceMs.get(caller) ?? context.atMs;
    if (epoch === this.#epoch + 1) this.#claimingSinceMs.set(caller, sinceMs);
    const lost = this.#cut.get(context.from) ?? this.losesCall?.();
    const answer = this.#unlessLost(context, lost, () =>
      this.#testAndSet(epoch, context, context.atMs - sinceMs),
    );
    const key = claimKey({ node: context.from, boot: context.boot }, epoch);
    this.#repeatedClaimsMs.set(key, this.#repeatedClaimsMs.has(key) ? context.atMs : undefined);
    return this.#slowly(context, answer);
  }

  #request(request: DiskRequest, context: DeviceContext): unknown {
    const lost = this.#cut.get(context.from) ?? this.losesCall?.(request, context.from);
    return this.#unlessLost(context, lost, () => this.#execute(request, context));
  }

  #testAndSet(epoch: number, context: DeviceContext, waitedMs: number): TestAndSetAnswer {
    const { from: node, boot } = context;
    if (epoch === this.#epoch + 1 && waitedMs > HELD_UP_MS)
      this.#world?.observe({ kind: 'held-up', server: node, boot, ms: Math.ceil(waitedMs) });
    if (epoch === this.#epoch + 1) this.#win({ node, boot });
    const winner = this.#winners[epoch - 1];
    const won = winner?.node === node && winner.boot === boot;
    return { won, epoch: this.#epoch, holder: this.#holder.node };
  }

  /** Shows the epoch's holder on the page of a run. */
  #showHolder(): void {
    this.#world?.show(this.#holder.node, 'storage/test-and-set', say('holds', { epoch: this.#epoch }));
  }

  #win(by: Holder): void {
    this.#world?.show(this.#holder.node, 'storage/test-and-set', say('lost to', { winner: by.node }));
    this.#epoch++;
    this.#claimingSinceMs.clear();
    this.#candidates = [];
    this.#holder = by;
    this.#winners.push(by);
    this.#wonMs.push(this.#world?.atMs ?? 0);
    this.#showHolder();
    for (const pending of this.#pending) {
      if (pending.by.node === by.node && pending.by.boot === by.boot) continue;
      this.#pending.delete(pending);
      this.#answer(pending, 'fenced');
    }
    const text = TRACE.say('of a node', { node: by.node, what: say('wins', { epoch: this.#epoch }) });
    this.#world?.observe({ kind: 'won', text, server: by.node, boot: by.boot, epoch: this.#epoch });
  }

  #execute(request: DiskRequest, context: DeviceContext): 'fenced' | undefined {
    const { from: node, boot } = context;
    // Check now, while the error can still be blamed on the caller.
    if ((request.sector + request.sectors) * SECTOR_BYTES > this.#disk.length) {
      throw new TypeError(`the shared disk has ${this.#disk.length / SECTOR_BYTES} sectors`);
    }
    if (this.#holder.node !== node || this.#holder.boot !== boot) return 'fenced';
    const pending: Pending = { request, by: { node, boot }, answer: context.defer() };
    this.#pending.add(pending);
    const { id, operation } = request;
    if (operation === 'write') this.#world?.observe({ kind: 'write-begun', server: node, boot, id });
    const [lo, hi] = this.times;
    const drawnMs = context.draw.integer(Math.round(lo * 1000), Math.round(hi * 1000)) / 1000;
    const ms = operation === 'read' ? Math.min(drawnMs, this.longestReadMs) : drawnMs;
    this.#world?.after(ms, () => this.#complete(pending));
    return undefined;
  }

  #complete(pending: Pending): void {
    if (!this.#pending.delete(pending)) return;
    const { request, by } = pending;
    const isFailure = this.failsEvery !== undefined && ++this.#completions % this.failsEvery === 0;
    const completion = isFailure ? failureOf(request) : this.#access(request);
    this.#world?.observe({ kind: 'disk-done', server: by.node, boot: by.boot, request, completion });
    this.#answer(pending, completion);
  }

  #answer({ by, answer }: Pending, value: DiskCompletion | 'fenced'): void {
    if (!this.#cut.has(by.node)) return answer.answer(value);
    this.refusals.refuse(this.#world, by.node, by.boot, answer);
  }

  #access({ id, operation, sector, sectors, data }: DiskRequest): DiskCompletion {
    const at = sector * SECTOR_BYTES;
    const length = sectors * SECTOR_BYTES;
    if (operation === 'read') {
      return { kind: 'disk', id, ok: true, data: this.#disk.slice(at, at + length) };
    }
    if (data !== undefined) this.#disk.set(data.subarray(0, length), at);
    return { kind: 'disk', id, ok: true };
  }

  /** Delays the answer to a test-and-set, if the caller gets one. */
  #slowly(context: DeviceContext, result: unknown): unknown {
    if (result === undefined || this.claimMs === 0) return result;
    const answer = context.defer();
    this.#world?.after(this.claimMs, () => answer.answer(result));
    return undefined;
  }

  /** Handles a call, and rejects it if the call or its answer is lost. */
  #unlessLost(context: DeviceContext, lost: Cut | undefined, act: () => unknown): unknown {
    const result = lost === 'calls' ? undefined : act();
    if (lost === undefined) return result;
    this.refusals.refuse(this.#world, context.from, context.boot, context.defer());
    return undefined;
  }
}

function claimKey({ node, boot }: Holder, epoch: number): string {
  return `${node}.${boot} ${epoch}`;
}

function failureOf({ id }: DiskRequest): DiskCompletion {
  return { kind: 'disk', id, ok: false };
}
