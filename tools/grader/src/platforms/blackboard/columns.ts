/** `Lab 2 [Total Pts: 100 Score] |4711`. A calculated column has words before the number, as in `up to 300`. */
export const BLACKBOARD_COLUMN = /\[[^[:]+: (\d[\d.,]*) ?([^\]]*)\] ?\|\d+$/;
