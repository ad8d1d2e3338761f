import type { Platform } from '../platform.ts';
import { list } from './list.ts';

/** Classroom 50, as the grader reads it. */
export const classroom50: Platform = { name: 'Classroom 50', list };
