import type { LabInfo, Program } from '@lockstep/runner';
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';

const SOURCES = './tools/site/src';

/** The options of a program that `loweredProgram` finishes. It must see the syntax as it was written. */
export const TO_BE_LOWERED = { supported: { using: true } };

function script(name: string, path: string, options: Program['options'] = {}): Program {
  return {
    name: `site-${name}`,
    source: `export * from '${SOURCES}/${path}';`,
    isForBrowsers: true,
    options,
  };
}

/** The programs that every site needs, keyed by file name. */
export const SITE_PROGRAMS: Readonly<Record<string, Program>> = {
  'page.js': script('page', 'page/main.tsx', { format: 'esm' }),
  // A course's edition takes any name that starts with "lab-" for a lab's program, and may leave it out.
  'lab-page.js': script('workbench', 'page/lab/main.tsx', { format: 'esm' }),
  'lesson-page.js': script('lesson', 'page/lesson/main.tsx', { format: 'esm' }),
  'playground-page.js': script('playground', 'page/playground/main.tsx', { format: 'esm' }),
  'editor.js': script('editor', 'page/editor.ts', { format: 'esm' }),
  'file-formats.js': script('file-formats', 'page/file-formats.ts', { format: 'esm' }),
  'viewer.js': script('viewer', 'page/viewer.ts'),
  'compiler.js': script('compiler', 'compiler/main.ts'),
};

/**
 * Returns the worker program for one lab. It contains the simulator, the suite and the lab's demos, but no
 * implementation.
 */
export function labProgram({ id, folder }: Pick<LabInfo, 'id' | 'folder'>): Program {
  const own = `./labs/${basename(folder)}`;
  const hasDemos = existsSync(join(folder, 'src/demos.ts'));
  const lines = [
    `import '${SOURCES}/worker/platform.ts';`,
    `import { serveLab, setTestKit } from '${SOURCES}/worker/run.ts';`,
    `import lab from '${own}/lab.ts';`,
    existsSync(join(folder, 'src/test.ts'))
      ? `import * as kit from '${own}/src/test.ts'; setTestKit(kit);`
      : '',
    hasDemos ? `import demos from '${own}/src/demos.ts'; serveLab(lab, demos);` : 'serveLab(lab);',
  ];
  return {
    name: `site-lab-${id}`,
    source: lines.join('\n'),
    isForBrowsers: true,
    options: TO_BE_LOWERED,
  };
}
