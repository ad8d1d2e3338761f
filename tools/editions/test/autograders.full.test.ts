/* Both autograders, from an installed package to the file that their platform reads. */
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { create } from 'tar';
import { beforeAll, expect, test } from 'vitest';
import { copyExample, emptyFolder, lockstep, noticedIn, packed, projectWith, run } from './installed.ts';

/** Classroom 50's runner refuses to download an autograder's folder that packs to more. */
const CLASSROOM_50_BYTES = 10 * 1024 * 1024;

const SETTINGS = `version: lockstep-grading/1
seeds: 3
late: { zone: UTC }
assignments:
  week1: { lab: raft, tests: [raft/A/initial-election], points: 25, due: 2026-10-01 23:59:59 }
`;

let teacher = '';

beforeAll(async () => {
  teacher = await projectWith(await packed());
  writeFileSync(join(teacher, 'grading.yaml'), SETTINGS);
  // No course's package is larger than one with every lab.
  const folder = join(teacher, 'node_modules/lockstep/labs');
  const labs = readdirSync(folder).filter((name) => existsSync(join(folder, name, 'lab.ts')));
  const made = await lockstep(teacher, 'course', 'course', '--config', 'grading.yaml', '--labs', labs.join());
  if (made.status !== 0) throw new Error(made.output);
});

function readJson(...path: string[]): unknown {
  return JSON.parse(readFileSync(join(...path), 'utf8'));
}

test("Gradescope's autograder installs itself, and grades by the settings on secret seeds", async () => {
  const built = await lockstep(teacher, 'autograder', '--config', 'grading.yaml', '--assignment', 'week1');
  expect(built.status, built.output).toBe(0);
  expect(statSync(join(teacher, 'autograder.zip')).mode & 0o077).toBe(0);
  const root = emptyFolder();
  await run(root, 'python3', ['-m', 'zipfile', '-e', join(teacher, 'autograder.zip'), 'source']);
  // A test mustn't change the system's packages.
  mkdirSync(join(root, 'bin'));
  writeFileSync(join(root, 'bin/apt-get'), '#!/bin/sh\n', { mode: 0o755 });
  writeFileSync(join(root, 'bin/dpkg'), `#!/bin/sh\necho ${process.arch}\n`, { mode: 0o755 });
  const env = { AUTOGRADER: root, PATH: `${join(root, 'bin')}:${process.env['PATH']}` };
  const setup = await run(root, 'bash', ['source/setup.sh'], env);
  expect(setup.status, setup.output).toBe(0);
  expect(noticedIn(join(root, 'lockstep'))).toContain('commander');

  copyExample('raft/async-loops', join(root, 'submission'));
  const metadata = { created_at: '2026-10-02T10:00:00Z', users: [{ email: 'ann@x.edu' }] };
  writeFileSync(join(root, 'submission_metadata.json'), JSON.stringify(metadata));
  const { output } = await run(root, 'bash', ['source/run_autograder'], env);
  expect(readJson(root, 'results/results.json'), output).toMatchObject({ score: 22.5 });
  expect(readJson(root, 'graded/results.json')).toMatchObject({ seeds: 3, hasSecretSeeds: true });
});

test("Classroom 50's autograder fits its limit, and gives the same code the same secret seeds", async () => {
  const folder = emptyFolder();
  const script = readFileSync(
    join(teacher, 'node_modules/lockstep/examples/github-actions/autograder.py'),
    'utf8',
  );
  // The script removes its results, so the copy prints them.
  const edited = script
    .replace('ASSIGNMENT = ""', 'ASSIGNMENT = "week1"')
    .replace('"--out", results]', '"--out", results, "--json"]');
  writeFileSync(join(folder, 'autograder.py'), edited);
  const copied = await run(folder, 'python3', ['autograder.py', join(teacher, 'course')]);
  expect(copied.status, copied.output).toBe(0);
  const bundle = await buffer(create({ gzip: true, cwd: folder }, ['.']));
  expect(bundle.length).toBeLessThanOrEqual(CLASSROOM_50_BYTES);

  const env = {
    CLASSROOM: 'ds',
    ASSIGNMENT: 'week1',
    OWNER: 'ann',
    SUBMISSION_TAG: 'submit/a',
    COMMIT_URL: 'c',
    RELEASE_URL: 'r',
    GITHUB_ACTIONS: 'true',
  };
  const grade = async (change: (code: string) => string) => {
    const clone = emptyFolder();
    const file = join(copyExample('raft/async-loops', join(clone, 'work/raft')), 'raft.ts');
    writeFileSync(file, change(readFileSync(file, 'utf8')));
    const { status, output } = await run(clone, 'python3', [join(folder, 'autograder.py')], env);
    const result = existsSync(join(clone, 'result.json')) ? readJson(clone, 'result.json') : undefined;
    return { status, output, result, secret: /"secretCheck": "(\w+)"/.exec(output)?.[1] };
  };
  const [first, again, held] = [await grade(String), await grade(String), await grade(() => '')];
  expect(first, first.output).toMatchObject({ status: 0, result: { score: 25, 'max-score': 25 } });
  expect(first.output).toContain('"seeds": 3');
  expect(first.secret).toMatch(/^\w{8}$/);
  expect([again.secret, held.secret === first.secret]).toEqual([first.secret, false]);
  expect([held.status === 0, held.result]).toEqual([false, undefined]);
});
