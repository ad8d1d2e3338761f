import { gunzipSync, unzipSync } from 'fflate';
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isTemporaryName } from '../../../libs/files/src/index.ts';
import {
  interruptEachWrite,
  type Checks,
  type Findings,
} from '../../../libs/files/test/support/each-write.ts';
import type { WatchedRun } from '../../../libs/files/test/support/write-faults.ts';
import { userVariables } from '../../../test-harness/test/user-variables.ts';
import { BINARY, lockstep, lockstepProcess, makeFolder, writeFiles, type Outcome } from './run-cli.ts';

/** A command that writes, and the folder in which it starts. */
export interface Scenario {
  readonly command: string;
  /** Files to write and commands to run first, in this order. They may leave an older result. */
  readonly before?: readonly (string | Readonly<Record<string, string>>)[];
  /** Matches the paths of the result's files. */
  readonly result: RegExp;
  /** Matches the parts of the result's texts that differ from run to run, and aren't compared. */
  readonly varies?: RegExp;
  /** Matches the files that the command may remove before it has new ones. Nobody takes a missing file for a result. */
  readonly mayBeMissing?: RegExp;
  /** For a variant of another scenario: matches the writes that it adds, and at which we fill the disk. */
  readonly focus?: RegExp;
  /** Each file is of use without the others, so some may be old while others are new. */
  readonly isSeparable?: true;
  /** The command is of use without the result, so it may succeed with a warning. */
  readonly isOptional?: true;
  /** The command that uses the result. It must refuse a part of one, with this reason. */
  readonly next?: readonly [command: string, reason: RegExp];
  /** Once most of the result is there, a second run refuses, and advises this command. */
  readonly repair?: readonly [advice: RegExp, command: string];
  /** The exit status of an undisturbed run. The default is 0. */
  readonly status?: number;
}

/** The texts of a result's files, by path. */
type Result = ReadonlyMap<string, string>;

/** Runs a command in the scenario's folder. */
type Run = (command: string) => Promise<Outcome>;

const NAMES_THE_DISK = /ENOSPC|disk is full|no space left/i;
const CRASH = /Internal error|Something went wrong inside|^\s+at .*\d\)?$/m;

/**
 * Kills a command and fills its disk at its writes. Afterwards the old result or the new one must be whole, or the
 * next command must refuse it. Repeating the command must then give the new result.
 *
 * @param binary the command line of an installed package, instead of the checkout's.
 */
export async function interrupt(
  scenario: Scenario,
  { binary, isSample = false }: { readonly binary?: string; readonly isSample?: boolean } = {},
): Promise<Findings> {
  const cwd = makeFolder();
  // An undisturbed command of the checkout runs in this process, which is several times faster.
  const run: Run = (command) =>
    binary === undefined
      ? lockstep(command.split(' '), { cwd })
      : lockstepProcess(command.split(' '), { cwd, binary });
  try {
    for (const step of scenario.before ?? []) {
      if (typeof step === 'string') await run(step);
      else writeFiles(cwd, step);
    }
    const args = [binary ?? BINARY, ...scenario.command.split(' ')];
    const command = { args, folder: cwd, env: { ...userVariables(), CI: '1' } };
    const judge = new Judge(scenario, cwd, run);
    return await interruptEachWrite(command, judge, { isSample, focus: scenario.focus });
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

/** Compares a folder with the old result, which it holds at first, and with that of the undisturbed run. */
class Judge implements Checks {
  readonly #scenario: Scenario;
  readonly #folder: string;
  readonly #run: Run;
  readonly #old: Result;
  #new: Result = new Map();

  constructor(scenario: Scenario, folder: string, run: Run) {
    this.#scenario = scenario;
    this.#folder = folder;
    this.#run = run;
    this.#old = this.#found();
  }

  /** A command either names the disk, or has written everything. */
  ending({ status, output }: WatchedRun, isDisturbed: boolean): void {
    const { status: usual = 0, isOptional } = this.#scenario;
    if (!isDisturbed) {
      this.#new = this.#found();
      if (status === usual && differences(this.#new, this.#old).length > 0) return;
      throw new Error(`An undisturbed run gave no new result: ${output}`);
    }
    const end = output.slice(-400);
    if (status === null) throw new Error(`it didn't end: ${end}`);
    if (CRASH.test(output)) throw new Error(`it crashed: ${end}`);
    if ((status !== 0 || isOptional) && NAMES_THE_DISK.test(output)) return;
    if (status !== usual) throw new Error(`it didn't name the disk: ${end}`);
    const lacking = differences(this.#found(), this.#new);
    if (lacking.length > 0) throw new Error(`it reported no error, but didn't write ${lacking.join(', ')}`);
  }

  async leftovers(): Promise<void> {
    const found = this.#found();
    const { next, isSeparable, mayBeMissing } = this.#scenario;
    const counts = (path: string): boolean => found.has(path) || mayBeMissing?.test(path) !== true;
    const notOld = differences(found, this.#old).filter(counts);
    const notNew = differences(found, this.#new).filter(counts);
    if (notOld.length === 0 || notNew.length === 0) return;
    if (next !== undefined) {
      const { status, out, err } = await this.#run(next[0]);
      if (status !== 0 && next[1].test(out + err)) return;
      throw new Error(`"${next[0]}" took a part: ${out}${err}`);
    }
    const neither = notOld.filter((path) => notNew.includes(path));
    if (neither.length > 0) throw new Error(`neither old nor new: ${neither.join(', ')}`);
    if (!isSeparable) throw new Error(`only ${notOld.join(', ')} changed`);
  }

  async recovery(): Promise<void> {
    const { command, repair } = this.#scenario;
    const { status, out, err } = await this.#run(command);
    if (repair?.[0].test(err) === true) await this.#run(repair[1]);
    const lacking = differences(this.#found(), this.#new);
    if (lacking.length === 0 && status !== 3) return;
    throw new Error(`a second run didn't write ${lacking.join(', ')}: ${(out + err).slice(-400)}`);
  }

  #found(): Result {
    return resultIn(this.#folder, this.#scenario);
  }
}

function differences(found: Result, expected: Result): string[] {
  const paths = new Set([...found.keys(), ...expected.keys()]);
  return [...paths].filter((path) => found.get(path) !== expected.get(path));
}

function resultIn(folder: string, { result, varies }: Scenario): Result {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => result.test(path) && !path.split('/').some(isTemporaryName))
    .filter((path) => existsSync(join(folder, path)) && statSync(join(folder, path)).isFile());
  return new Map(
    paths.map((path) => {
      const text = textOf(join(folder, path));
      return [path, varies === undefined ? text : text.replaceAll(varies, '0')];
    }),
  );
}

/** A zip has the time at which it was written, so only its entries count. Of a tarball in it, only the size does. */
function textOf(file: string): string {
  const bytes = readFileSync(file);
  try {
    if (file.endsWith('.json')) return JSON.stringify(JSON.parse(String(bytes)), withSortedKeys);
    if (!file.endsWith('.zip')) return bytes.toString('latin1');
    return Object.entries(unzipSync(bytes))
      .flatMap(([name, entry]) => [
        name,
        name.endsWith('.tgz') ? gunzipSync(entry).length : Buffer.from(entry).toString('latin1'),
      ])
      .join('\n');
  } catch {
    return bytes.toString('latin1');
  }
}

/** A failure that was read back has its keys in another order. */
function withSortedKeys(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}
