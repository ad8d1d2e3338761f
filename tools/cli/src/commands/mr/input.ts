import { msg } from '@lockstep/sentences';
import { generateText, JobRefusedError } from '@lockstep/mr';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import type { Io } from '../../terminal/io.ts';
import { shortPath } from '../../terminal/shell.ts';

/** The options of `lockstep mr input`. */
export interface MrInputOptions {
  readonly seed: string;
  readonly files: number;
  readonly bytes: number;
  readonly words: number;
  readonly force?: true;
}

/** Generates text and prints the file paths. */
export async function mrInput(io: Io, folder: string, options: MrInputOptions): Promise<number> {
  let paths: readonly string[];
  try {
    paths = await generateText({ ...options, folder });
  } catch (error) {
    if (error instanceof JobRefusedError) throw new UsageError(error.text);
    if (error instanceof Error && 'code' in error)
      throw new UsageError(msg`${folder} can't be written: ${error.message}.`);
    throw error;
  }
  for (const path of paths) io.out(shortPath(path));
  return EXIT.ok;
}
