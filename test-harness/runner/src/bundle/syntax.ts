import type { TransformOptions } from 'esbuild';

/** The syntax of a bundled solution. Whatever Node has stays as it is. */
export const SOLUTION_SYNTAX = {
  target: 'node26',
  supported: {
    // `**` becomes Math.pow, which we replace so that every version of Node gives the same result.
    'exponent-operator': false,
    decorators: false,
    // esbuild doesn't know that Node has the flag `v`.
    'regexp-set-notation': true,
  },
} as const satisfies TransformOptions;
