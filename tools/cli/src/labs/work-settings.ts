import { writeFolder, writeWhole } from '@lockstep/files';
import { toJson } from '@lockstep/runs';
import { API_FOLDER, type Files } from '@lockstep/handouts/files';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { join } from 'node:path';
import type { Io, Localizer } from '../terminal/io.ts';
import { translatedFiles } from './starter.ts';
import { solutionTypes, submissionCompilerOptions } from './submission-types.ts';

/** Adds the settings for editors to the code of a work folder. */
export function withSettings(code: Files): Files {
  return { ...code, 'tsconfig.json': toJson(SETTINGS), '.vscode/launch.json': toJson(launchSettings()) };
}

/** The sources of `@lockstep/api`, with comments in the user's language. */
export function contractFiles(io: Localizer): Files {
  return translatedFiles(io, join(REPO_ROOT, 'libs/api/src'));
}

/** Copies a solution's types into a work folder, so that an editor finds them wherever the folder is. */
export function refreshTypes(io: Io, work: string): void {
  const fill = (folder: string): void => {
    for (const [path, text] of Object.entries(solutionTypes(contractFiles(io))))
      writeWhole(join(folder, path), text, { isScratch: true });
  };
  writeFolder(join(work, API_FOLDER), fill, { replaces: true, isScratch: true });
}

/** The tsconfig.json for editors. It doesn't affect how the code runs. */
const SETTINGS = {
  compilerOptions: submissionCompilerOptions(`./${API_FOLDER}`),
  include: ['**/*.ts', `${API_FOLDER}/globals.d.ts`],
  // These tests import the lab, so they have settings of their own.
  exclude: ['**/*.lockstep.ts'],
};

/** A VS Code configuration that attaches to `lockstep replay --inspect-brk`. */
function launchSettings(): object {
  return {
    version: '0.2.0',
    configurations: [
      {
        name: 'Attach to lockstep replay --inspect-brk',
        type: 'node',
        request: 'attach',
        port: 9229,
        timeout: 60_000,
        sourceMaps: true,
        resolveSourceMapLocations: null,
        skipFiles: ['<node_internals>/**'],
      },
    ],
  };
}
