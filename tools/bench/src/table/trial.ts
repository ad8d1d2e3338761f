import type { Random } from '@lockstep/api';
import { writeWhole } from '@lockstep/files';
import { makeRandom } from '@lockstep/host';
import { join } from 'node:path';
import { quoted, timed } from '../measure.ts';
import { ProcessSampler, sampled, type Usage } from '../process-tree.ts';

/** The path of the command line in a checkout. */
export const COMMAND = 'tools/cli/bin/lockstep.mjs';

/** Features that share one input, such as a class that is graded and then exported. Each becomes a row of the table. */
export interface Scenario {
  readonly name: string;
  /** The input's usual size. A scenario without one has an input that doesn't grow. */
  readonly size?: readonly [usual: number, unit: string];
  /** Programs that must be on the PATH. */
  readonly needs?: readonly string[];
  run(trial: Trial): Promise<void>;
}

/** What a feature cost, and what its peer or floor cost on the same input. */
export interface Measurement extends Usage {
  peer?: Usage & { readonly name: string };
}

/** A program and its arguments, or a line for bash. */
export type Command = readonly string[] | string;

/** Measures an action, and the processes that are working for it. */
export type Meter = (action: () => Promise<unknown>) => Promise<Usage>;

/** The settings of a {@link Trial}. */
export interface TrialOptions {
  /** The checkout of Lockstep to measure. */
  readonly root: string;
  /** An empty folder, in which the commands run. */
  readonly folder: string;
  readonly size: number;
  readonly seed: string;
  /** A warm-up fills the caches of bundles, and isn't counted. It should do as little else as it can. */
  readonly isWarmUp: boolean;
}

/** The file that has the output of the last command. */
const OUTPUT = '.output';
/** The file that lists the trial's commands, so that a reader can repeat or profile one. */
const COMMANDS = '.commands';

/** A process that takes this long is killed, so that one slow feature can't hold up the table. */
const MAX_CPU_SECONDS = 120;

/** One run of a scenario, with one checkout and one size. */
export class Trial implements TrialOptions {
  readonly root: string;
  readonly folder: string;
  readonly size: number;
  readonly seed: string;
  readonly isWarmUp: boolean;
  readonly random: Random;
  /** The first seed for simulated runs. */
  readonly firstSeed: string;
  /** The costs so far, by feature. */
  readonly measured = new Map<string, Measurement>();
  readonly commands: string[] = [];

  constructor({ root, folder, size, seed, isWarmUp }: TrialOptions) {
    [this.root, this.folder, this.size, this.seed, this.isWarmUp] = [root, folder, size, seed, isWarmUp];
    this.random = makeRandom(seed);
    this.firstSeed = String(this.random.integer(1_000, 1_000_000));
  }

  /** Returns a command of the checkout's command line. */
  lockstep(...args: readonly (string | number)[]): string[] {
    return [process.execPath, join(this.root, COMMAND), ...args.map(String)];
  }

  /** Writes an input file. */
  write(path: string, contents: string): void {
    writeWhole(join(this.folder, path), contents, { isScratch: true });
  }

  /** Runs a command without measuring it. Like {@link time}, it throws unless the command exits with `status`. */
  async prepare(command: Command, status = 0): Promise<void> {
    await timed(this.#checked(command, status));
  }

  /** Measures a command. A command that ends in another way than `status` has a meaningless time, so this throws. */
  async time(feature: string, command: Command, status = 0): Promise<void> {
    this.record(feature, await sampled(this.#checked(command, status)));
  }

  /** Measures the peer of the feature that was measured last. */
  async timePeer(name: string, command: Command, status = 0): Promise<void> {
    if (this.isWarmUp) return;
    const feature = [...this.measured.keys()].at(-1) ?? '';
    this.recordPeer(feature, name, await sampled(this.#checked(command, status)));
  }

  record(feature: string, usage: Usage): void {
    this.measured.set(feature, { ...usage });
  }

  recordPeer(feature: string, name: string, usage: Usage): void {
    const measurement = this.measured.get(feature);
    if (measurement === undefined) throw new Error(`"${feature}" wasn't measured, so it can't have a peer.`);
    measurement.peer = { name, ...usage };
  }

  #checked(command: Command, status: number): string {
    const line = typeof command === 'string' ? command : quoted(...command);
    this.commands.push(line);
    this.write(COMMANDS, `${this.commands.join('\n')}\n`);
    const complain = `{ tail -n 30 ${OUTPUT} >&2; false; }`;
    const limited = `(ulimit -t ${MAX_CPU_SECONDS}; ${line})`;
    return `cd ${quoted(this.folder)} && { ${limited} >${OUTPUT} 2>&1; [ $? = ${status} ] || ${complain}; }`;
  }
}

/** Calls `use` with a meter for the processes that it starts, such as servers that outlive one measurement. */
export async function withMeter(use: (meter: Meter) => Promise<void>): Promise<void> {
  const sampler = new ProcessSampler();
  try {
    await use(async (action) => {
      sampler.mib = 0;
      const [began, before] = [performance.now(), sampler.sample()];
      await action();
      const cpu = sampler.sample() - before;
      return { wall: (performance.now() - began) / 1000, cpu, mib: sampler.mib };
    });
  } finally {
    sampler.stop();
  }
}
