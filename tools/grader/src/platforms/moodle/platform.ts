import type { Platform } from '../platform.ts';
import { download } from './download.ts';
import { list, timeClaims } from './list.ts';

/** Moodle, as the grader reads it. */
export const moodle: Platform = { name: 'Moodle', download, list, timeClaims };
