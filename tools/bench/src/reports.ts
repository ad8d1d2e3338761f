/**
 * `nx run bench:reports OLD_CLONE` measures how long a learner waits after an edit, here and in an installed clone of
 * another version. Each tests its own copy of the same stored mistakes with `--step`. With `--watch`, the clock starts
 * at a save. Both start as after `npm run global`, unless you add `--npx`. Further arguments name mistakes, as
 * `LAB/ID`. A command is stopped after `--limit` seconds, or with `--report` at its report. On a busy
 * Linux machine, add `--cpu`: it runs one job, and counts the CPU time of the command's processes instead.
 */
import { appendText, writeWhole } from '@lockstep/files';
import { compareSteps, readSolution } from '@lockstep/cli/labs/stored';
import { readFiles } from '@lockstep/cli/system/read-files';
import { workedSteps } from '@lockstep/handouts/worked-solution';
import { applyBug, parseBug } from '@lockstep/test-harness/load';
import { discoverLabs, REPO_ROOT, type LabInfo } from '@lockstep/test-harness/runner';
import { spawn } from 'node:child_process';
import { createHash, randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { median, print, quoted } from './measure.ts';
import { ProcessSampler } from './process-tree.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    count: { type: 'string', default: '30' },
    watch: { type: 'boolean' },
    npx: { type: 'boolean' },
    limit: { type: 'string', default: '600' },
    report: { type: 'boolean' },
    cpu: { type: 'boolean' },
  },
});
const [old, ...named] = positionals;
if (old === undefined) throw new Error('Name the clone to compare with.');

/** The seconds until the first sentence about the failure, the full report, and the command's end. */
type Waits = Record<'sentence' | 'report' | 'end', number>;
const MOMENTS = (['sentence', 'report', 'end'] as const).slice(0, values.report === true ? 2 : 3);

function mistakesIn(root: string, { id }: LabInfo): Map<string, { step: string; text: string }> {
  const files = Object.entries(readFiles(join(root, 'labs', id, 'steps/mistakes')));
  return new Map(files.map(([path, text]) => [basename(path, '.json'), { step: dirname(path), text }]));
}

async function measure(root: string, lab: LabInfo, name: string): Promise<Waits> {
  const { step = '', text = '' } = mistakesIn(root, lab).get(name) ?? {};
  const { after = {} } =
    workedSteps(readSolution(join(root, 'labs', lab.id))).find(({ id }) => id === step) ?? {};
  const work = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
  for (const [path, code] of applyBug(parseBug(text, name), new Map(Object.entries(after))))
    writeWhole(join(work, path), code);
  const sampler = values.cpu === true ? new ProcessSampler() : undefined;
  const clock = (): number => sampler?.sample() ?? performance.now() / 1000;
  const edit = (): number => {
    appendText(join(work, lab.entry), `export const edit${randomUUID().slice(0, 8)} = 1;\n`, {
      isScratch: true,
    });
    return clock();
  };
  const isWatching = values.watch === true;
  const start = !isWatching && values.npx === true ? 'npx ' : 'node_modules/.bin/';
  const flags = [...(isWatching ? ['--watch'] : []), ...(sampler === undefined ? [] : ['--jobs', '1'])];
  const words = quoted('test', lab.id, '--impl', work, '--step', step, ...flags);
  let [began, sentence, report, saves] = [edit(), NaN, NaN, 0];
  const seconds = (): number => clock() - began;
  const child = spawn('bash', ['-c', `LC_ALL=C exec ${start}lockstep ${words} 2>&1`], { cwd: root });
  const signal = AbortSignal.timeout(1000 * Number(values.limit));
  for await (const line of createInterface({ input: child.stdout, signal })) {
    if (line.startsWith('✗ ') && Number.isNaN(sentence)) sentence = seconds();
    if (line.startsWith('  Replay it') && Number.isNaN(report)) report = seconds();
    if (values.report === true && !isWatching && !Number.isNaN(report)) break;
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

const hashOf = (name: string): Buffer => createHash('sha256').update(name).digest();
// Tune only on mistakes with an even hash. The labs take turns with the others.
const drawn = (await discoverLabs()).flatMap((lab) => {
  const known = mistakesIn(old, lab);
  return [...mistakesIn(REPO_ROOT, lab).keys()]
    .filter((name) => known.has(name))
    .filter((name) =>
      named.length > 0 ? named.includes(`${lab.id}/${name}`) : hashOf(name).readUInt8() % 2 === 1,
    )
    .sort((a, b) => hashOf(lab.id + a).compare(hashOf(lab.id + b)))
    .map((name, turn) => ({ lab, name, turn }));
});
const pairs: (readonly [Waits, Waits])[] = [];
const compare = (a: number, b: number): string =>
  `${a.toFixed(1)} s → ${b.toFixed(1)} s (${(b / a).toFixed(2)})`;
for (const { lab, name, turn } of drawn.sort((a, b) => a.turn - b.turn).slice(0, Number(values.count))) {
  // A lab's first command builds its programs.
  for (const root of turn === 0 && values.watch !== true ? [old, REPO_ROOT] : []) {
    const [earliest] = [...mistakesIn(root, lab)].sort(([, a], [, b]) => compareSteps(a.step, b.step));
    await measure(root, lab, earliest?.[0] ?? name);
  }
  const [before, now] = [await measure(old, lab, name), await measure(REPO_ROOT, lab, name)];
  print(`${lab.id}/${name}: ${MOMENTS.map((at) => `${at} ${compare(before[at], now[at])}`).join(', ')}`);
  if (!Number.isNaN(before.report + now.report)) pairs.push([before, now]);
}
for (const moment of MOMENTS) {
  const [before, now] = [pairs.map(([one]) => one[moment]), pairs.map(([, one]) => one[moment])];
  const slowest = compare(Math.max(...before), Math.max(...now));
  print(
    `${moment}, ${pairs.length} mistakes: median ${compare(median(before), median(now))}, slowest ${slowest}`,
  );
}
