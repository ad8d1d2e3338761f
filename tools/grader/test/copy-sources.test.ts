import { expect, test } from 'vitest';
import { copySources, findSubmissions } from '../src/index.ts';
import { makeLab, makeTest, ScriptedEngine, ToyClass } from './helpers.ts';

test('sources are copied for plagiarism checkers, without starter files', async () => {
  const toy = new ToyClass();
  const lab = { ...makeLab([makeTest('toy/A/one', 1)]), folder: toy.in('lab') };
  toy.write('lab/starter/toy.ts', 'export default 1;\n');
  toy.write('lab/starter/rpc.ts', 'export const rpc = 1;\n');
  toy.write('class/ann/toy.ts', 'export default 2;\n');
  toy.write('class/ann/rpc.ts', 'export const rpc = 1;\r\n');
  toy.write('class/bob/toy.ts', 'export default 1;\n');
  const engine = new ScriptedEngine([lab], () => 'pass');
  const { submissions } = await findSubmissions(engine, [toy.in('class')], [lab], [lab]);
  expect(await copySources(engine, submissions, [lab], toy.in('out'))).toBe(1);
  expect(toy.contents('out')).toEqual({
    '/toy/info.csv': 'filename,full_name,created_at\nsubmissions/ann/toy.ts,ann,1970-01-01T00:00:00.000Z\n',
    '/toy/starter/rpc.ts': 'export const rpc = 1;\n',
    '/toy/starter/toy.ts': 'export default 1;\n',
    '/toy/submissions/ann/toy.ts': 'export default 2;\n',
  });
});
