import { sentences } from '@lockstep/sentences';

/** The sentences that follow a value, a call or a crash back to its source. */
export const FOLLOW = sentences('follow', {
  // One step.
  step: '{what}{times}{request}{place}.',
  times: ' {count} times until {until}',
  'for a request': ", for {from}'s {method} request{age}",
  'for a reply': ', for the {method} reply that arrived at {at}',
  'on a reply': ", on {from}'s {method} reply",
  'with its sender': '{what} The request came from {frame}.',
  age: ', sent {age} earlier',
  noted: '{node} {what}',
  used: '{node} called {name}({args, }){outcome}',
  bytes: '{count} bytes',
  refused: ', which failed with {error}',
  applied: '{node} applied {value} at index {index}',
  'got request': "{node} got {value} in {from}'s {method} request",
  'got reply': "{node} got {value} in {from}'s {method} reply",
  // Calls.
  call: '{from} sent {request} to {to}, {outcome}{notes}.',
  calls: '{from, } sent {count} {method} calls{place} to {to, }, {outcome}{notes}.',
  answered: 'and got {reply}{place}',
  'from a line': ' from {line}',
  late: 'and got {reply} after the call had ended',
  failed: 'and got the error {reply}',
  'no reply': 'and the handler never replied{fault}',
  'reply missing': 'and the reply {reply} never arrived{fault}',
  'request missing': 'but nothing arrived{fault}',
  'request late': 'but the call timed out before the request arrived{fault}',
  'first call': ', counting from {at}',
  'mixed replies': '; earlier replies had other values',
  'last request': '; the last request was {request}',
  'of a node': '{node} ({amount})',
  'handling a request': '{node} was handling {request} from {from}{age}.',
  'handling a duplicate': '{node} was handling a duplicate of {request} from {from}{age}.',
  'handling a reply': "{node} was handling {from}'s reply {reply} to {request}{age}.",
  crashed: '{node} crashed.',
  silent: '{nodes, } sent no request after {at}.',
  'all silent': 'No node sent a request after {at}.',
  // Disks.
  stored: '{node} wrote {value} to "{key}"',
  deleted: '{node} dropped {value} from its disk by deleting "{key}"',
  overwrote: '{node} dropped {value} from its disk by overwriting "{key}" with {content}',
  wrote: '{node} wrote {what, }',
  'write lost': '{node} began to write {what, }, but a crash at {lost} discarded that write',
  // What a line did.
  'code/changed': '{node}: {what}{place}.',
  'code/written': '{name} was changed',
  'code/removed': '{name} was removed',
  'code/left': '{node} left at `{what}`{place}.',
  'code/skipped': '{node} skipped `{what}`{place}.',
  // Crashes.
  'later write kept': "{node}'s later write of {key} survived that crash.",
  restarted: '{node} restarted.',
  read: '{node} read {keys, } from its disk after that restart.',
  'read a device': '{what}, and got {result}.',
  'changed to': "{node}'s {name} changed from {before} to {after}",
  'still nil': "{node}'s {name} has been nil since it booted.",
});

export const { say } = FOLLOW;
