/* The settings that earlier releases generated in a work folder. `new` and `course` replace the unedited ones. */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { readText } from '../../system/read-files.ts';

/** The SHA-256 of each text, by its file. */
const GENERATED: Readonly<Record<string, readonly string[]>> = {
  // Up to 1.7.0. It lacks the plugin.
  'vitest.config.mjs': ['6d16288568e50b48be68c9c3c65e4cb00573cff99156f9937dc8eb15de57a992'],
  // 1.8.0. In an editor, it looks like the cause of every failure.
  'lab.test.mjs': ['b8600e20adcadde360f3d8fc8e953eb6707a6bfc30ff1bb6b88b7a7e9b4ae59a'],
  'tsconfig.json': [
    // Up to 1.8.0. An editor finds no types in a unit test.
    'd73dda53838a8a553c8f1dca655c364d09afe064870b92a263e69579cf4259c7',
    // Up to 2.0.0. An editor accepts built-ins that a solution doesn't have.
    'dae2957014d4ad4c419741b4edbd72cf7598520f0374111adb7c69e72eafb17a',
  ],
};

/** True if an existing file in a work folder holds the text of an earlier release, unchanged by the user. */
export function isOutdatedSettings(folder: string, path: string): boolean {
  if (!(path in GENERATED)) return false;
  // Git may have changed the line endings.
  const text = readText(join(folder, path)).replaceAll('\r\n', '\n');
  return GENERATED[path]?.includes(createHash('sha256').update(text).digest('hex')) === true;
}
