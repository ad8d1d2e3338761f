import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { spawnSync } from 'node:child_process';
import { afterEach, beforeEach } from 'vitest';
import { makeApplication } from '../../src/app-setup.ts';
import { generateText, runJob, type JobOutcome, type RunJobOptions } from '../../src/index.ts';
import type { InputOptions } from '../../src/job-spec.ts';
import { toPlainText } from '../../src/plain-text.ts';
import { findInputs, sampleLines, shippedApp } from '../../src/prepare.ts';
import { runSequentialJob } from '../../src/sequential.ts';

/** The options for a job that runs in the test's process. */
export interface OwnProcess extends InputOptions {
  readonly options?: Readonly<Record<string, string>>;
}

/** A fresh folder for each test's inputs and outputs. */
export class JobFolder {
  path = '';

  constructor() {
    beforeEach(() => {
      this.path = mkdtempSync(join(tmpdir(), 'lockstep-mr-test-'));
    });
    afterEach(() => rmSync(this.path, { recursive: true, force: true }));
  }

  in(name: string): string {
    return join(this.path, name);
  }

  write(name: string, content: string | Uint8Array): string {
    mkdirSync(dirname(this.in(name)), { recursive: true });
    writeFileSync(this.in(name), content);
    return this.in(name);
  }

  /** Generates text: a few files in a folder. */
  async generate(bytes: number, words = 2_000): Promise<string> {
    await generateText({ seed: 'tests', files: 4, bytes, words, folder: this.in('text') });
    return this.in('text');
  }

  /** Runs a job, by default with two workers and three outputs. */
  run(app: string, inputs: readonly string[], options: Partial<RunJobOptions> = {}): Promise<JobOutcome> {
    return runJob({ app, inputs, out: this.in('out'), reduceTasks: 3, workers: 2, ...options });
  }

  /** Runs a shipped application with small splits in this process, and returns the output lines. */
  async runHere(app: string, typed: readonly string[], how: OwnProcess = {}): Promise<string[]> {
    const out = mkdtempSync(this.in('out-'));
    const folder = mkdtempSync(this.in('plain-'));
    const inputs = await toPlainText(await findInputs(typed), folder, how);
    const setup = { options: how.options ?? {}, sample: sampleLines(inputs) };
    const application = makeApplication(await import(shippedApp(app) ?? ''), setup);
    const spec = { ...setup, app: { path: '', digest: '' }, inputs, reduceTasks: 3, splitBytes: 50_000, out };
    let failure: string | undefined;
    await runSequentialJob(
      application,
      { role: 'sequential', spec, folder },
      (progress) => ({ failure } = progress),
    );
    if (failure !== undefined) throw new Error(failure);
    return linesIn(out);
  }

  /** The names of the output files, without hidden ones. */
  outputs(out = 'out'): string[] {
    return outputsIn(this.in(out));
  }

  /** The lines of all outputs, in order. */
  lines(out = 'out'): string[] {
    return linesIn(this.in(out));
  }
}

function outputsIn(folder: string): string[] {
  return readdirSync(folder)
    .filter((name) => !name.startsWith('.'))
    .sort();
}

function linesIn(folder: string): string[] {
  const texts = outputsIn(folder).map((name) => readFileSync(join(folder, name), 'utf8'));
  return texts.join('').split('\n').slice(0, -1);
}

/** Runs a shell script and returns its output. */
export function shell(script: string, ...args: readonly string[]): Buffer {
  const { status, stdout, stderr } = spawnSync('sh', ['-c', script, 'sh', ...args], {
    env: { PATH: process.env['PATH'], LC_ALL: 'C' },
    maxBuffer: 1 << 28,
  });
  if (status !== 0) throw new Error(`the shell ended with status ${status}: ${String(stderr)}`);
  return stdout;
}

/** Counts words independently with awk. The text must contain only words and spaces. */
export const awkCount = (folder: string): Buffer =>
  shell(
    `awk '{ for (i = 1; i <= NF; i++) n[$i]++ } END { for (w in n) print w, n[w] }' "$1"/* | sort`,
    folder,
  );

/** The outputs as one sorted text. */
export const merged = (out: string): Buffer => shell('sort -m "$1"/part-*', out);
