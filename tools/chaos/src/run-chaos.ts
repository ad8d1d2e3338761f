import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Random } from '@lockstep/api';
import { makeRandom } from '@lockstep/host';
import { check, kv } from '@lockstep/linearizability';
import { Client } from './clients/client.ts';
import type { RedisAddress } from './clients/client.ts';
import { History } from './clients/history.ts';
import { Workload } from './clients/workload.ts';
import { chooseScene } from './faults/scenes.ts';
import type { FaultKind } from './faults/scenes.ts';
import type { CountedFault, Note } from './faults/stage.ts';
import { StagedCluster } from './staged-cluster.ts';
import type { ChaosCluster } from './staged-cluster.ts';

/** A run that makes no sense, or not here. */
export class ChaosRefused extends Error {
  override readonly name = 'ChaosRefused';
}

const HISTORY = 'history.jsonl';

/** The files that a run may leave in its folder; the picture is drawn when the history is checked. */
const LEFT_BEHIND = new Set([HISTORY, 'faults.txt', 'picture.html', 'cluster']);

/** The options of `runChaos`. */
export interface ChaosOptions {
  /** The cluster to cause faults in, or the address of a server that is looked after elsewhere. */
  readonly target: ChaosCluster | { readonly redis: RedisAddress };
  readonly seconds: number;
  readonly faults: readonly FaultKind[];
  /** Chooses the faults and what clients ask. How processes take turns is the machine's choice. */
  readonly seed: string;
  /** For runs of this kind alone: what an earlier one has left in it is removed. */
  readonly folder: string;
  /** Ends the run early. */
  readonly signal: AbortSignal;
  readonly events?: ChaosEvents;
}

/** The events of a run. */
export interface ChaosEvents {
  /** A fault was caused, or something else has happened to a process. */
  noted?(what: string, fault?: CountedFault): void;
  /** Operations that were answered so far. */
  answered?(operations: number): void;
}

/** How a run has ended. Only the checker's verdict on the whole history says whether that is linearizable. */
export interface ChaosOutcome {
  /** The recorded history, as `lockstep check` reads it. */
  readonly history: string;
  readonly operations: number;
  /** Why the run has ended before its time: the store does not answer any more though all faults are over. */
  readonly stuck?: string;
}

/** Enough to have several requests under way at each process that takes clients. */
const CLIENTS = 8;

/** The last of them only read: half of those at each process that takes clients. */
const READERS = 4;

/** A client's pause between two operations: the checker has to follow, and the machine has other things to do. */
const REST_MS = 5;

/** The time without faults at both ends of a round. */
const CALM_MS = 500;

/** How long the store may take to answer again once all faults have ended. */
const RECOVERY_MS = 30_000;

/**
 * The most that one key may cost the checker between two rounds; the check of the whole history is not bounded by it.
 */
const ROUND_LIMIT = { configurations: 200_000 };

/**
 * Has clients record a history while faults are caused, until the time is over or the checker finds a violation. The
 * faults are written into `faults.txt` beside the history.
 *
 * @throws {@link ChaosRefused} when the folder has other files in it, or there is no answer at the address.
 */
export async function runChaos(options: ChaosOptions): Promise<ChaosOutcome> {
  const { folder, target } = options;
  await emptyFolder(folder);
  let began = performance.now();
  // The faults and the operations are told in the same time, in whole microseconds.
  const now = (): number => Math.round((performance.now() - began) * 1000) / 1000;
  const notes: string[] = [];
  const note: Note = (what, fault) => {
    notes.push(`${now().toFixed(0)} ms  ${what}`);
    options.events?.noted?.(what, fault);
  };
  const path = join(folder, HISTORY);
  const history = new History(path, now);
  // Each has numbers of its own, so that the scenes follow each other alike however many operations come between.
  const random = (what: string): Random => makeRandom(`${options.seed} ${what}`);
  const cluster =
    'redis' in target
      ? undefined
      : await StagedCluster.start(target, join(folder, 'cluster'), random('stage'), note, options.signal);
  // Processes take their time to start, on a busy machine above all.
  began = performance.now();
  const addresses = 'redis' in target ? [target.redis] : (cluster?.addresses ?? []);
  const run = new Rounds(options, {
    history,
    operations: random('operations'),
    scenes: random('scenes'),
    addresses,
    cluster,
  });
  try {
    if ('redis' in target) await seeThatItAnswers(target.redis, history);
    const stuck = await run.play(began + options.seconds * 1000);
    return { history: path, operations: history.confirmed, ...(stuck === undefined ? {} : { stuck }) };
  } finally {
    run.end();
    await cluster?.stop();
    await history.close();
    await writeFile(join(folder, 'faults.txt'), notes.map((line) => `${line}\n`).join(''));
  }
}

