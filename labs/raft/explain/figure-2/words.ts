import { sentences } from '@lockstep/sentences';

/** The sentences for steps that Figure 2 doesn't allow. */
export const FIGURE_2 = sentences('figure-2', {
  position: 'index {index} (term {term})',
  ends: 'goes no further than {last}',
  'has another term': 'has term {term} at that index',
  // The steps of a run.
  'step/sent': '{node} sent {to} {request}{commit}.',
  'step/received': "{node} received {from}'s {request}{age}.",
  'step/accepted': "{node} accepted {from}'s {request}{age}.",
  'step/rejected': "{node} rejected {from}'s {request}{age}.",
  'step/voted': '{node} voted for {from} in term {term}.',
  'step/got a vote': "{node} got {to}'s vote for term {term}{age}.",
  'step/got a yes': '{node} learned that {to} had accepted its {request}{age}.',
  'step/got a no': '{node} learned that {to} had rejected its {request}{age}.',
  'step/leads': '{node} reported that it leads term {term}.',
  'step/applied': '{node} applied index {index}.',
  'step/crashed': '{node} crashed.',
  'request/plain': '{method} of term {term}',
  'request/vote': 'RequestVote of term {term}, with a log that ends at {last}',
  'request/empty': 'empty AppendEntries (term {term}, prevLogIndex {last})',
  'request/one': 'AppendEntries of term {term} for index {last}',
  'request/several': 'AppendEntries of term {term} for indexes {first} to {last}',
  'request/snapshot': 'InstallSnapshot of term {term} up to index {last}',
  'with commit': ', with leaderCommit {commit}',
  late: ', sent {age} earlier',
  // Terms.
  'wrong/stale term':
    "{node} accepted {from}'s {method} of term {term}, although it was already in term {own}.",
  'rule/stale term': 'Reply false if term < currentTerm (Figure 2, rule 1 of both RPCs).',
  'wrong/stale entries':
    '{node} asked for votes with {last} as its last entry, which came in a request with a stale term.',
  'rule/stale entries':
    'If term < currentTerm, reply before you change the log (Figure 2, AppendEntries rule 1).',
  'wrong/kept term': '{node} got a message of term {term} from {from}, but stayed in term {own}.',
  'rule/kept term':
    'If a request or a reply has a later term, adopt it and become a follower (Figure 2, all servers).',
  'wrong/reply term':
    "{node} rejected {from}'s request with term {term} in the reply, although it was in term {own}.",
  'rule/reply term': 'Reply with currentTerm, so that a deposed leader can step down (Figure 2, results).',
  // Elections.
  'wrong/claims too much': '{node} asked for votes with {last} as its last entry, but its log {own, or }.',
  'wrong/claims too little':
    '{node} asked for votes with {last} as its last entry, although its log had already reached {entry}.',
  'rule/last entry':
    'The log is persistent, and lastLogIndex and lastLogTerm describe its last entry (Figure 2).',
  'wrong/never campaigned':
    "{node} acted as the leader of term {term}, but hadn't asked for votes in that term.",
  'wrong/too few votes':
    '{node} acted as the leader of term {term} with only the votes of {voters, }, out of {count} servers.',
  'rule/majority':
    'A server leads a term only after a majority has voted for it in that term (Figure 2, candidates).',
  'wrong/two votes': '{node} voted for both {first} and {to} in term {term}.',
  'rule/one vote':
    "votedFor records one vote per term, including a candidate's vote for itself (Figure 2, RequestVote rule 2).",
  'rule/two votes':
    'votedFor allows one vote per term, and is on disk before the reply (Figure 2, RequestVote rule 2).',
  'wrong/outdated':
    '{node} voted for {candidate}, whose log ends at {last}, although its own log had reached {entry}.',
  'rule/outdated': [
    'A vote needs a later last term, or the same last term and an index that is at least as high (Figure 2, ',
    'RequestVote rule 2).',
  ],
  'wrong/denied': [
    "{node} denied {candidate} its vote in term {term}, although it hadn't voted in that term and the ",
    "candidate's log was up to date.",
  ],
  'own log': 'When {node} got that request, it was in term {own}, and its log {logs, or }.',
  'rule/denied': [
    'Each term starts with a free vote, for the first candidate whose log is at least as up to date (Figure 2, ',
    'RequestVote rule 2).',
  ],
  'wrong/hasty':
    '{node} started an election only {gap} after it had accepted a request from its leader {leader}.',
  'rule/hasty':
    'A request from the current leader restarts the election timer. The earlier timeout must no longer fire (§5.2).',
  'wrong/no election':
    '{node} started no election for {time}, although no current leader reached it and it granted no vote.',
  rejections: 'In that time, {node} rejected {count} of the requests.',
  'rule/timer': [
    "Start an election whenever a whole timeout passes without the current leader's request or a granted vote ",
    '(Figure 2, followers).',
  ],
  // Followers.
  'wrong/accepted': '{node} accepted an AppendEntries that follows {prev}, but its own log {own, or }.',
  'rule/accepted':
    'Reply false unless the log has the entry at prevLogIndex, even to a heartbeat (Figure 2, AppendEntries rule 2).',
  'wrong/rejected':
    '{node} rejected an AppendEntries that follows {prev}, although its log had reached {entry}.',
  'rule/rejected': [
    "Entries are on disk before the reply, stay in the log unless they conflict, and match the leader's request ",
    '(Figure 2).',
  ],
  'wrong/rejected the start':
    "{node} rejected its leader's AppendEntries for the start of the log, where every log matches.",
  'wrong/cut': [
    '{node} acknowledged index {index}, then accepted a request that ended at index {end}, and then acted as if ',
    'the entries in between were gone.',
  ],
  'rule/cut': [
    'A late or repeated request must not shorten the log. Delete entries only from a conflict on (Figure 2, ',
    'AppendEntries rule 3).',
  ],
  // Leaders.
  'wrong/not in the log': 'The leader {node} sent {to} {what} {entry}, but its own log {own}.',
  'a snapshot': 'a snapshot that ends at',
  'a request': 'a request that follows',
  entries: 'entries that end at',
  'rule/not in the log': [
    "A request's indexes and terms come from the leader's log, and its entries start right after prevLogIndex ",
    '(Figure 2, leaders).',
  ],
  'wrong/no majority':
    '{node}, the leader of term {term}, committed index {index} before a majority had acknowledged it in that term.',
  matches: 'Acknowledged in term {term}: {matches, }.',
  match: '{node} up to index {index}',
  'rule/no majority':
    'Commit an index only after a majority has acknowledged that index in the current term (Figure 2, leaders).',
  'wrong/old term':
    '{node}, the leader of term {term}, committed {entry} before any entry of its own term was on a majority.',
  'rule/old term': 'Count replicas only for an entry of the current term (Figure 2, leaders, and Figure 8).',
  'wrong/not committed': [
    '{node} learned that index {index} of its own term was on a majority, counting itself, but kept sending ',
    'leaderCommit {commit}.',
  ],
  'rule/not committed':
    'Set commitIndex to the last such index, and send it to the followers (Figure 2, leaders).',
  'wrong/same rejection':
    '{node} kept sending {to} requests with prevLogIndex {index}, although {to} kept rejecting them.',
  'the reply': '{to} replied {reply}.',
  'rule/same rejection': [
    'After a rejection, lower nextIndex and retry. If those entries are compacted, send the snapshot (Figure 2, ',
    'leaders, and §7).',
  ],
  'wrong/sends nothing new':
    "{node}'s log ends at {last}, but it kept sending {to} nothing beyond index {index}.",
  'rule/sends nothing new':
    'After a success, raise nextIndex, and send the entries from there on (Figure 2, leaders).',
  'wrong/no heartbeats': '{node} leads term {term}, but sent {to} nothing for {time}.',
  'rule/no heartbeats': 'Repeat heartbeats to each server (Figure 2, leaders).',
});

export const { say } = FIGURE_2;
