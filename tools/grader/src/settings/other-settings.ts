/* A folder may have several files of settings, such as one for each week or for each class. */
import { join, resolve } from 'node:path';
import { GradingError } from '../formats/grading-error.ts';
import type { GradingConfig } from '../formats/schema.ts';
import { filesIn } from './files-in.ts';
import { readGradingConfig, type ReadConfig } from './read-settings.ts';

/** The absolute paths of the lists that a file of settings names. */
export interface NamedLists {
  readonly all: readonly string[];
  readonly overrides: readonly string[];
}

/** Lists what the settings name, for all of their assignments. */
export function namedLists(read: ReadConfig): NamedLists {
  const paths = (names: readonly (string | undefined)[]): string[] =>
    names.flatMap((name) => (name === undefined ? [] : resolve(read.folder, name)));
  const configs = configsOf(read);
  return {
    all: paths(configs.flatMap(({ roster, overrides }) => [roster?.file, roster?.groups, overrides].flat())),
    overrides: paths(configs.map(({ overrides }) => overrides)),
  };
}

/** Finds the folder's settings for other work or another class. A copy of ours doesn't count, because it may be old. */
export function otherSettings(read: ReadConfig): (NamedLists & { readonly name: string })[] {
  const ours = configsOf(read).map(workOf);
  return filesIn(read.folder, /\.ya?ml$/i).flatMap((name) => {
    try {
      const other = readGradingConfig(join(read.folder, name));
      return configsOf(other).some((one) => ours.includes(workOf(one))) ? [] : { name, ...namedLists(other) };
    } catch (error) {
      if (error instanceof GradingError) return [];
      throw error;
    }
  });
}

function configsOf({ config, assignments }: ReadConfig): GradingConfig[] {
  return assignments?.map((one) => one.config) ?? [config];
}

/** Identifies the tests and the class, but not the points or dates, which teachers try out in a copy. */
function workOf({ labs = {}, roster }: GradingConfig): string {
  const tests = Object.entries(labs).map(([lab, own]) => [lab, own?.tests]);
  return JSON.stringify([tests, [roster?.file].flat()[0]]);
}
