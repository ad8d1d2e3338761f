import { sentences } from '@lockstep/sentences';

/** The sentences that explain the failure of a key/value store. */
export const STORE = sentences('store', {
  operation: "{clerk}'s {call}",
  // Openings.
  'missing write': '{operation} missed {write}, which had already succeeded.',
  'same version': '{operation} and {write} both succeeded in replacing the same version of {key}.',
  replaced: '{node} answered {operation}, but a later leader had replaced its entry at index {index}.',
  early: "{node} answered {operation} before it had applied that request's entry.",
  'deposed read': '{node} answered {operation} from its own state, although {other} had become the leader.',
  'follower read': "{node} answered {operation} from its own state, although it wasn't the leader.",
  'lagging read': '{node} answered {operation} before it had applied {write}.',
  twice: '{write} took effect twice.',
  'rejected, then applied': '{write} was rejected, but one of its copies took effect.',
  'rejected, then logged':
    '{write} was rejected before it was in the log, and a copy of it was applied later.',
  'twice, forgotten':
    "{write} arrived twice, and between the two copies {node} restored state without that clerk's id.",
  'shared id': '{write} had no effect, and clerks on {clerk} and {other} use the same id, {id}.',
  'shared id, one machine': '{write} had no effect, and two clerks on {node} use the same id, {id}.',
  'shared id, restart':
    '{write} had no effect, and clerks on {node} use the same id before and after its restart, {id}.',
  'reused id': '{write} had no effect, and has the same id and number as {other}.',
  'reused number': '{write} has the same number as {other}, and got the same reply.',
  'overtaken write': '{write} had no effect after {other}, a later write of the same clerk, overtook it.',
  // The log below the store.
  'log/leaders': 'The log below the store made both {other} and {node} the leader of term {term}.',
  'log/order': 'The log below the store delivered index {index} to {node}, although index {next} was next.',
  'log/rollback':
    'The log below the store delivered a snapshot up to index {index} to {node}, after index {last}.',
  'log/agreement': 'The log below the store delivered two different commands at index {index}.',
  // The server that answered.
  replied: '{node} answered {operation} with {reply}.',
  unanswered: '{operation} returned, although no reply had just arrived.',
  accepted: '{node} received {operation} in term {term}, and kept it waiting.',
  started: 'start() on {node} put {operation} at index {index}, in term {term}.',
  'started another': 'start() on {node} put another command at index {index}, in term {term}.',
  'applied up to': '{node} had applied the log only up to index {applied}.',
  elected: '{node} became the leader of term {term}.',
  'at once': 'It replied at once, without waiting for another server.',
  'old lease':
    'Raft still granted {node} a lease, although its last confirmed calls were sent {age} earlier.',
  // The copies of a write.
  applied: '{node} applied {write} at index {index}.',
  suspects: "{count} writes had a duplicate at that point, and the results don't show which one took effect.",
  arrived: '{node} received {write}, and never replied.',
  'arrived, answered': '{node} received {write}, and replied {reply}.',
  'arrived, reply lost': '{node} received {write}, and replied {reply}, which the clerk never saw.',
  resent: '{node} sent it again, with the same ids.',
  'resent without ids': '{node} sent it again.',
  'resent changed': '{node} sent it again, and changed {changes, }.',
  change: '{field} from {before} to {after}',
  'sent with': '{clerk} sent {write} with {fields, }.',
  // Restarts and snapshots.
  'restored/save': '{node} restarted with this result of save(): {data}.',
  'restored/boot': '{node} restarted with a snapshot up to index {index}: {data}.',
  'restored/leader': "{node} received the leader's snapshot up to index {index}: {data}.",
  'has the value': 'That data contains {value}, at {path}.',
  'lacks the value': "That data doesn't contain {value}.",
  'no session': "The request's {field}, {id}, appears nowhere in that data.",
  session: "For the request's {field}, that data has {data} at {path}.",
  'snapshots differ': "{node}'s snapshot for index {index}, compared with {other}'s, {difference}.",
  diverged: "After {node} had restored a snapshot, its state at index {index} differed from {other}'s.",
  'had restored': '{node} had been given a snapshot up to index {index}.',
  // An operation that never returned.
  called: '{node} called {call}.',
  'not sent': "{operation} never returned, and its clerk isn't sending any requests.",
  'still waiting': "{operation} never returned: {node} received it, and hasn't replied.",
  'keeps calling': '{operation} never returned, although its client keeps calling the servers.',
  'not resent': '{operation} never returned, and its clerk stopped resending it.',
  'not to the leader': "{operation} never returned, and its clerk isn't sending it to {node}, the leader.",
  'leader refuses': '{operation} never returned: {node}, the leader, keeps answering it with {reply}.',
  'leader silent': '{operation} never returned: it reaches {node}, the leader, but gets no reply in time.',
  'replies too late':
    '{operation} never returned: its calls time out after {timeout}, and the reply {reply} arrives later.',
  'keeps retrying': '{operation} never returned, although its clerk keeps resending it.',
  'no leader': 'None of {nodes, } is the leader now.',
});

export const { say } = STORE;
