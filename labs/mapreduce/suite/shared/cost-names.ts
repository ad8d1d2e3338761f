/** The cost limits. Each entry lists the names that one limit has in different tests. See `Lab.costs`. */
export const costBounds = [
  ['calls', 'calls in an idle second', 'calls while workers wait for one task'],
  [
    'map calls for each record',
    'map calls beyond one for each record',
    'map calls after the loss of a machine',
  ],
  ['reduce calls for each key', 'reduce calls beyond one for each key'],
  ['reduce calls on keys whose output was committed'],
  ['attempts beyond one for each task'],
  ['backup tasks though none were needed', 'backup tasks though none were asked for'],
  [
    'ms of a job on several machines',
    'map tasks of two workers, ms',
    'reduce tasks of two workers, ms',
    'concurrent map workers',
    'concurrent reduce workers',
  ],
  ['bytes of intermediate data in memory between two writes'],
  ['bytes with the combiner, % of those without'],
  ['input bytes read'],
];
