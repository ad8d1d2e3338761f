import { utimesSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { JobFolder } from './support/job-folder.ts';

const folder = new JobFolder();

/** Writes a file whose modification time reveals nothing. */
function writeDated(name: string, content: string): string {
  const path = folder.write(name, content);
  utimesSync(path, 1_000, 1_000);
  return path;
}

/** An application that copies its lines, and runs `action` for each. */
function appThat(action: string): string {
  return folder.write(
    'app.ts',
    `import * as fs from 'node:fs';
    const input = ${JSON.stringify(folder.in('input'))};
    export const app = {
      map(line, { emit }) { ${action}; emit(line, 1); },
      partition: (key) => (key === 'last' ? 2 : 0),
      reduce(key, _, { write }) {
        if (key === 'last' && !fs.existsSync(input + '.fixed')) throw new Error('bad');
        write(key);
      },
    };`,
  );
}

describe('a job fails and names its input', () => {
  const OVERWRITE = "fs.writeFileSync(input, 'new\\n'); fs.utimesSync(input, 1000, 1000)";

  it.each([
    ['is overwritten with the same size and date', OVERWRITE, 1],
    ['is overwritten during a sequential run', OVERWRITE, 'sequential'],
    ['disappears', 'fs.rmSync(input, { force: true })', 1],
  ] as const)('before it commits anything, if that %s', async (_, action, workers) => {
    const inputs = [folder.write('first', 'first\n'), writeDated('input', 'old\n')];
    const outcome = await folder.run(appThat(action), inputs, { workers });
    expect(outcome).toMatchObject({ end: 'failed', committed: 0 });
    expect(String(outcome.failure)).toContain(`the input ${inputs[1]} changed`);
  });

  it('if that changes after it was unpacked', async () => {
    const input = folder.write('input', gzipSync('old\n'));
    const outcome = await folder.run(appThat(OVERWRITE), [input], { workers: 'sequential' });
    expect([outcome.end, String(outcome.failure)]).toEqual([
      'failed',
      `the input ${input} changed while the job ran`,
    ]);
    expect(folder.outputs()).toEqual([]);
  });

  it('if that changed since an earlier run, and resumes once it is restored', async () => {
    const input = writeDated('input', 'old\nlast\n');
    const run = () => folder.run(appThat(''), [input], { workers: 'sequential' });
    expect(await run()).toMatchObject({ end: 'failed', committed: 2 });
    folder.write('input.fixed', '');

    writeDated('input', 'new\nlast\n');
    await expect(run()).rejects.toThrow(`the input ${input} was changed`);

    writeDated('input', 'old\nlast\n');
    expect(await run()).toMatchObject({ end: 'succeeded' });
    expect(folder.lines()).toEqual(['old', 'last']);
  });
});
