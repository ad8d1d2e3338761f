import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { idleRaft, lockstep, makeFolder } from './run-cli.ts';

const GRADING = `version: lockstep-grading/1
seeds: 1
late: { zone: UTC }
assignments:
  week1:
    lab: raft
    tests: [raft/A/initial-election]
    award: [raft/A/initial-election]
    points: 25
    due: 2020-10-01 23:59:00
`;

test('the terminal opens with the held grades, and the line that it offers settles them', async () => {
  const cwd = makeFolder({
    'grading.yaml': GRADING,
    'class/amesann_101_1_raft.ts': idleRaft(''),
    'class/bergbo_LATE_102_2_raft.ts': idleRaft(''),
  });
  const args = ['grade', 'class', '--config', 'grading.yaml', '--assignment', 'week1', '--jobs', '1'];
  const { status, out } = await lockstep(args, { cwd });
  expect(status).toBe(0);
  expect(out).toMatch(
    /^1 grade is held\n[^]*late by an unknown time[^]*\(102\) would get 25 of 25\n +To settle: /,
  );
  expect(out).toMatch(/^101 .* 25 of 25 .*\n102 .* held /m);

  const [, line] = /Or accept these points: (.*)/.exec(out) ?? [];
  appendFileSync(join(cwd, 'grading.yaml'), `    accept:\n      ${line}\n`);
  const settled = await lockstep(args, { cwd });
  expect(settled.out).toMatch(/^submission [^]*^102 .* 25 of 25 [^]*held → 25 +no longer held/m);
  expect(settled.out).not.toContain('is held');
});

test('the terminal names every student whose time must be looked up', async () => {
  const ids = Array.from({ length: 10 }, (_, i) => 101 + i);
  const uploads = ids.map((id) => [`class/student_LATE_${id}_${id}_raft.ts`, idleRaft('')] as const);
  const cwd = makeFolder({ 'grading.yaml': GRADING, ...Object.fromEntries(uploads) });
  const args = ['grade', 'class', '--config', 'grading.yaml', '--assignment', 'week1', '--jobs', '1'];
  const { out } = await lockstep(args, { cwd });
  expect(out.match(/would get 25 of 25/g), out).toHaveLength(ids.length);
});
