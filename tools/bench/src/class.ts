/**
 * `nx run bench:class OTHER_CLONE` grades one drawn class here and in an installed clone of another version, both at
 * once and with one job each. It compares their CPU time and points. Options: `--students N` (150), `--seeds N` (20),
 * `--lab LAB` (raft) and `--credit RULE` (all-seeds). `--tests N` draws that many of the tests that both versions have.
 * `--seed TEXT` decides the class, those tests and the secret. `--keep FOLDER` keeps the class and both results.
 */
import { writeWhole } from '@lockstep/files';
import { discoverLabs, REPO_ROOT, type LabInfo } from '@lockstep/test-harness/runner';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { drawClass, drawnNumber } from './drawn-class.ts';
import { print, quoted } from './measure.ts';
import { sampled } from './process-tree.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    students: { type: 'string', default: '150' },
    seeds: { type: 'string', default: '20' },
    lab: { type: 'string', default: 'raft' },
    tests: { type: 'string' },
    credit: { type: 'string', default: 'all-seeds' },
    seed: { type: 'string', default: '1' },
    keep: { type: 'string' },
  },
});
const [other] = positionals;
if (other === undefined) throw new Error('Name the clone to compare with.');
const lab = (await discoverLabs(values.lab)).find(({ id }) => id === values.lab);
if (lab === undefined) throw new Error(`There is no lab ${values.lab}.`);
const folder = resolve(values.keep ?? mkdtempSync(join(tmpdir(), 'lockstep-bench-')));

/** The fields of a row that every version's results have. */
interface Graded {
  readonly name: string;
  readonly points: number;
  readonly labs: readonly { readonly tests: readonly { readonly id: string; readonly points: number }[] }[];
}

function commandIn(root: string): string {
  return resolve(root, 'node_modules/.bin/lockstep');
}

/** Lists a lab's tests, without the ungraded first steps. */
function gradedTests({ parts }: Pick<LabInfo, 'parts'>): string[] {
  return parts.flatMap(({ id, tests }) => (id === '0' ? [] : tests.map((test) => test.id)));
}

function testsIn(root: string): string[] {
  const listed = execFileSync(commandIn(root), ['labs', values.lab, '--json'], {
    cwd: root,
    encoding: 'utf8',
  });
  return (JSON.parse(listed) as { labs: LabInfo[] }).labs
    .filter(({ id }) => id === values.lab)
    .flatMap(gradedTests);
}

async function grade(
  root: string,
  path: string,
  seeds: number,
  tests?: readonly string[],
): Promise<{ cpu: number; rows: Graded[] }> {
  const own = join(folder, root === REPO_ROOT ? 'now' : 'before', path);
  const settings = {
    version: 'lockstep-grading/1',
    secret: { env: 'CLASS_SECRET' },
    credit: values.credit,
    seeds,
    labs: { [values.lab]: { tests } },
  };
  writeWhole(join(own, 'grading.yaml'), JSON.stringify(settings));
  const secret = quoted(`the secret of class ${values.seed}`);
  const command = quoted(commandIn(root), 'grade', join(folder, path), '--config', 'grading.yaml');
  const { cpu } = await sampled(
    `cd ${quoted(own)} && CLASS_SECRET=${secret} ${command} --jobs 1 --out results --fresh`,
  );
  const results = JSON.parse(readFileSync(join(own, 'results/results.json'), 'utf8')) as {
    submissions: Graded[];
  };
  return { cpu, rows: results.submissions };
}

function describeChanges(before: Graded | undefined, now: Graded | undefined): string {
  const [old, own] = [before, now].map(
    (row) => new Map(row?.labs.flatMap(({ tests }) => tests.map(({ id, points }) => [id, points] as const))),
  );
  return [...new Set([...(old?.keys() ?? []), ...(own?.keys() ?? [])])]
    .filter((id) => (old?.get(id) ?? 0) !== (own?.get(id) ?? 0))
    .map((id) => `; ${id}: ${old?.get(id) ?? 'absent'} → ${own?.get(id) ?? 'absent'}`)
    .join('');
}

const students = drawClass(other, lab, Number(values.students), values.seed);
for (const { name, files } of students)
  for (const [path, text] of Object.entries(files)) writeWhole(join(folder, 'class', name, path), text);
const common = testsIn(other).filter((id) => gradedTests(lab).includes(id));
const byDraw = (a: string, b: string): number => drawnNumber(values.seed, a) - drawnNumber(values.seed, b);
const drawn = values.tests === undefined ? undefined : common.toSorted(byDraw).slice(0, Number(values.tests));

// A clone builds its programs when it first needs them. An installed package has them already.
writeWhole(join(folder, 'warm-up', lab.entry), '// This fails, so a page is made too.\nexport default 0;\n');
for (const root of [other, REPO_ROOT]) await grade(root, 'warm-up', 1, common.slice(0, 1));

const seeds = Number(values.seeds);
const [before, now] = await Promise.all([
  grade(other, 'class', seeds, drawn),
  grade(REPO_ROOT, 'class', seeds, drawn),
]);
let changed = 0;
for (const { name, kind, origin } of students) {
  const [old, row] = [before, now].map(({ rows }) => rows.find((one) => one.name === name));
  const isSame = old?.points === row?.points;
  if (!isSame) changed++;
  print(
    `${name}, ${kind} (${origin}): ${old?.points} → ${row?.points}${isSame ? '' : describeChanges(old, row)}`,
  );
}
print(`${changed} of ${students.length} students have other points.`);
print(
  `CPU time: ${before.cpu.toFixed(0)} s → ${now.cpu.toFixed(0)} s (${(now.cpu / before.cpu).toFixed(2)})`,
);
if (values.keep === undefined) rmSync(folder, { recursive: true });
