import type { Platform } from '../platform.ts';
import { download } from './download.ts';

/** Blackboard, as the grader reads it. */
export const blackboard: Platform = { name: 'Blackboard', download };
