import { violations } from '@lockstep/test-harness/suite';
import { HASHED_WORDS } from './hashed-words.ts';

const ENGLISH = {
  // What the judges say.
  'contract/onLeader twice': '{node} calls onLeader({term}) twice; it comes once for each term won',
  'contract/accepts in another term':
    '{node} accepts {command} in term {term}, but its status() says that it leads term {other}',
  'contract/accepts as no leader':
    '{node} accepts {command} in term {term}, but its status() says that it leads nobody in term {other}',
  'contract/two leaders': '{node} says that it leads term {term}, and that {leader} does',
  'contract/no onLeader': '{node} says that it leads term {term}, but has not called options.onLeader for it',
  'contract/gap': [
    '{node}, leader of term {term}, puts {command} at index {index} after index {last}, but Raft adds no entries of ',
    'its own',
  ],
  'election safety/two leaders': [
    '{node} claims to lead term {term}, which {leader} has led since {since} ms: a term has at most one leader, so ',
    'nobody may vote twice in a term, not even after a restart',
  ],
  'election safety/kept': [
    '{node}, leader of term {before}, still says that it leads in term {term}, which {leader} leads: a server that ',
    'goes on to a later term leads no more, until it is elected again',
  ],
  'election safety/again': [
    '{node} leads term {term} again after a restart; it already led it at {since} ms: a term has at most one leader, ',
    'so nobody may vote twice in a term, not even after a restart',
  ],
  'term monotonicity/back':
    "{node} went back from term {before} to term {term}; a server's term only ever increases",
  'term monotonicity/applied':
    "{node} is in term {term}, and has applied an entry of term {before}; a server's term only ever increases",
  'term monotonicity/led': [
    '{node} is in term {term} after its restart, though it has led term {before}: currentTerm was not on its disk; ',
    "a server's term only ever increases",
  ],
  'term monotonicity/first':
    'A leader was elected, and the servers are in term {term}: a candidate increments its term first.',
  'leader completeness/lacks': [
    '{node}, leader of term {term}, puts {command} at index {index}, though {other} has applied index {last} already ',
    '(in term {before}): the leader lacks committed entries',
  ],
  'leader append-only/back': [
    '{node}, leader of term {term}, puts {command} at index {index}, though it has given out index {last} before: a ',
    'leader only appends',
  ],
  'apply order/twice': '{node} applies index {index} twice; each entry is applied once, in log order',
  'apply order/again':
    '{node} applies index {index} again, after index {last}; each entry is applied once, in log order',
  'apply order/first': '{node} applies index {index} as its first entry; index {next} has to come next',
  'apply order/gap': '{node} applies index {index} right after index {last}; index {next} has to come next',
  'apply order/terms': [
    '{node} applies an entry of term {term} at index {index}, after one of term {before}; terms never decrease along ',
    'a log',
  ],
  'apply order/restored':
    '{node} restores a snapshot up to index {index}, though it has applied index {last}: the state goes back',
  'state machine safety/other':
    '{node} applies {command} at index {index}, but {other} applied {before} there at {since} ms{restarted}',
  'state machine safety/term': [
    '{node} applies {command} at index {index} as an entry of term {term}, but {other} applied {before} there at ',
    '{since} ms as one of term {first}; an entry keeps the term in which a leader created it',
  ],
  'state machine safety/snapshot of another index':
    '{node} restores a snapshot for index {index} that the service made for index {made}',
  'state machine safety/snapshot too early':
    '{node} restores a snapshot for index {index}, but nobody has applied index {missing} yet',
  'state machine safety/snapshot differs': [
    '{node} restores a snapshot for index {index} with {command} at index {place}, where {other} applied ',
    '{before}{restarted}',
  ],
  'state machine safety/snapshot of another term':
    '{node} restores a snapshot for index {index} as of term {term}, but the entry at that index is of term {first}',
  restarted: ' (and has restarted since): a committed entry was lost',
  'validity/invented':
    '{node} applies {command} at index {index}, which nobody has proposed; Raft adds no entries of its own',
  'validity/refused':
    '{node} applies {command} at index {index}, though start() on {other} said that it was not the leader',
  'validity/elsewhere': [
    '{node} applies {command} at index {index} (term {term}), but start() on {other} had answered index {answered} in ',
    'term {before}',
  ],
  'validity/before others': [
    '{node} applies {command} at index {index} before any other server could have stored it: {other} took it only ',
    'just now',
  ],
  'validity/before it heard':
    '{node} applies {command} at index {index} before it could have heard of it: {other} took it only just now',
  applies: 'applies {command} at index {index}',
  // What a server and its service do.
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
  // What inspect() shows.
  'log matching/commands':
    '{node} holds {command} and {other} {before} at index {index}, both of term {term}',
  'log matching/before': [
    '{node} and {other} hold the same entry at index {index} (term {term}), but before it entries of terms {own} and ',
    '{theirs}',
  ],
  'leader completeness/elected without': [
    '{node} leads term {term} without the entry at index {index} (term {before}) that {other} knows as committed',
  ],
  'persistent state/committed too far':
    '{node} has committed up to index {index}, and its log ends at {last}',
  'persistent state/voted twice': '{node} voted for {before} in term {term}, and now for {now}',
  'persistent state/commit index': 'the commit index of {node} went back from {before} to {index}',
  nobody: 'nobody',
  // What the contract rules out.
  'no default export': '{entry} has no default export; it must be a function that makes a Raft',
  'no Raft': 'the factory in {entry} gave {given} instead of a Raft object',
  'no method': 'the object that the factory in {entry} gave has no method {method}()',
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
  // What the tests say.
  waited: 'Waited {waited} ms for {awaited}, in vain. {servers; }',
  server: '{id}: {state}',
  crashed: 'crashed{link}',
  booting: 'still booting{link}',
  up: '{role}, applied up to {index}{link}',
  'cut off': ', cut off',
  leader: 'leader of term {term}',
  'no leader': 'no leader in term {term}',
  follower: 'follower of {leader} in term {term}',
  'a leader among one': 'a leader among the 1 connected server of {size}',
  'a leader among': 'a leader among the {count} connected servers of {size}',
  'one server to apply': '1 server to apply {what}',
  'servers to apply': '{count} servers to apply {what}',
  index: 'index {index}',
  'a leader to accept': 'a leader to accept {command}',
  'to apply': '{node} to apply index {index}',
  'to go on leading': '{node} to go on leading',
  'to accept a command': '{node}, which had not noticed yet, to accept a command',
  'to be sent a snapshot': '{node} to be sent a snapshot',
  'one to lead': 'one of {nodes, } to lead',
  'to give up': '{node}, whose heartbeats are answered with a later term, to give up the lead of term {term}',
  'to lead undisturbed': '{node} to lead term {term} undisturbed, but {other} began term {later}',
  'a quiet term': 'a leader that keeps term {term} while nothing fails',
  'election needs a majority/claims': [
    '{node} says that it leads term {term}, but can reach no majority: of {size} servers only {count} can be reached. ',
    '{servers; }',
  ],
  'election needs a majority/of four': '{node} says that it leads term {term}, and reaches one other of four',
  'commitment needs a majority/applied':
    '{node} has applied index {index}, though no majority can be reached. {servers; }',
  'log indexes/elsewhere': [
    '{node} put {command} at index {index}, where only {expected or } can be: a leader appends behind its last entry, ',
    'and Raft adds no entries of its own',
  ],
  'log indexes/first': [
    'Command number {number} was put at index {index}. The first entry of a log has index 1, and Raft adds no entries ',
    'of its own (leave a no-op to the service, which onLeader tells of the new term).',
  ],
  'leader stability/deposed': [
    '{leader} led term {term}; two seconds later {successor} leads term {later}, though nothing had failed. {why}',
  ],
  'leader stability/later term': '{node} is in term {later} after term {term}, though {why}. {servers; }',
  'leader began a term': [
    'At {at} ms, {node} began term {term} though it led: a leader does not stand for election, and steps down for a ',
    'later term alone.',
  ],
  'follower began a term': [
    'At {at} ms, {node} began term {term}: heartbeats have to come often enough, and each has to restart the election ',
    'timer.',
  ],
  'snapshot kept/gone':
    'a server that was handed a snapshot has next to nothing on its disk, where Raft is to keep it',
} as const;

/** All that this lab says of a run. Other languages have a table of their own, by the same ids. */
export const RAFT = violations('raft', ENGLISH, HASHED_WORDS);

export const { broken, say } = RAFT;
