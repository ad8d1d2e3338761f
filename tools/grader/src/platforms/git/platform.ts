import type { Platform } from '../platform.ts';
import { timeClaims } from './commit-times.ts';

/** Git, as the grader reads it. */
export const git: Platform = { name: 'Git', timeClaims };
