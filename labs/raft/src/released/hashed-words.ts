/**
 * The released wording of the sentences in `words.ts` that can reach a trace hash.
 * Never edit these: stored failures would no longer replay with their hashes.
 */
export const HASHED_WORDS = {
  takes: 'takes {command} for index {index} in term {term}',
  'becomes leader': 'becomes leader of term {term}',
  'steps down': 'steps down; {role}',
  'enters term': 'enters term {term}',
  'enters term of a leader': 'enters term {term}, led by {leader}',
  follows: 'follows {leader} in term {term}',
  wins: 'wins the election of term {term}',
  'applies an entry': 'applies {command} at index {index} (term {term})',
  'hands over a snapshot': 'hands Raft a snapshot up to index {index}',
  restores: 'restores the snapshot up to index {index} (term {term})',
  leader: 'leader of term {term}',
  'no leader': 'no leader in term {term}',
  follower: 'follower of {leader} in term {term}',
  'apply in apply': 'apply was called for index {index} while the promise for {pending} was pending',
  'term of onLeader': "onLeader was called with {term}; a leader's term is an integer from 1",
  'foreign snapshot': "a snapshot for index {index} was delivered that is not the service's: {why}",
  'no message': 'apply was called with something that is neither a command nor a snapshot',
  'index of apply': 'apply was called with index {index}; the first entry of a log has index 1',
  'term of apply': 'apply was called with term {term}; a term is an integer from 0',
  'answer of start': 'start() answered {answer}; both are integers, and indexes begin at 1',
  'answer of status': 'status() answered {answer}; expected an integer and a boolean',
  'answer of status, with a hint':
    'status() answered {answer}; expected an integer and a boolean, and the id of a server',
} as const;
