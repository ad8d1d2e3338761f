/** Random numbers, tables and sizes for the plans of general tests. */
export { drawEach } from './drawn.ts';
export type { Drawn, Table } from './drawn.ts';
export { Lcg } from './lcg.ts';
export { drawLogarithmic, drawScaledRounds, drawScales, noteScales } from './scale.ts';
export type { Dimension, Dimensions, Scaled } from './scale.ts';
