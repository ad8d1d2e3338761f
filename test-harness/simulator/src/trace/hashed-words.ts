/**
 * The released wording of the sentences in `words.ts` that can reach a trace hash.
 * Never edit these: stored failures would no longer replay with their hashes.
 */
export const HASHED_WORDS = {
  'held back': '{method} of {from} is held back',
  spared: 'is spared',
  'will crash': 'will crash after {effects} more effects',
  paused: 'paused',
  resumed: 'resumed',
  slowed: 'slowed {factor} times',
  skewed: 'clock skewed by {ms} ms',
  'skewed, at a rate': 'clock skewed by {ms} ms, now at rate {rate}',
  disk: 'disk: {model}',
  'writes take': 'writes take {ms} ms',
  'writes take about': 'writes take {lo} to {hi} ms',
  'writes fail': 'fail with probability {failure}',
  'none survives': 'what a crash interrupts is lost',
  'some survive': 'what a crash interrupts survives with probability {survival}',
  'in any order': '{fate}, each write by itself',
  'one by one': '{parts; }',
  network: 'network: {model + }',
  disconnect: 'disconnect {node}',
  connect: 'connect {node}',
  partition: 'partition {groups | }',
  cut: 'cut {links}',
  mend: 'mend {links}',
  heal: 'heal the network',
  'leads term': 'leads term {term}',
  calls: 'calls {operation}',
  gives: '{operation} gives {answer}',
  'of a node': '{node} {what}',
  'said by a node': '{node}: {what}',
} as const;