/** Takes away what an earlier run has left, and nothing else. */
async function emptyFolder(folder: string): Promise<void> {
  await mkdir(folder, { recursive: true });
  const names = await readdir(folder);
  const isOurs = names.length === 0 || names.includes(HISTORY);
  if (!isOurs || names.some((name) => !LEFT_BEHIND.has(name)))
    throw new ChaosRefused(`${folder} contains other files: choose a separate folder for chaos runs`);
  for (const name of names) await rm(join(folder, name), { recursive: true, force: true });
}

async function seeThatItAnswers(address: RedisAddress, history: History): Promise<void> {
  const client = new Client(address, history);
  const isThere = await client.do({ op: 'get', key: 'chaos-' });
  client.close();
  if (!isThere)
    throw new ChaosRefused(`${address.host}:${address.port} is not responding: ${client.lastError}`);
}

interface RoundParts {
  readonly history: History;
  /** Draws what clients ask. */
  readonly operations: Random;
  /** Draws what happens meanwhile. */
  readonly scenes: Random;
  readonly addresses: readonly RedisAddress[];
  readonly cluster: StagedCluster | undefined;
}

/** The rounds of a run: in each, clients work while one scene of faults is played; then they read everything. */
class Rounds {
  readonly #options: ChaosOptions;
  readonly #parts: RoundParts;
  readonly #clients: readonly Client[];

  constructor(options: ChaosOptions, parts: RoundParts) {
    this.#options = options;
    this.#parts = parts;
    const { addresses, history } = parts;
    this.#clients = Array.from({ length: CLIENTS }, (_, n) => {
      const address = addresses[n % addresses.length];
      if (address === undefined) throw new RangeError('clients need an address');
      return new Client(address, history);
    });
  }

  /** The result says why the store is stuck, if it is. */
  async play(deadline: number): Promise<string | undefined> {
    const { signal, events } = this.#options;
    const { history, operations } = this.#parts;
    // A server that others look after may have the keys of an earlier run with this seed.
    const run = makeRandom()
      .integer(0, 36 ** 6 - 1)
      .toString(36);
    for (let round = 1; !signal.aborted && performance.now() < deadline; round++) {
      const workload = new Workload(`chaos-${run}-${round}-`, operations);
      const stuck = await this.#round(workload, deadline);
      events?.answered?.(history.confirmed);
      if (stuck !== undefined) return stuck;
      if (check(kv, history.take(), { limit: ROUND_LIMIT }).verdict === 'violated') return undefined;
    }
    return undefined;
  }

  end(): void {
    for (const client of this.#clients) client.close();
  }

  async #round(workload: Workload, deadline: number): Promise<string | undefined> {
    let isOver = false;
    const working = this.#clients.map(async (client, n) => {
      const onlyReads = n >= CLIENTS - READERS;
      while (!isOver) {
        await client.do(workload.next(onlyReads));
        await sleep(REST_MS);
      }
    });
    try {
      await this.#cause(deadline);
    } finally {
      isOver = true;
      await Promise.all(working);
    }
    return this.#readAll(workload);
  }

  async #cause(deadline: number): Promise<void> {
    const { cluster, scenes } = this.#parts;
    const left = deadline - performance.now();
    if (cluster === undefined) return sleep(Math.min(4 * CALM_MS, left));
    await sleep(CALM_MS);
    const { stage } = cluster;
    stage.nextGroup();
    await chooseScene(this.#options.faults, scenes)?.play(stage);
    stage.heal();
    await stage.until(() => stage.isWhole || this.#options.signal.aborted, RECOVERY_MS);
    await sleep(CALM_MS);
  }

  /** Each key is read until there is an answer. */
  async #readAll(workload: Workload): Promise<string | undefined> {
    const { signal } = this.#options;
    const reads = workload.reads();
    const giveUpAt = performance.now() + RECOVERY_MS;
    let stuck: string | undefined;
    const reading = this.#clients.map(async (client) => {
      for (let read = reads.pop(); read !== undefined && stuck === undefined; read = reads.pop()) {
        while (!(await client.do(read)) && !signal.aborted && stuck === undefined) {
          const failure = this.#parts.cluster?.failure;
          if (failure !== undefined || performance.now() > giveUpAt) stuck = failure ?? client.lastError;
        }
      }
    });
    await Promise.all(reading);
    return stuck;
  }
}

function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, Math.max(0, ms)));
}
