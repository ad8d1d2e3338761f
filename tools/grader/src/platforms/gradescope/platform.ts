import type { Platform } from '../platform.ts';
import { download } from './download.ts';
import { list } from './list.ts';

/** Gradescope, as the grader reads it. */
export const gradescope: Platform = { name: 'Gradescope', download, list };
