import { writeWhole } from '@lockstep/files';
import { join, relative } from 'node:path';
import type { Reporter } from 'vitest/node';
import { PROGRESS_FILE } from './counts.ts';

/** A vitest reporter that keeps a file with the test files that are running. Nx would hold back printed lines. */
export function progressReporter(root: string): Reporter {
  const file = join(root, PROGRESS_FILE);
  const running = new Set<string>();
  let [done, all] = [0, 0];
  const write = (): void => {
    const lines = [...running].map((path) => `\n    ${relative(root, path)}`);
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
    onTestModuleEnd({ moduleId }) {
      running.delete(moduleId);
      done++;
      write();
    },
  };
}
