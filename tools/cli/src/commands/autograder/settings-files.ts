/* Collects what an autograder needs to grade as the teacher does, and nothing else of the term's folder. */
import { msg } from '@lockstep/sentences';
import {
  GradingError,
  importsOf,
  portableSettings,
  readGradingConfig,
  readSecret,
  suiteFiles,
  type ReadConfig,
} from '@lockstep/grader';
import { existsSync, readFileSync } from 'node:fs';
import { isAbsolute, relative, resolve, sep } from 'node:path';
import { checkAssignments, chooseAssignment } from '../../grading/assignments.ts';
import { SECRETS, termSecretFile } from '../../grading/class-secret.ts';
import { courseCommand, findPublished, lockFileOf } from '../../grading/lock-file.ts';
import { usableLabs } from '../../labs/choose.ts';

const SECRET = 'autograder-secret';

/** Returns the settings, their lock file, the secret and the files that they name, by path. Throws `GradingError`. */
export async function settingsFiles(
  file: string,
  assignment: string | undefined,
): Promise<Map<string, Buffer>> {
  const whole = readGradingConfig(file);
  const read = chooseAssignment(whole, assignment);
  if ((read.config.termLateDays ?? read.config.termLateHours) !== undefined)
    throw new GradingError(
      msg`An autograder can't know how much of the term's allowance for late work a student has left.
        Export the submissions from Gradescope, and grade them with "lockstep grade".`,
    );
  const published = await findPublished(file, read);
  const lock = lockFileOf(file);
  if (published !== undefined && !existsSync(lock))
    throw new GradingError(msg`The autograder needs ${lock}. To write it, run: ${courseCommand(file)}`);
  await checkAssignments(read, await usableLabs(), published);
  const files = new Map(namedFiles(read));
  const secret = readSecret(
    read.config.secret ?? { file: termSecretFile(file, whole) },
    read.folder,
    process.env,
  );
  if (secret !== undefined) files.set(SECRET, Buffer.from(secret));
  files.set('grading.yaml', Buffer.from(portableSettings(file, secret === undefined ? undefined : SECRET)));
  if (existsSync(lock)) files.set('grading.lock.json', readFileSync(lock));
  return files;
}

/** Returns the files that the zip gets under other names. */
export function privateFiles(file: string): string[] {
  const { config, folder } = readGradingConfig(file);
  const { secret } = config;
  const named = typeof secret === 'object' && 'file' in secret ? secret.file : SECRETS;
  return [lockFileOf(file), resolve(folder, named)];
}

function namedFiles({
  config: { roster, overrides, labs = {} },
  folder,
}: ReadConfig): [path: string, contents: Buffer][] {
  const lists = [roster?.file, roster?.groups, overrides].flatMap((paths) => paths ?? []);
  const suites = Object.values(labs).flatMap((lab) => lab?.suites ?? []);
  const sources = suiteFiles(suites, folder).flatMap((path) => [
    path,
    ...importsOf(path, { followsParents: true }).values(),
  ]);
  const paths = [...lists, ...sources].map((path) =>
    relative(folder, resolve(folder, path)).split(sep).join('/'),
  );
  const outside = [...lists, ...suites, ...paths].find((path) => isAbsolute(path) || path.startsWith('../'));
  if (outside !== undefined)
    throw new GradingError(
      msg`The autograder gets only files in the settings' folder. Move ${outside} there, and use a relative
          path.`,
    );
  const missing = paths.find((path) => !existsSync(resolve(folder, path)));
  if (missing !== undefined) throw new GradingError(msg`The settings name ${missing}, which doesn't exist.`);
  return paths.map((path) => [path, readFileSync(resolve(folder, path))]);
}
