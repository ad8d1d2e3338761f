import { writeWhole } from '@lockstep/files';
import { join, relative } from 'node:path';
import type { Reporter } from 'vitest/node';
import { PROGRESS_FILE } from './counts.ts';

/** A vitest reporter that keeps a list of the test files that run or have failed. Nx would hold back printed lines. */
export function progressReporter(root: string): Reporter {
  const file = join(root, PROGRESS_FILE);
  const running = new Set<string>();
  const failed: string[] = [];
  let [done, all] = [0, 0];
  const write = (): void => {
    const lines = [...[...running].map((path) => relative(root, path)), ...failed].map(
      (line) => `\n    ${line}`,
    );
    writeWhole(file, `${done} of ${all} test files are done.${lines.join('')}`, { isScratch: true });
  };
  return {
    onTestRunStart(files) {
      all = files.length;
    },
    onTestModuleQueued({ moduleId }) {
      running.add(moduleId);
      write();
    },
    onTestModuleEnd(module) {
      running.delete(module.moduleId);
      if (!module.ok()) failed.push(`✗ ${relative(root, module.moduleId)}`);
      done++;
      write();
    },
  };
}
