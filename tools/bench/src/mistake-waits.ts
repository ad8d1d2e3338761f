import { appendText, writeWhole } from '@lockstep/files';
import { readSolution } from '@lockstep/cli/labs/stored';
import { readFiles } from '@lockstep/cli/system/read-files';
import { workedSteps } from '@lockstep/handouts/worked-solution';
import { applyBug, parseBug } from '@lockstep/test-harness/load';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { quoted } from './measure.ts';
import { ProcessSampler } from './process-tree.ts';

/** The seconds until the first sentence about the failure, the full report, and the command's end. */
export type Waits = Record<'sentence' | 'report' | 'end', number>;

/** How to measure. These are the flags of reports.ts. */
export interface WaitOptions {
  readonly limit: number;
  readonly watch?: boolean | undefined;
  readonly npx?: boolean | undefined;
  readonly report?: boolean | undefined;
  readonly cpu?: boolean | undefined;
}

/** A mistake of one step. */
export interface StoredMistake {
  readonly step: string;
  /** Returns the step's solution with the mistake in it. */
  readonly files: () => ReadonlyMap<string, string>;
}

/** Lists a lab's stored mistakes in the checkout at `root`, by their ids. */
export function mistakesIn(root: string, { id }: LabInfo): Map<string, StoredMistake> {
  const folder = join(root, 'labs', id);
  const steps = workedSteps(readSolution(folder));
  const mistakes = Object.entries(readFiles(join(folder, 'steps/mistakes'))).map(([path, text]) => {
    const [step, name] = [dirname(path), basename(path, '.json')];
    const { after = {} } = steps.find((one) => one.id === step) ?? {};
    return [
      name,
      { step, files: () => applyBug(parseBug(text, name), new Map(Object.entries(after))) },
    ] as const;
  });
  return new Map(mistakes);
}

/** Edits a folder that has a stored mistake, and times `test --step` in the checkout at `root`. */
export async function measureWaits(
  root: string,
  lab: LabInfo,
  name: string,
  options: WaitOptions,
): Promise<Waits> {
  const mistake = mistakesIn(root, lab).get(name);
  if (mistake === undefined) throw new Error(`${root} has no mistake ${lab.id}/${name}.`);
  const work = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
  for (const [path, code] of mistake.files()) writeWhole(join(work, path), code);
  const sampler = options.cpu === true ? new ProcessSampler() : undefined;
  const clock = (): number => sampler?.sample() ?? performance.now() / 1000;
  const edit = (): number => {
    appendText(join(work, lab.entry), `export const edit${randomUUID().slice(0, 8)} = 1;\n`, {
      isScratch: true,
    });
    return clock();
  };
  const isWatching = options.watch === true;
  const start = !isWatching && options.npx === true ? 'npx ' : 'node_modules/.bin/';
  const flags = [...(isWatching ? ['--watch'] : []), ...(sampler === undefined ? [] : ['--jobs', '1'])];
  const words = quoted('test', lab.id, '--impl', work, '--step', mistake.step, ...flags);
  let [began, sentence, report, saves] = [edit(), NaN, NaN, 0];
  const seconds = (): number => clock() - began;
  const child = spawn('bash', ['-c', `LC_ALL=C exec ${start}lockstep ${words} 2>&1`], { cwd: root });
  const signal = AbortSignal.timeout(1000 * options.limit);
  for await (const line of createInterface({ input: child.stdout, signal })) {
    if (line.startsWith('✗ ') && Number.isNaN(sentence)) sentence = seconds();
    if (line.startsWith('  Replay it') && Number.isNaN(report)) report = seconds();
    if (options.report === true && !isWatching && !Number.isNaN(report)) break;
    if (!line.startsWith('Watching ')) continue;
    if (saves++ > 0) break;
    [began, sentence, report] = [edit(), NaN, NaN];
  }
  const end = seconds();
  sampler?.stop();
  child.kill('SIGKILL');
  rmSync(work, { recursive: true });
  return signal.aborted
    ? { sentence: sentence || end, report: report || end, end }
    : { sentence, report, end };
}
