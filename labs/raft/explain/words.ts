import { sentences } from '@lockstep/sentences';

/** The sentences that explain the failures of a replicated log. */
export const RAFT_EXPLAIN = sentences('raft-explain', {
  // Elections.
  leaderless: 'A connected majority elected no leader for {time}{why}.',
  'why/silent': ', and sent no request at all',
  'never ran': '{nodes, } sent no request in that time.',
  'why/split votes': ', and in {count} of {all} terms its elections started within {ms} ms of each other',
  'term stayed': 'The highest term on {nodes, } stayed at {last}.',
  'term rose': 'The highest term on {nodes, } rose from {first} to {last}.',
  asked: '{node} sent {method} {request}: {replies; }.',
  'asked in vain': '{node} sent {method} {request}, and got no reply in time.',
  replied: '{nodes, } replied {reply}',
  'no lasting leader': '{count} leaders in a row stepped down, the last one after only {time}.',
  'stepped down': '{node} stopped leading term {term}.',
  'no message': "{node} wasn't handling a message when it stepped down.",
  'new term': '{node} started a new term {time} after it had received its last request.',
  'requests missed': "By then, {count} of {from}'s later requests hadn't arrived.",
  'no requests missed': '{from} sent it nothing else in that time.',
  'sent in turn': '{node} sent {method} to {to} only once its call to {other} had failed, after {time}.',
  'backed both': '{nodes, } gave both winners of the same term the same kind of reply.',
  // A server that is behind.
  state: "{node}'s log ends at index {lastIndex}{snapshot}, and its commit index is {commitIndex}.",
  snapshot: ' (with a snapshot up to {index})',
  'behind/snapshot': [
    '{node} never caught up: its log ends at index {last}, so it needs the snapshot that {leader} took at index ',
    '{index}.',
  ],
  'behind/uncommitted':
    '{node} has index {index} on its disk, and the leader {leader} has committed it, but {node} never did.',
  'behind/unsent': '{node} never applied index {index}, and no message with that entry has reached it.',
  'behind/counting down': [
    "{node} didn't catch up in time, and {field} in the leader's requests took {count} steps to get from ",
    '{start} down to {end}.',
  ],
  'behind/starting over': [
    "{node} didn't catch up: {field} in the leader's requests went back to zero {count} times, and never got ",
    'past {end}.',
  ],
  'not applied': "{node}'s commit index reached {commitIndex}, but its service never got index {index}.",
  'on disks': 'The entry for index {index} is on disk on {nodes, }.',
  // A lost entry.
  'lost/elected': '{node} became leader without {value}, although {nodes, } had it on disk.',
  'lost/in the replies':
    '{node} received {value} in the replies from {nodes, }, but became leader without it.',
  'lost/contested':
    'Either {first} applied {value} before it was committed, or {node} later picked the wrong one of two values.',
  'lost/dropped': '{node} had stored {value}, but later dropped it from its disk.',
  'lost/never got': '{node} never received {value}, and applied the entry that it had at that index instead.',
  'rule of commits': "A follower may commit only entries that it knows to match the leader's.",
  'never stored': '{node} received {value}, but it never reached its disk.',
  'not taken': '{node} received {value}, but has another entry in its place.',
  elected: '{node} became the leader.',
  stored: '{node} stored {value} in term {term}.',
  'snapshot/compacted': '{node} took a snapshot up to index {index}.',
  'snapshot/restored': '{node} restored a snapshot up to index {index}.',
  'with its reply': '{handling} It replied {reply}.',
  // Restarts.
  booted: '{node} restarted.',
  'booted with changes': '{node} restarted with {changes, }.',
  changed: '{field} {now} instead of {old}',
  'left a gap':
    '{node} crashed with several writes in flight, and kept {kept} but lost {lost}, so its log has a gap.',
  'rule of writes': 'Writes that overlap can survive a crash in any combination.',
  unread: '{node} restarted with {keys, } on its disk, but never read that back.',
  'still writing': "{node} began to write {keys, }, and hadn't finished when the run ended.",
  booting: "{node} hadn't finished booting yet.",
  // Reads.
  unconfirmed:
    'The last calls from {node} that a majority had answered were sent {time} before the read began.',
  'no disk': 'No server has written anything to its disk.',
});

export const { say } = RAFT_EXPLAIN;
