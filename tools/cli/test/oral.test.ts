import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { codeWithoutComments, removalsIn } from '../src/commands/results/removals.ts';
import { idleRaft, lockstep, makeFolder, ROOT } from './run-cli.ts';

const SETTINGS =
  'version: lockstep-grading/1\nseeds: 1\nsecret: none\nlabs: { raft: { tests: [raft/A/initial-election] } }\n';

test('a question is about whole lines that hold one statement, unless a loop could hang without it', () => {
  const code = `async function f(a: number) {
  const b = a + 1;
  g(a); g(b);
  g(b); // once more
  host.log.debug('here');
  if (a > b)
    return;
  if (a) g(a); else g(b);
  await g(a);
  while (a) {
    await g(a);
    if (b) return;
  }
  while (b) {
    b--;
  }
}`;
  const found = removalsIn(new Map([['a.ts', code]])).map(({ line, lastLine }) => `${line}-${lastLine}`);
  expect(found.sort()).toEqual(['12-12', '4-4', '6-7', '9-9']);
});

test('a line that saves or loads explains itself, so it makes no question', () => {
  const code = `function load() {
  count = 1;
}
function f() {
  if (saved) table.restore(saved);
  void disk.put('a', 1);
  if (isSaving) return;
  count++;
}`;
  expect(
    removalsIn(new Map([['a.ts', code]]))
      .map(({ line }) => line)
      .sort((a, b) => a - b),
  ).toEqual([7, 8]);
});

test('a sheet shows the code without comments, with the same strings and line numbers', () => {
  const code =
    '/** why\r\n */\r\nf("// a", /\\/*/, `${a /* why */}/* b */`); // why\r\nif (a) {\n  // why\n}\n// why';
  expect(codeWithoutComments(code)).toBe('\n\nf("// a", /\\/*/, `${a }/* b */`);\nif (a) {\n\n}\n');
});

test("a workflow on a student's push doesn't mention a match", { tags: 'ci' }, async () => {
  const cwd = makeFolder({ 'grading.yaml': SETTINGS });
  const work = join(ROOT, 'examples/submissions/raft/async-loops');
  const mentionsMatch = async (isWorkflow: string): Promise<boolean[]> => {
    const env = { GITHUB_ACTIONS: isWorkflow };
    const { out } = await lockstep(['grade', work, '--config', 'grading.yaml', '--out', 'out'], { cwd, env });
    return [out, readFileSync(join(cwd, 'out/report.html'), 'utf8')].map((text) => /similar/i.test(text));
  };
  expect([await mentionsMatch(''), await mentionsMatch('true')]).toEqual([
    [true, true],
    [false, false],
  ]);
});

test('a run says when it was interrupted, and whose sheet it removed', { tags: 'ci' }, async () => {
  const cwd = makeFolder({
    'class/ann/raft.ts': idleRaft(),
    'class/bob/raft.ts': idleRaft(),
    'grading.yaml': SETTINGS,
  });
  await lockstep(['grade', 'class', '--config', 'grading.yaml', '--out', 'out', '--jobs', '1'], { cwd });
  mkdirSync(join(cwd, 'out/oral/sheets'), { recursive: true });
  writeFileSync(join(cwd, 'out/oral/sheets/ann.html'), 'questions about earlier code');
  const command = ['results', 'oral', '--from', 'out', '--jobs', '1'];
  const stopped = await lockstep(command, {
    cwd,
    onOutput: (text, interrupt) => /^ann, raft: .*\n$/.test(text) && interrupt(),
  });
  expect(stopped.status).toBe(130);
  expect(stopped.err).toContain('Interrupted. Use --student');
  expect(stopped.out).not.toContain('Removed');
  const { out, err } = await lockstep(command, { cwd });
  expect(out).toContain('Removed the earlier sheet and its answers for: ann.');
  expect(err).not.toContain('Interrupted');
});

test("a sheet has three questions, and only the teacher's copy has the answers", { tags: 'ci' }, async () => {
  const cwd = makeFolder({
    'class/bob/raft.ts': idleRaft(),
    'grading.yaml': SETTINGS,
  });
  cpSync(join(ROOT, 'examples/submissions/raft/async-loops'), join(cwd, 'class/ann'), { recursive: true });
  const graded = await lockstep(['grade', 'class', '--config', 'grading.yaml', '--out', 'out'], { cwd });
  expect(graded.out).toContain('ann and our solution in the example async-loops share 100 %');
  const { status, out } = await lockstep(
    ['results', 'oral', '--from', 'out', '--runs', '150', '--jobs', '1'],
    { cwd },
  );
  expect(status).toBe(0);
  expect(Number(/ann, raft: 3 questions from (\d+) runs/.exec(out)?.[1])).toBeLessThanOrEqual(150);
  expect(out).toContain('bob, raft: no questions');
  const read = (path: string): string => readFileSync(join(cwd, 'out/oral', path), 'utf8');
  expect(readdirSync(join(cwd, 'out/oral/sheets'))).toEqual(['ann.html']);
  expect(read('sheets/ann.html').match(/Which sequence of events/g)).toHaveLength(3);
  expect(read('sheets/ann.html')).not.toMatch(/class="failure"|href=/);
  const pages = read('report.html').match(/(?<=href=")failures[^"]+/g) ?? [];
  expect(pages.map((page) => /raft\/[AB]\/(?!initial-election)/.test(read(page)))).toEqual([
    true,
    true,
    true,
  ]);
});
