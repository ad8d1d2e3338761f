import { sentences } from '@lockstep/sentences';

/** The sentences that explain the failure of a key/value store. */
export const STORE = sentences('store', {
  operation: "{clerk}'s {call}",
  // The replay.
  'first wrong': 'The first wrong result for {key} came at {at}: {operation} returned {result}. {due}',
  'by the log': 'Applying each write once, in log order, gives {result}.',
  'by arrival': 'Applying each write once, in order of arrival, gives {result}.',
  'not in the log': 'No server had applied an entry with that value.',
  'not received': "The server hadn't received a request with that value.",
  version: 'version {version}',
  entry: '{value} at version {version}',
  rejection: 'a version mismatch',
  // The server that answered.
  answered: 'At {at}, {node} answered {request} with {reply}.',
  'answered by': 'The wrong result came from {node}.',
  'no answer': 'No reply had just arrived when {operation} returned. Its requests: {outcomes; }.',
  'not the leader': "{node} wasn't the leader then.",
  'from memory': 'It replied at once from its own state, without waiting for another server.',
  lease: [
    'Raft still granted it a lease. The last calls that a majority had answered were sent {sent} earlier, and ',
    'the deciding reply had arrived {returned} earlier.',
  ],
  'before its entry': [
    'start() had returned index {index} for that request, but {node} replied when it had applied only up to ',
    'index {applied}.',
  ],
  'another entry': [
    'start() had returned index {index} in term {term} for that request, but a later leader reused that ',
    'index. The entry that was committed there is {command}.',
  ],
  behind: 'When it replied, {node} had applied the log only up to index {applied}.',
  'was applied': 'Raft had delivered that entry to {node} before the reply.',
  // The copies of a write.
  logged: '{operation} is in the log {count} times: {places, }.',
  'logged once': '{operation} is in the log once, {places}.',
  delivered: '{operation} arrived {count} times: {places, }.',
  'delivered once': '{operation} arrived once, {places}.',
  'at an index': 'at index {index} ({node}, {at})',
  'at a server': 'on {node} at {at} ({outcome})',
  missed: "That result doesn't reflect {operation}.",
  'sent once': 'All copies come from one call: {request}.',
  'same retry': 'The clerk retried with the same request: {request}.',
  'changed retry': 'The clerk first sent {request}, and its retry changed {changes, }.',
  change: '{field} from {before} to {after}',
  'only once': "A later read contains that value only once, so the write itself wasn't repeated.",
  'late copy': 'The last copy came after the operation had returned, at {at}.',
  'both in flight': '{node} passed the last copy to start() before it had applied the first.',
  'same ids': [
    'No read ever returned that value. An earlier, different write from {clerk} had the same ids and numbers: ',
    '{request}.',
  ],
  overtaken:
    'No read ever returned that value. A later write from {clerk} had overtaken this one: {request}.',
  // Restarts and snapshots.
  'restarted from save': 'At {at}, {node} restarted with this result of save(): {data}.',
  'restarted from a snapshot': 'At {at}, {node} restarted with a snapshot up to index {index}: {data}.',
  'got a snapshot': "At {at}, {node} received the leader's snapshot up to index {index}: {data}.",
  'has the value': 'That data contains {value}, at {path}.',
  'lacks the value': "That data doesn't contain {value}.",
  'no session': "The request's {field}, {id}, appears nowhere in that data.",
  session: "For the request's {field}, that data has {data} at {path}.",
  diverged:
    'The same log led to different states. The snapshots for index {index} ({at}) differ: {parts; }. {sides }',
  difference: '{path} is {one} on {first}, but {other} on {second}',
  side: '{node} {past and }.',
  'has led': 'had been the leader',
  'has not led': 'had only been a follower since it booted',
  'has restored': 'had restored a snapshot up to index {index}',
  // An operation that never returned.
  pending: '{operation} has been pending since {at}.',
  'never sent': 'No request with its arguments was ever sent.',
  stopped: "Its last request was {request}, at {at}: {outcomes}. The clerk hasn't resent it since.",
  'other calls': '{node} is sending other requests, most recently {request}: {outcomes; }.',
  retries: 'Its latest request is {request}. Requests since {at}: {outcomes; }.',
  'no leader': 'None of {nodes, } is the leader now.',
  leader: '{node} has been the leader since {at}.',
  'leader not asked': 'None of them went to {node}, which has been the leader since {at}.',
  outcome: '{count} to {nodes, } ({outcome})',
  'not delivered': 'not delivered',
  'no reply': 'delivered, but no reply',
  reply: 'reply: {reply}',
  'lost reply': "the reply {reply} didn't arrive",
  'late reply': 'the reply {reply} arrived after the call had ended',
});

export const { say } = STORE;
