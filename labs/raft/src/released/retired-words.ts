/** Sentences of earlier releases. Our suites have stopped using them, but a teacher's may not have. */
export const RETIRED_WORDS = {
  'state machine safety/other':
    '{node} applies {command} at index {index}, but {other} applied {before} there at {since} ms{restarted}',
  'to lead undisturbed': '{node} to lead term {term} undisturbed, but {other} began term {later}',
  'leader stability/later term': '{node} is in term {later} after term {term}, though {why}. {servers; }',
  'behind a snapshot': [
    " {node}'s snapshot ends at index {last}, so it already covered the entry. Skip such entries in a request, ",
    'and check how you convert an index to a position in the log.',
  ],
  'old log':
    " {node} has restarted, so also check that a crash can't leave a new snapshot on disk with the old log.",
  'read back':
    ' {node} has restarted, so check that it reads its log back from disk complete, unchanged and in order.',
  'stored out of place': [
    ' Check that {node} stores the entries of a request in order and at their own indexes, and that it leaves no ',
    'gap before them.',
  ],
  leftover: [
    '{node} applied an old entry that a later leader had replaced. A follower must replace such entries, and may ',
    "apply only entries that it knows to match the current leader's.",
  ],
  'rule of votes': [
    "A server must reject a candidate whose log is behind its own: compare the last entries' terms first, and ",
    "then their indexes. Check that comparison, and check that the request describes the candidate's current log.",
  ],
  'rule of recovery': [
    'A new leader must take over the most recent entries that a majority has. Check that it receives all of them,',
    ' however many there are, and check how it chooses among them.',
  ],
  'may need a snapshot': '{leader} has a snapshot up to index {index}, so {node} may need it to catch up.',
  'entered at': '{node} entered term {term} at {at}.',
} as const;
