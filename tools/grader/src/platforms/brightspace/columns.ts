/** `Lab 2 Points Grade <Numeric MaxPoints:100 Weight:10>`. */
export const BRIGHTSPACE_COLUMN = / Points Grade(?: <Numeric\b(?: MaxPoints:([\d.,]+))?.*>)?$/i;
