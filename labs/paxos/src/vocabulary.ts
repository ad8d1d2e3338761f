import type { Vocabulary } from '@lockstep/lab-consensus';

/** Replaces Raft's vocabulary in messages with the words that the handout uses. */
export const vocabulary: Vocabulary = {
  name: 'paxos',
  words: {
    term: 'ballot',
    terms: 'ballots',
    currentTerm: 'the ballot',
    'increment its term': 'pick a higher ballot',
    entry: 'command',
    entries: 'commands',
    'an entry': 'a command',
    candidate: 'proposer',
    'already won that term': 'already won with the same ballot',
    'A term has at most one leader, so no server may vote twice in a term, even after a restart.':
      'Each ballot must belong to one server, which may use it only once.',
    vote: 'promise',
    'granting a vote': 'making a promise',
    'votes for': 'promises to follow',
    'voted for': 'supported',
    voted: 'made a promise',
    'Raft must': 'Paxos must',
  },
};
