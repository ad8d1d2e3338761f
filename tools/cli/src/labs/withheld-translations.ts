/*
 * The translations of texts that give a solution away. A course gets all of our dictionaries, so these are kept in a
 * lab's `steps` folder, which it doesn't get.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readText } from '../system/read-files.ts';

/**
 * Reads the translations of the comments in a lab's worked solution, or of its mistakes' explanations. They're keyed
 * by the English.
 */
export function readWithheldTranslations(
  labFolder: string,
  kind: 'comments' | 'mistakes',
  language: string = 'en',
): Map<string, string> {
  const path = join(labFolder, 'steps', `${kind}.${language}.json`);
  return new Map(
    existsSync(path) ? Object.entries(JSON.parse(readText(path)) as Record<string, string>) : [],
  );
}
