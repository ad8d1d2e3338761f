import type { Platform } from '../platform.ts';
import { download } from './download.ts';

/** Brightspace, as the grader reads it. */
export const brightspace: Platform = { name: 'Brightspace', download };
