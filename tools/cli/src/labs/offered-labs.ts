import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isStudentEdition } from '../system/installation.ts';
import { COURSE_MISTAKES } from './mistakes.ts';

/** True if a course has this lab only because another runs on it. Only a chosen lab gets a list of mistakes. */
export function isOnlyLayer({ folder }: Pick<LabInfo, 'folder'>, isCourse = isStudentEdition()): boolean {
  return isCourse && !existsSync(join(folder, COURSE_MISTAKES));
}
