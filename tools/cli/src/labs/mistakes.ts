import type { Mistake } from '@lockstep/handouts/course';
import { parseBug } from '@lockstep/test-harness/load';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readFiles, readText } from '../system/read-files.ts';

/** A mistake's own file quotes our solution, so a course gets only the titles, in this file of the lab's folder. */
export const COURSE_MISTAKES = 'mistakes.json';

/** Reads the mistakes that a lab's steps warn of. In a course, they have only titles. */
export function readMistakes(labFolder: string): Mistake[] {
  const titles = join(labFolder, COURSE_MISTAKES);
  return existsSync(titles) ? (JSON.parse(readText(titles)) as Mistake[]) : explainedMistakes(labFolder);
}

/** Reads the steps' mistakes with their explanations. A course has none of these. */
export function explainedMistakes(labFolder: string): Mistake[] {
  const folder = join(labFolder, 'steps', 'mistakes');
  if (!existsSync(folder)) return [];
  return Object.entries(readFiles(folder))
    .filter(([path]) => path.endsWith('.json'))
    .map(([path, text]) => {
      const { title, why, caughtBy = '' } = parseBug(text, path);
      return { title, why, step: dirname(path), test: caughtBy };
    });
}
