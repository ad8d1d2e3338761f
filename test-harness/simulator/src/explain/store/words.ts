import { sentences } from '@lockstep/sentences';

/** The sentences that explain the failure of a key/value store. */
export const STORE = sentences('store', {
  operation: "{clerk}'s {call}",
  version: 'version {version}',
  rejection: 'a version mismatch',
  // Openings.
  'wrong value': '{operation} returned a value that {difference}.',
  'wrong outcome': '{operation} returned {result}, but applying each write once, in order, gives {expected}.',
  'never applied': '{operation} returned {result}, but no server had applied it.',
  'never received': '{operation} returned {result}, but the server had never received it.',
  'missing write': '{operation} missed {write}, which had already succeeded.',
  replaced: '{node} answered {operation}, but a later leader had replaced its entry at index {index}.',
  early: "{node} answered {operation} before it had applied that request's entry.",
  'deposed read': '{node} answered {operation} from its own state, although {other} had become the leader.',
  'follower read': "{node} answered {operation} from its own state, although it wasn't the leader.",
  'lagging read': '{node} answered {operation} before it had applied {write}, which had already succeeded.',
  'lost in a snapshot':
    '{node} lost {write}: it restored state that should contain that value, but does not.',
  twice: '{write} took effect twice.',
  'rejected, then applied': '{write} was rejected, but a later copy of it took effect.',
  'twice, changed': '{write} took effect twice, and its clerk had changed {fields, } when it retried.',
  'twice, forgotten':
    "{write} took effect twice: between the two copies, {node} restored state without that clerk's id.",
  'shared id': '{write} had no effect, and the clerks {clerk} and {other} use the same id, {id, }.',
  'reused id': '{write} had no effect, and has the same id and number as {other}.',
  'overtaken write': '{write} had no effect after {other}, a later write of the same clerk, overtook it.',
  'replicas differ': 'The same log led to different states: two snapshots for index {index} differ.',
  // The server that answered.
  replied: '{node} answered {operation} with {reply}.',
  unanswered: '{operation} returned, although no reply had just arrived.',
  started: 'start() on {node} put {operation} at index {index}, in term {term}.',
  'started another': 'start() on {node} put another command at index {index}, in term {term}.',
  'applied up to': '{node} had applied the log only up to index {applied}.',
  elected: '{node} became the leader of term {term}.',
  'at once': 'It replied at once, without waiting for another server.',
  'old lease':
    'Raft still granted {node} a lease, although its last confirmed calls were sent {age} earlier.',
  // The copies of a write.
  applied: '{node} applied {write} at index {index}.',
  arrived: '{node} received {write}, {outcome}.',
  'arrived/replied': 'and replied {reply}',
  'arrived/lost': "and its reply {reply} didn't arrive in time",
  'arrived/silent': 'and never replied',
  'also applied': '{node} had applied that entry too.',
  resent: '{node} sent it again, unchanged.',
  'resent changed': '{node} sent it again, and changed {changes, }.',
  change: '{field} from {before} to {after}',
  'not resent by its clerk': "Only one of the clerk's calls with that write had arrived.",
  'start before apply': '{node} passed the last copy to start() before it had applied the first.',
  'only once': "A later read contains that value only once, so the write itself wasn't repeated.",
  'sent with': '{clerk} sent {write} with {fields, }.',
  // Restarts and snapshots.
  'restored/save': '{node} restarted with this result of save(): {data}.',
  'restored/boot': '{node} restarted with a snapshot up to index {index}: {data}.',
  'restored/leader': "{node} received the leader's snapshot up to index {index}: {data}.",
  'has the value': 'That data contains {value}, at {path}.',
  'lacks the value': "That data doesn't contain {value}.",
  'no session': "The request's {field}, {id}, appears nowhere in that data.",
  session: "For the request's {field}, that data has {data} at {path}.",
  'snapshots differ':
    'In the snapshots for index {index}, {path} is {one} on {first}, but {other} on {second}.',
  side: '{node} {past and }.',
  'has led': 'had been the leader',
  'has not led': 'had only been a follower since it booted',
  'has restored': 'had restored a snapshot up to index {index}',
  // An operation that never returned.
  called: '{node} called {call}.',
  'not sent': '{operation} never returned, and its clerk never sent a request for it.',
  'not resent': '{operation} never returned, and its clerk stopped resending it.',
  'not to the leader': "{operation} never returned, and its clerk isn't sending it to {node}, the leader.",
  'leader refuses': '{operation} never returned: {node}, the leader, keeps answering it with {reply}.',
  'leader silent': '{operation} never returned: it reaches {node}, the leader, but gets no reply in time.',
  'replies too late':
    '{operation} never returned: its calls time out after {timeout}, before their replies arrive.',
  'keeps retrying': '{operation} never returned, although its clerk keeps resending it.',
  'no leader': 'None of {nodes, } is the leader now.',
  outcome: '{count} to {nodes, } ({outcome})',
  'not delivered': 'not delivered',
  'no reply': 'delivered, but no reply',
  reply: 'reply: {reply}',
  'lost reply': "the reply {reply} didn't arrive",
  'late reply': 'the reply {reply} arrived after the call had ended',
});

export const { say } = STORE;
