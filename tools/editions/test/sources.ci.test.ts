/* An installed package bundles a lab again for Go and for a teacher's tests, without our development dependencies. */
import { discoverLabs, REPO_ROOT } from '@lockstep/test-harness/runner';
import { build } from 'esbuild';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { labProgram } from '../../../test-harness/runner/src/bundle/programs.ts';
import { packageFiles } from '../../cli/src/system/package-files.ts';

const { dependencies, files } = JSON.parse(readFileSync(join(REPO_ROOT, 'package.json'), 'utf8'));
const packed = new Set(packageFiles(REPO_ROOT, files));

test.each(await discoverLabs())(
  'the package has all that $id imports, also for Go',
  async ({ id, folder }) => {
    const language = existsSync(join(REPO_ROOT, 'tools/go/src/labs', id)) ? 'go' : undefined;
    const { metafile } = await build({
      stdin: { contents: labProgram(id, folder, [], language).source, resolveDir: REPO_ROOT },
      absWorkingDir: REPO_ROOT,
      external: Object.keys(dependencies),
      platform: 'node',
      bundle: true,
      metafile: true,
      write: false,
      logLevel: 'error',
    });
    expect(Object.keys(metafile.inputs).filter((path) => !packed.has(path))).toEqual(['<stdin>']);
  },
);
