import { parse, stringify } from 'yaml';
import { readText } from '../formats/tables.ts';
import { plainYaml } from './read-settings.ts';

/**
 * Rewrites valid settings for a machine that grades one submission. It has no other code to compare with, and none of
 * the teacher's environment variables.
 *
 * @param secretFile where that machine has the secret, unless the settings ask for none.
 */
export function portableSettings(file: string, secretFile: string | undefined): string {
  const { similarity: _, ...settings } = parse(plainYaml(readText(file))) as Record<string, unknown>;
  return stringify({ ...settings, ...(secretFile !== undefined && { secret: { file: secretFile } }) });
}
