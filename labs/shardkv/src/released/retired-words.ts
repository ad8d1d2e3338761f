/** Sentences of earlier releases. Our suites have stopped using them, but a teacher's may not have. */
export const RETIRED_WORDS = {
  'all in reach': 'all the necessary servers were reachable',
  unanswered: '{why}. One of the pending operations is {operation} on {shards, }{before}',
  shard: 'shard {shard}',
  'last answer': '. The last answer for the same keys went to {client} at {at} ms: {answer}',
  'lock holder': [
    '. A key may still be locked by a transaction from {client}, which ended at {at} ms without writing that key:',
    ' {answer}. A transaction must also release its locks if it aborts or only reads.',
  ],
  'reading lock holder': [
    '. A key may still be locked by a read-only transaction from {client}, which ended at {at} ms: {answer}. The ',
    'client sees "committed", but there is nothing to apply, so your servers may end it like an aborted ',
    'transaction. Check that they release the locks both on an abort and when there are no writes.',
  ],
  'not arrived': [
    'If the group is waiting for the shard, check that all groups apply every configuration in order. Each ',
    'transfer must be resent until it is committed, must not wait for other transfers, and must not be mistaken ',
    'for an old one.',
  ],
  'missed decision': ' A shard that is prepared but gets no decision must ask the coordinator for it.',
  'no time to vote': [
    'If the transaction keeps being aborted and retried, check that an attempt has time to get all votes over ',
    'slow links.',
  ],
  shards: 'shards {shards, }',
} as const;
