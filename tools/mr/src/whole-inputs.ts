import { msg } from '@lockstep/sentences';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { UNFINISHED_TEXT } from './generate.ts';
import { JobRefusedError } from './job-spec.ts';
import { readReduceTasks } from './manifest.ts';
import { CONTROL } from './workspace.ts';

/** The outputs of our own commands. A user may have compressed one, as in `part-00003.gz`. */
const OUTPUT = /^part-\d+/;
const GENERATED = /^text-\d+\.txt$/;

/** True for the name of a file that may be one of several which belong together. */
export function isPartName(name: string): boolean {
  return OUTPUT.test(name) || GENERATED.test(name);
}

/** @throws {@link JobRefusedError} if `mr run` or `mr input` began to write a folder, and didn't finish. */
export async function refuseUnfinished(folder: string): Promise<void> {
  const names = await readdir(folder);
  if (names.includes(UNFINISHED_TEXT))
    throw new JobRefusedError(msg`"mr input" didn't finish writing ${folder}. Run that command again.`);
  if (!names.includes(CONTROL)) return;
  const outputs = new Set(names.flatMap((name) => OUTPUT.exec(name) ?? []));
  // A job records itself before it writes any output.
  const expected = (await readReduceTasks(join(folder, CONTROL))) ?? 1;
  if (outputs.size < expected)
    throw new JobRefusedError(msg`The job in ${folder} is unfinished. Run its command again to finish it.`);
}
