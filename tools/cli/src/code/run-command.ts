import { labOfReference, type BackupHeader } from '@lockstep/cluster';
import type { Io } from '../terminal/io.ts';
import { nextCommand, shellWord } from '../terminal/shell.ts';

/** Returns the `run` command for this code. `flags` has the values of further options, by their names. */
export function runCommand(
  io: Io,
  { system, code }: Pick<BackupHeader['kind'], 'system' | 'code'>,
  flags: Readonly<Record<string, string | number | boolean | undefined>>,
): string {
  const words = [system];
  for (const [layer, source] of Object.entries(code)) {
    // A course may put the student's own log below a store by default, so a lower layer is always named.
    if (source === 'reference' && layer === system) continue;
    const lab = labOfReference(source);
    if (layer !== system) words.push('--with', `${layer}=${lab ?? source}`);
    else if (lab === undefined) words.push('--impl', source);
    else words[0] = lab;
  }
  for (const [name, value] of Object.entries(flags))
    if (value !== undefined) words.push(`--${name}`, ...(value === true ? [] : [String(value)]));
  return nextCommand(io, `run ${words.map((word) => shellWord(word)).join(' ')}`);
}
