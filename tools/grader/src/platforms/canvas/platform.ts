import type { Platform } from '../platform.ts';
import { download } from './download.ts';
import { list } from './list.ts';

/** Canvas, as the grader reads it. */
export const canvas: Platform = { name: 'Canvas', download, list };
