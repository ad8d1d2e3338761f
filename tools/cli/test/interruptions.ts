import { unzipSync } from 'fflate';
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isTemporaryName } from '../../../libs/files/src/index.ts';
import { faultsOf, runWatched, type WatchedRun } from '../../../libs/files/test/support/write-faults.ts';
import { userVariables } from '../../../test-harness/test/user-variables.ts';
import { lockstep, lockstepProcess, makeFolder, ROOT, writeFiles } from './run-cli.ts';

/** A command that writes, and the folder in which it starts. */
export interface Scenario {
  readonly command: string;
  /** Files to write and commands to run first, in this order. They may leave an older result. */
  readonly before?: readonly (string | Readonly<Record<string, string>>)[];
  /** Matches the paths of the result's files. */
  readonly result: RegExp;
  /** The result has times or durations, so its numbers aren't compared. */
  readonly isTimed?: true;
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

const NAMES_THE_DISK = /ENOSPC|disk is full|no space left/i;

/**
 * Kills a command and fills its disk at each of its writes in turn, or at `most` of them. Returns what went wrong.
 * Afterwards the old result or the new one must be whole, or the next command must refuse it. Repeating the command
 * must then give the new result.
 */
export async function interrupt(scenario: Scenario, most?: number): Promise<string[]> {
  const [folder, start] = [makeFolder(), makeFolder()];
  try {
    for (const step of scenario.before ?? []) {
      if (typeof step === 'string') await lockstepProcess(step.split(' '), { cwd: folder });
      else writeFiles(folder, step);
    }
    cpSync(folder, start, { recursive: true, preserveTimestamps: true });
    const reset = (): void => {
      rmSync(folder, { recursive: true, maxRetries: 10 });
      cpSync(start, folder, { recursive: true, preserveTimestamps: true });
    };
    const args = [join(ROOT, 'tools/cli/bin/lockstep.mjs'), ...scenario.command.split(' ')];
    const command = { args, folder, env: { ...userVariables(), CI: '1' } };
    const old = resultIn(folder, scenario);
    const whole = await runWatched(command);
    const judge = new Judge(scenario, folder, old, resultIn(folder, scenario));
    if (whole.status !== (scenario.status ?? 0) || judge.isOld()) return [`No new result: ${whole.output}`];
    const problems: string[] = [];
    for (const fault of faultsOf(whole, most)) {
      reset();
      const run = await runWatched(command, fault);
      const problem =
        judge.ending(run, fault.kind) ?? (await judge.leftovers()) ?? (await judge.repetition());
      if (problem !== undefined) problems.push(`${fault.kind} at ${run.writes[fault.at - 1]}: ${problem}`);
    }
    return problems;
  } finally {
    for (const one of [folder, start]) rmSync(one, { recursive: true, force: true });
  }
}

/** Compares a folder with the old and the new result. Each check returns a problem, if it finds one. */
class Judge {
  readonly #scenario: Scenario;
  readonly #folder: string;
  readonly #old: Result;
  readonly #new: Result;

  constructor(scenario: Scenario, folder: string, old: Result, next: Result) {
    this.#scenario = scenario;
    this.#folder = folder;
    this.#old = old;
    this.#new = next;
  }

  isOld(): boolean {
    return this.#differences(this.#old).length === 0;
  }

  /** A command that survives either names the disk, or has written everything. */
  ending({ status, output }: WatchedRun, kind: string): string | undefined {
    if (kind === 'kill') return undefined;
    if (/Internal error|^\s+at .*\d\)?$/m.test(output)) return `it crashed: ${output.slice(-400)}`;
    if ((status !== 0 || this.#scenario.isOptional) && NAMES_THE_DISK.test(output)) return undefined;
    if (status !== (this.#scenario.status ?? 0)) return `it didn't name the disk: ${output.slice(-400)}`;
    const lacking = this.#differences(this.#new);
    return lacking.length === 0 ? undefined : `it reported no error, but didn't write ${lacking.join(', ')}`;
  }

  async leftovers(): Promise<string | undefined> {
    const [notOld, notNew] = [this.#differences(this.#old), this.#differences(this.#new)];
    if (notOld.length === 0 || notNew.length === 0) return undefined;
    const { next, isSeparable } = this.#scenario;
    if (next !== undefined) {
      const { status, out, err } = await lockstep(next[0].split(' '), { cwd: this.#folder });
      return status !== 0 && next[1].test(out + err) ? undefined : `"${next[0]}" took a part: ${out}${err}`;
    }
    const neither = notOld.filter((path) => notNew.includes(path));
    if (neither.length > 0) return `neither old nor new: ${neither.join(', ')}`;
    return isSeparable ? undefined : `only ${notOld.join(', ')} changed`;
  }

  async repetition(): Promise<string | undefined> {
    const { status, out, err } = await lockstepProcess(this.#scenario.command.split(' '), {
      cwd: this.#folder,
    });
    const { repair } = this.#scenario;
    if (repair?.[0].test(err) === true) await lockstepProcess(repair[1].split(' '), { cwd: this.#folder });
    const lacking = this.#differences(this.#new);
    if (lacking.length === 0 && status !== 3) return undefined;
    return `a second run didn't write ${lacking.join(', ')}: ${(out + err).slice(-400)}`;
  }

  #differences(expected: Result): string[] {
    const found = resultIn(this.#folder, this.#scenario);
    const paths = new Set([...found.keys(), ...expected.keys()]);
    return [...paths].filter((path) => found.get(path) !== expected.get(path));
  }
}

function resultIn(folder: string, { result, isTimed }: Scenario): Result {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => result.test(path) && !path.split('/').some(isTemporaryName))
    .filter((path) => existsSync(join(folder, path)) && statSync(join(folder, path)).isFile());
  return new Map(
    paths.map((path) => {
      const text = textOf(join(folder, path));
      return [path, isTimed ? text.replaceAll(/\d[\d.]*/g, '0') : text];
    }),
  );
}

/** A zip has the time at which it was written, so only its entries count. */
function textOf(file: string): string {
  const bytes = readFileSync(file);
  try {
    if (file.endsWith('.json')) return JSON.stringify(JSON.parse(String(bytes)), withSortedKeys);
    if (!file.endsWith('.zip')) return bytes.toString('latin1');
    return Object.entries(unzipSync(bytes))
      .map(([name, entry]) => `${name}\n${Buffer.from(entry).toString('latin1')}`)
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
