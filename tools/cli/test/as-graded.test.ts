import type { Results } from '@lockstep/grader';
import { shortPoints } from '@lockstep/runs';
import { parse } from 'csv-parse/sync';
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
  const told: string[] = [];
  await exportCommand({ ...io, err: (line) => void told.push(line) }, 'csv', options);
  const rows = parse<Record<string, string>>(said.join('\n'), { columns: true, bom: true });
  return { points: rows.map((row) => row['points'] && Number(row['points'])), err: told.join('\n') };
}

test.each(SAMPLES)('--as-graded exports each grade that %s has settled', async (path) => {
  const { submissions } = JSON.parse(readFileSync(join(FIXTURES, path), 'utf8')) as Results;
  const { points, err } = await exported({ from: join(FIXTURES, dirname(path)), asGraded: true });
  expect(points, err).toEqual(
    submissions.map((row) => (row.status === 'graded' ? shortPoints(row.points) : '')),
  );
});

test("without --as-graded, an old grade that today's rules doubt is left out, and the export names the flag", async () => {
  const stored = readFileSync(join(FIXTURES, 'released-term-0692f385e/results/lab3a/results.json'), 'utf8');
  const { points, err } = await exported({ from: makeFolder({ 'results.json': stored }) });
  expect(points).toEqual(['', '']);
  expect(err).toContain('that the earlier version gave, add --as-graded');
});
