/**
 * `nx run bench:reports OLD_CLONE` measures how long a learner waits after an edit, here and in an installed clone of
 * another version. Each tests its own copy of the same stored mistakes with `--step`. With `--watch`, the clock starts
 * at a save. Both start as after `npm run global`, unless you add `--npx`. Further arguments name mistakes, as
 * `LAB/ID`. A command is stopped after `--limit` seconds, or with `--report` at its report. On a busy
 * Linux machine, add `--cpu`: it runs one job, and counts the CPU time of the command's processes instead.
 */
import { compareSteps } from '@lockstep/cli/labs/stored';
import { discoverLabs, REPO_ROOT, type LabInfo } from '@lockstep/test-harness/runner';
import { createHash } from 'node:crypto';
import { parseArgs } from 'node:util';
import { median, print } from './measure.ts';
import { measureWaits, mistakesIn, type Waits } from './mistake-waits.ts';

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

const MOMENTS = (['sentence', 'report', 'end'] as const).slice(0, values.report === true ? 2 : 3);

const measure = (root: string, lab: LabInfo, name: string): Promise<Waits> =>
  measureWaits(root, lab, name, { ...values, limit: Number(values.limit) });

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
