/** Sentences of earlier releases. Our suites have stopped using them, but a teacher's may not have. */
export const RETIRED_WORDS = {
  'with a snapshot': '{boot}, with a snapshot {reach}',
  'a second time': 'arrives again, with {token}',
  'gets a snapshot': 'restores a snapshot up to index {index}',
  'only in a snapshot': 'restores a snapshot up to index {index}, which covers {token} (index {place})',
  'snapshot ends with': 'restores a snapshot up to index {index}; the entry at that index involves "{key}"',
  'not applied': '{node} replied without having applied {token}; its last applied index was {index}',
  'from an earlier term': 'sent at {at} ms, before {node} changed its term',
  'duplicate of': 'a duplicate of the message that arrived at {at} ms',
} as const;
