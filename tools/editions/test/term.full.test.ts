import { execFileSync } from 'node:child_process';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { unmarked } from '../../cli/src/commands/course/values.ts';
import { suiteWith } from '../../cli/test/own-suite.ts';
import { copyExample, install, lockstep, packed, projectWith } from './installed.ts';

const settings = (weight: number): string => `version: lockstep-grading/1
seeds: 1
secret: { file: secret }
roster: { file: roster.csv }
overrides: overrides.csv
late: { due: 2026-10-01T23:59:00+02:00 }
labs:
  raft:
    weight: ${weight}
    parts: { A: 30, H: 10 }
    suites: [hidden.ts]
    tests: [raft/A/initial-election, raft/A/re-election, raft/H/one]
  kv: { weight: 20, tests: [kv/B/basic] }
`;

const PRIVATE = {
  secret: 'a-secret-that-nobody-may-learn',
  'roster.csv': 'id,name,handed in\nann,Annelie Abelsson,2026-10-01 10:00\n',
  'overrides.csv': 'student,test,points,reason\nann,kv,20,a private reason\n',
  'hidden.ts': suiteWith('// a hidden script'),
};
const TRACES = [
  'nobody-may-learn',
  'Abelsson',
  'a private reason',
  'a hidden script',
  'raft/H/one',
  'A secret',
];

function git(course: string, ...args: string[]): Buffer {
  const identity = ['-c', 'user.name=Teacher', '-c', 'user.email=teacher@example.org'];
  return execFileSync('git', [...identity, ...args], { cwd: course, maxBuffer: 2 ** 28 });
}

function commit(course: string): void {
  git(course, 'add', '-A');
  git(course, 'commit', '-qm', 'Update the course');
}

/** Returns every version of every file in a repository, with the tarballs unpacked. */
function historyOf(course: string): string[] {
  const objects = String(git(course, 'rev-list', '--all', '--objects'))
    .trim()
    .split('\n');
  return objects.map((line) => {
    const content = git(course, 'cat-file', '-p', line.slice(0, 40));
    return String(line.endsWith('.tgz') ? gunzipSync(content) : content);
  });
}

it("keeps a teacher's edits through a term, and their private files out of it", async () => {
  const teacher = await projectWith(await packed());
  const course = join(teacher, 'course');
  const [handout, starter] = [join(course, 'labs/raft/README.md'), join(course, 'work/kv/kv.ts')];
  for (const [name, text] of Object.entries({ ...PRIVATE, 'grading.yaml': settings(100) }))
    writeFileSync(join(teacher, name), text);
  expect(await lockstep(teacher, 'course', 'course', '--config', 'grading.yaml')).toMatchObject({
    status: 0,
  });
  git(course, 'init', '-q');
  appendFileSync(handout, '\n## Our rules\n\nWork alone.\n');
  appendFileSync(starter, '// Our note.\n');
  commit(course);

  writeFileSync(join(teacher, 'grading.yaml'), settings(80));
  const changed = await lockstep(teacher, 'course', 'course', '--update', '--config', 'grading.yaml');
  expect(changed.output).toContain('Kept your edits in labs/raft/README.md');
  commit(course);
  await lockstep(teacher, 'course', 'course', '--update', '--solutions', 'raft:A');
  commit(course);
  expect(unmarked(readFileSync(handout, 'utf8'))).toMatch(/\(60 points\)[^]*Work alone/);
  expect(readFileSync(starter, 'utf8')).toContain('Our note');
  const history = historyOf(course);
  expect(history.filter((text) => text.includes('"hiddenPoints"'))).toHaveLength(3);
  expect(TRACES.filter((trace) => history.some((text) => text.includes(trace)))).toEqual([]);

  await install(course);
  copyExample('raft/async-loops', join(course, 'work/raft'));
  copyExample('kv/lanes', join(course, 'work/kv'));
  const local = await lockstep(course, 'test', 'raft', '--seeds', '1');
  expect(local.output).toContain('2 of 2 tests passed, 60 of 60 points');
  expect(local.output).toContain('worth 80 points, including 20 for hidden tests');
  expect(local.output).toContain('due on 2026-10-01 23:59');
  const onPush = await lockstep(course, 'grade', 'work/kv', '--lab', 'kv', '--seeds', '1');
  expect(onPush).toMatchObject({ status: 0, output: expect.stringContaining('20 of 20') as string });
  copyExample('raft/async-loops', join(teacher, 'class/ann'));
  const graded = await lockstep(teacher, 'grade', 'class', '--config', 'grading.yaml');
  expect(graded.output).toContain('80 of 80');
});
