import { sentences } from '@lockstep/sentences';

/** The sentences of the explainers that all labs share. */
export const EXPLAIN = sentences('explain', {
  sentences: '{parts }',
  then: 'Next, at {at}: {what}',
  'no explanation': 'Part of this report is missing because of a bug in Lockstep or the suite: {error}',
  // Exceptions.
  'threw/uncaught': '{node} threw {error}, and nothing caught it{place}.',
  'threw/handler': 'The {method} handler on {node} threw {error}{place}, so its caller got an error.',
  'threw/call': "{node} couldn't send a {method} message: {error}{place}.",
  place: ' ({frame})',
  // Calls.
  call: 'At {at}, {from} sent {request} to {to}{outcome}.',
  'calls alike': [
    'Since {since}, {count} {method} calls from {from, } to {to, } have ended the same way. At {at}, the request ',
    'was {request}{outcome}.',
  ],
  'calls lost': "Since {since}, {count} {method} requests from {from, } to {to, } haven't arrived.",
  answered: ', and {to} replied {reply}',
  'answered late': ', and {to} replied {reply}, which arrived after the call had ended',
  'reply not arrived': ", and {to} replied {reply}, which hasn't arrived",
  failed: ', and the call failed with {reply}',
  'not answered': ", but the handler on {to} hasn't replied",
  'not arrived': ", but it hasn't arrived",
  'handling a request': '{node} was handling {request} from {from}{age}.',
  'handling a duplicate': '{node} was handling a duplicate of {request} from {from}{age}.',
  'handling a reply': "{node} was handling {from}'s reply {reply} to {request}{age}.",
  'sent earlier': ', a request sent {age} earlier',
  // Waits that timed out.
  silent: '{nodes, } sent no request after that.',
  'all silent': 'No node sent a request after that.',
  'late replies': [
    "The last {count} replies from {to} to {from}'s {method} calls all arrived after the timeout. The timeout was ",
    '{timeout}, and the last reply took {latency}.',
  ],
  'pending timer': '{node} still has a {ms} ms timer pending, which it set at {at} in {frame}.',
  // The state of the world.
  'no outages': 'No node was down, paused or cut off in this run.',
  'all connected': 'All nodes have been up and connected for the last {time}.',
  'at the end': 'Faults at the end: {parts; }.',
  down: '{nodes, } down for {time}',
  paused: '{nodes, } paused for {time}',
  isolated: '{nodes, } cut off for {time}',
  partitioned: '{nodes, } cut off from {peers, } for {time}',
  'one way': 'messages from {nodes, } to {peers, } blocked for {time}',
  'more cuts': 'more links cut',
  'no majority': 'The group {group, } has no working majority.',
  // A value on the disks.
  stored: 'At {at}, {node} wrote {value} to "{key}".',
  deleted: 'At {at}, {node} dropped {value} from its disk by deleting "{key}".',
  overwrote: 'At {at}, {node} dropped {value} from its disk by overwriting "{key}" with {content}.',
  'on disks': '{value} is now on disk on {nodes, }.',
  'on no disk': '{value} is no longer on any disk.',
  wrote: 'At {at}, {node} wrote {what, }.',
  'write lost': 'At {at}, {node} began to write {what, }, but a crash at {lost} discarded that write.',
  'many keys': '{count} keys, from "{first}" to "{last}"',
  // What an amount consists of.
  calls: 'Calls between {from} and {to}: {parts; }.',
  messages: 'Messages between {from} and {to}: {parts; }.',
  bytes: 'Sent between {from} and {to}: {parts; }.',
  writes: 'Disk writes between {from} and {to}: {parts; }.',
  disk: 'On the disk of {node} now: {parts; }.',
  'by node': 'By node: {nodes, }.',
  'of a node': '{amount} on {node}',
  partial: 'These figures leave out some messages, because there were too many to record.',
  counted: '{count} × {name}',
  weighed: '{bytes} bytes in {count} × {name}',
  replies: '{method} reply',
  rest: '{amount} in the rest',
  example: 'An example: {what}',
  repeated: '{node} sent that same request {count} times in {time}.',
  'in a key': '{bytes} bytes in "{key}"{part}',
  'in keys': '{bytes} bytes in {count} keys such as "{key}"',
  'in a field': ', of which {bytes} are in {path}',
  'in a collection': ', of which {bytes} are in {path} ({count} items)',
});

export const { say } = EXPLAIN;
