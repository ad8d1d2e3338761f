import { join } from 'node:path';
import { expect, test } from 'vitest';
import { grade } from '../src/commands/grade/grade.ts';
import { makeFolder, quietIo } from './run-cli.ts';

test("grading one assignment with the term's settings stops at the labs that nobody handed in", async () => {
  const folder = makeFolder({
    'grading.yaml': 'version: lockstep-grading/1\nlabs: { raft: { weight: 1 }, kv: { weight: 1 } }\n',
    'class/ann/raft.ts': 'export default (',
    'class/bob/raft.ts': 'export default [',
  });
  const { io } = quietIo();
  const options = { config: join(folder, 'grading.yaml'), out: join(folder, 'out'), jobs: 1 };
  const paths = [join(folder, 'class')];
  await expect(grade(io, paths, options)).rejects.toThrow(/nobody handed them in: kv\..*--lab raft$/);
  expect(await grade(io, paths, { ...options, lab: ['raft'] })).toBe(0);
});
