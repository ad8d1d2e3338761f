/* The commands' scenarios fill the disk only at the data of a whole write. This does it at every other step too. */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { isTemporaryName, undoUnfinishedReplacements, writeWhole } from '../src/index.ts';
import { interruptEachWrite, type Checks } from './support/each-write.ts';

const TSX = pathToFileURL(createRequire(import.meta.url).resolve('tsx')).href;
const INDEX = JSON.stringify(new URL('../src/index.ts', import.meta.url).href);
const FILL = `(into) => files.writeWhole(into + '/file', 'new')`;

test.for([
  { name: 'a file', call: `writeWhole('target/file', 'new')`, old: 'old' },
  { name: 'a file in pieces', call: `writeStreamWhole('target/file', ['n', 'ew'])`, old: 'old' },
  { name: 'a new folder', call: `writeFolder('target', ${FILL})`, old: undefined },
  { name: 'a replaced folder', call: `writeFolder('target', ${FILL}, { replaces: true })`, old: 'old' },
])(
  '$name is old or new after each fault, and a full disk throws and leaves no draft',
  async ({ call, old }) => {
    const folder = mkdtempSync(join(tmpdir(), 'whole-writes-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const file = join(folder, 'target/file');
    if (old !== undefined) writeWhole(file, old);
    const script = `const files = await import(${INDEX}); await files.${call};`;
    const checks: Checks = {
      ending({ status, output }, isDisturbed) {
        expect([status, output.includes('ENOSPC')]).toEqual(isDisturbed ? [1, true] : [0, false]);
        const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).flatMap((path) =>
          path.split('/'),
        );
        expect(names.filter(isTemporaryName)).toEqual([]);
      },
      leftovers() {
        undoUnfinishedReplacements(folder);
        const text = existsSync(join(folder, 'target')) ? readFileSync(file, 'utf8') : undefined;
        expect([old, 'new']).toContain(text);
      },
    };
    const command = { args: ['--import', TSX, '--input-type=module', '-e', script], folder };
    expect((await interruptEachWrite(command, checks, { hasSteps: true })).problems).toEqual([]);
  },
);
