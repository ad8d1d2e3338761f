import type { Vocabulary } from '@lockstep/lab-consensus';

/** Replaces Raft's vocabulary in messages with the words that the handout uses. */
export const vocabulary: Vocabulary = {
  name: 'zab',
  words: {
    term: 'epoch',
    terms: 'epochs',
    'a term': 'an epoch',
    currentTerm: 'the epoch',
    entry: 'transaction',
    entries: 'transactions',
    'an entry': 'a transaction',
    log: 'history',
    'in log order': 'in order',
    'a log index': 'an index',
    candidate: 'prospective leader',
    'vote twice': 'acknowledge two leaders',
    vote: 'promise',
    'granting a vote': 'accepting an epoch',
    'votes for': 'promises to follow',
    'voted for': 'acknowledged',
    voted: 'made a promise',
    'Raft must': 'Zab must',
  },
};
