import { join } from 'node:path';
import { writeWhole } from '@lockstep/files';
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
import { ChaosRefused, emptyFolder, FAULTS, HISTORY } from './folder.ts';
import { StagedCluster } from './staged-cluster.ts';
import type { ChaosCluster } from './staged-cluster.ts';

/** The options of `runChaos`. */
export interface ChaosOptions {
  /** The cluster to start and inject faults into, or the address of an external server. */
  readonly target: ChaosCluster | { readonly redis: RedisAddress };
  readonly seconds: number;
  readonly faults: readonly FaultKind[];
  /** Determines the faults and the clients' operations, but not the scheduling of processes. */
  readonly seed: string;
  /** A folder for chaos runs only. The files of an earlier run are deleted. */
  readonly folder: string;
  /** Ends the run early. */
  readonly signal: AbortSignal;
  readonly events?: ChaosEvents;
}

/** The events of a run. */
export interface ChaosEvents {
  /** A fault was injected, or something else happened to a process. */
  noted?(what: string, fault?: CountedFault): void;
  /** The number of operations that have returned. */
  answered?(operations: number): void;
}

/** The outcome of a run. To get a verdict, check the whole history. */
export interface ChaosOutcome {
  /** The recorded history, as `lockstep check` reads it. */
  readonly history: string;
  readonly operations: number;
  /** The number of acknowledged writes. Without one, the reads prove nothing. */
  readonly writes?: number;
  /** The kinds of faults that were asked for, but never injected. */
  readonly unused?: readonly FaultKind[];
  /**
   * Set if the run ended early because the store didn't respond even after the faults were healed. It gives the
   * reason.
   */
  readonly stuck?: string;
}

/** The number of clients. This is enough to keep several requests in flight at each front end. */
const CLIENTS = 8;

/** How many of the clients only read. They make up half of the clients at each front end. */
const READERS = 4;

/** The delay between a client's operations, so that the checker and the machine can keep up. */
const REST_MS = 5;

/** The fault-free time at the start and end of a round. */
const CALM_MS = 500;

/** How long the store may take to recover after the faults are healed. */
const RECOVERY_MS = 30_000;

/** The limit for the quick check after each round. It doesn't apply to the check of the whole history. */
const ROUND_LIMIT = { configurations: 200_000 };

/**
 * Records a history while injecting faults, until time is up or the checker finds a violation. The faults are logged
 * in `faults.txt`, next to the history.
 *
 * @throws {@link ChaosRefused} if the folder contains other files, or the server doesn't respond.
 */
export async function runChaos(options: ChaosOptions): Promise<ChaosOutcome> {
  const { folder, target } = options;
  await emptyFolder(folder);
  let began = performance.now();
  // Faults and operations share one clock, rounded to microseconds.
  const now = (): number => Math.round((performance.now() - began) * 1000) / 1000;
  const notes: string[] = [];
  const note: Note = (what, fault) => {
    notes.push(`${now().toFixed(0)} ms  ${what}`);
    options.events?.noted?.(what, fault);
  };
  const path = join(folder, HISTORY);
  const history = new History(path, now);
  // Separate generators keep the order of scenes independent of the number of operations.
  const random = (what: string): Random => makeRandom(`${options.seed} ${what}`);
  const cluster =
    'redis' in target
      ? undefined
      : await StagedCluster.start(target, join(folder, 'cluster'), random('stage'), note, options.signal);
  // Don't count the startup time, which can be long on a busy machine.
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
    const { confirmed: operations, writes } = history;
    return {
      history: path,
      operations,
      writes,
      unused: [...run.unused],
      ...(stuck === undefined ? {} : { stuck }),
    };
  } finally {
    run.end();
    await cluster?.stop();
    await history.close();
    writeWhole(join(folder, FAULTS), notes.map((line) => `${line}\n`).join(''));
  }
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
  /** The generator for the clients' operations. */
  readonly operations: Random;
  /** The generator for the scenes. */
  readonly scenes: Random;
  readonly addresses: readonly RedisAddress[];
  readonly cluster: StagedCluster | undefined;
}

/** The rounds of a run. In each round, clients work during one scene, and then read every key. */
class Rounds {
  /** The kinds of faults that no scene has used so far. */
  readonly unused: Set<FaultKind>;
  readonly #options: ChaosOptions;
  readonly #parts: RoundParts;
  readonly #clients: readonly Client[];

  constructor(options: ChaosOptions, parts: RoundParts) {
    this.#options = options;
    this.#parts = parts;
    this.unused = new Set(parts.cluster === undefined ? [] : options.faults);
    const { addresses, history } = parts;
    this.#clients = Array.from({ length: CLIENTS }, (_, n) => {
      const address = addresses[n % addresses.length];
      if (address === undefined) throw new RangeError('clients need an address');
      return new Client(address, history);
    });
  }

  /** Runs the rounds. If the store gets stuck, returns the reason. */
  async play(deadline: number): Promise<string | undefined> {
    const { signal, events } = this.#options;
    const { history, operations } = this.#parts;
    // An external server may still have the keys of an earlier run with the same seed.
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
        await client.do(...workload.next(onlyReads));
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
    const scene = chooseScene(this.#options.faults, scenes);
    for (const kind of scene?.needs ?? []) this.unused.delete(kind);
    await scene?.play(stage);
    stage.heal();
    await stage.until(() => stage.isWhole || this.#options.signal.aborted, RECOVERY_MS);
    await sleep(CALM_MS);
  }

  /** Reads every key, retrying until there is a reply. */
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
