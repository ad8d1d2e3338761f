/** The cost limits. Each entry lists the names that one limit has in different tests. See `Lab.costs`. */
export const costBounds = [
  ['calls', 'calls in an idle second', 'calls while workers wait for one task'],
  ['map calls per record', 'repeated map calls', 'map calls after the loss of a machine'],
  ['reduce calls per key', 'repeated reduce calls'],
  ['reduce calls for committed keys'],
  ['extra task attempts'],
  ['unnecessary backup tasks', 'unrequested backup tasks'],
  [
    'ms for a job on several machines',
    'ms to map with two workers',
    'ms to reduce with two workers',
    'concurrent map workers',
    'concurrent reduce workers',
  ],
  ['bytes of buffered map output'],
  ['percent of the traffic without a combiner'],
  ['input bytes read'],
];
