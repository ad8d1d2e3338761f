import { sentences } from '@lockstep/sentences';

/** The sentences that explain the failures of a replicated log. */
export const RAFT_EXPLAIN = sentences('raft-explain', {
  // Elections.
  'no leader': 'A majority ({nodes, }) has been up and connected for {time} without a leader.',
  'same term': 'The highest term stayed at {last}.',
  'terms rose': 'The term rose from {first} to {last}.',
  'never ran': '{nodes, } sent no request in that time.',
  'gave up': 'None of them has sent a request since {at}.',
  'split votes':
    'In {count} of {all} terms, several servers started their elections within {ms} ms of each other.',
  round: 'At {at}, {node} sent {method} {request}: {replies; }.',
  'round without replies': 'At {at}, {node} sent {method} {request}, and got no reply in time.',
  replied: '{nodes, } replied {reply}',
  'short leaders':
    '{count} leaders stepped down while the test waited. The last one, {node}, led term {term} for {time}.',
  'no message': "{node} wasn't handling a message when it stepped down.",
  'last request': '{node} started a new term at {at}, {time} after it had received its last request.',
  'requests missed': "Later requests from {from} that hadn't arrived by then: {count}.",
  'no requests missed': '{from} sent it nothing else in that time.',
  'waited for another':
    'At {at}, {node} sent {method} to {to} only once its call to {other} had failed, after {time}.',
  'no request ever': '{node} had received no request by then.',
  'answered both': '{nodes, } gave both winners the same kind of reply.',
  'answered both in one boot':
    '{nodes, } gave both winners the same kind of reply, with no restart in between.',
  // A server that is behind.
  state: "{node}'s log ends at index {lastIndex}{snapshot}, and its commit index is {commitIndex}.",
  snapshot: ' (with a snapshot up to {index})',
  'needs the snapshot': 'So {node} needs the snapshot that {leader} took at index {index}.',
  'out of touch': '{nodes, } had been out of contact for {time}, until {at}.',
  'not applied': "{node}'s commit index reached {commitIndex}, but its service never got index {index}.",
  'on disks': 'The entry for index {index} is on disk on {nodes, }.',
  'not on its disk': 'The entry for index {index} is on disk on {nodes, }, but not on {node}.',
  'never received': 'No message with the entry for index {index} has reached {node}.',
  'last received': '{node} last received the entry for index {index} in this call: {call}',
  'nothing since': '{node} has sent {to} nothing since.',
  'counting down': 'In those requests, {field} took {count} steps to go down from {start} to {end}.',
  'starting over': 'In those requests, {field} went back to zero {count} times, and never got past {end}.',
  // A lost entry.
  'elected without':
    '{node} became leader at {at} without {value} on its disk. When that election began, {nodes, } had it on disk.',
  'in the replies': "{node} had received {value} in the replies from {nodes, }, but didn't keep it.",
  'never stored': '{node} received {value}, but it never reached its disk.',
  'not taken': '{node} received {value}, but has another entry in its place.',
  'stored earlier': '{node} had stored {value} {time} earlier, in term {term}.',
  'took a snapshot': '{node} had taken a snapshot up to index {index} at {at}.',
  'restored a snapshot': '{node} had restored a snapshot up to index {index} at {at}.',
  'its reply': 'It replied {reply}.',
  source:
    'Messages that brought {value} to {node}: {count}. The last one arrived at {at}, in this call: {call}',
  'never got': [
    '{node} never received {value}, and applied the entry that it had at that index instead. A follower may commit ',
    "only entries that it knows to match the leader's.",
  ],
  // Restarts.
  restarted: '{node} restarted at {at}.',
  'restarted with changes': '{node} restarted at {at}, and came back with {changes, }.',
  changed: '{field} {now} instead of {old}',
  gap: [
    '{node} crashed with several writes in flight. It lost {lost} (begun at {first}) but kept {kept} (begun at ',
    '{second}), so its log has a gap. Writes that overlap can survive in any combination.',
  ],
  unread: '{node} restarted with {keys, } on its disk, but never read that back.',
  'came back': 'It came back with {changes, }.',
  'heard nothing': 'No request or reply has reached {node} since then.',
  'heard last': 'Its last message arrived at {at}: {what}',
  'still booting': "At {at}, it hadn't finished booting yet.",
  'no writes': 'It had written nothing to disk.',
  'last writes': 'Its last writes before that: {writes }',
  // Reads and costs.
  unconfirmed:
    'The last calls from {node} that a majority had answered were sent {time} before the read began.',
});

export const { say } = RAFT_EXPLAIN;
