import { readWorkSettings, type WorkSettings } from '@lockstep/runs/work-settings';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { entriesOf } from './folders.ts';

/** Reads the settings of a work folder, given by its absolute path. If they name no lab, its entry file does. */
export function readSettings(root: string, folder: string): WorkSettings {
  const { lab, layers } = readWorkSettings(folder);
  const hasEntry = ({ name }: { name: string }): boolean => existsSync(join(folder, `${name}.ts`));
  return { lab: lab ?? entriesOf(join(root, 'labs')).find(hasEntry)?.name, layers };
}
