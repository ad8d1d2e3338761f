import type { Results } from '@lockstep/grader';
import { shortPoints } from '@lockstep/runs';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { exportCommand, type ExportOptions } from '../src/commands/results/export.ts';
import { makeFolder, quietIo, ROOT } from './run-cli.ts';

const FIXTURES = join(ROOT, 'tools/grader/test/fixtures');
const SAMPLES = readdirSync(FIXTURES, { recursive: true, encoding: 'utf8' })
  .filter((path) => path.startsWith('released-') && path.endsWith('results.json'))
  .sort();

/** Exports a folder of results, and returns the column of the points. */
async function exported(options: ExportOptions): Promise<{ points: unknown[]; err: string }> {
  const { io, said } = quietIo();
  const messages: string[] = [];
  await exportCommand({ ...io, err: (line) => void messages.push(line) }, 'csv', options);
  const [header = [], ...rows] = said
    .join('\n')
    .split('\n')
    .map((line) => line.replace(/"[^"]*"/g, '').split(','));
  const cells = rows.map((row) => row[header.indexOf('points')]);
  return { points: cells.map((cell) => cell && Number(cell)), err: messages.join('\n') };
}

test.each(SAMPLES)('--as-graded exports each grade that %s has settled', async (path) => {
  const { submissions } = JSON.parse(readFileSync(join(FIXTURES, path), 'utf8')) as Results;
  const { points, err } = await exported({ from: join(FIXTURES, dirname(path)), asGraded: true });
  expect(points, err).toEqual(
    submissions.map((row) => (row.status === 'graded' ? shortPoints(row.points) : '')),
  );
});

test('without --as-graded, a doubtful old grade is left out, and the export names the flag', async () => {
  const stored = readFileSync(join(FIXTURES, 'released-term-0692f385e/results/lab3a/results.json'), 'utf8');
  const { points, err } = await exported({ from: makeFolder({ 'results.json': stored }) });
  expect(points).toEqual(['', '']);
  expect(err).toContain('that the earlier version gave, add --as-graded');
});
