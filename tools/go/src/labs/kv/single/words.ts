import { violations } from '@lockstep/test-harness/suite';

const PROPERTIES = {
  'too much memory': { headline: 'too much memory' },
  'wrong result': { headline: 'wrong result' },
} as const;

const ENGLISH = {
  'not implemented/package': 'There is no package {name} with a function StartKVServer',
  'not implemented/lock': '{method}() returned without calling its clerk, as the skeleton does',
  'wrong result/unexpected': '{operation} returned {answer} instead of {expected}. {why}',
  'wrong result/error': '{operation} returned the error {error}, but may return only one of {errors, }',
  'wrong result/no doubt': [
    'No Put returned ErrMaybe, although the test lost the reply to one. The server must reject the retry ',
    'with ErrVersion, and the clerk must then return ErrMaybe.',
  ],
  'no key': "The key doesn't exist.",
  'at version': 'The key was at version {version}, and no message was lost.',
  'latest write': 'A Get returns the result of the latest write.',
  'old value': "Append returns the key's value from before the append.",
  'lost request': 'If a request is lost, the clerk must retry until the server answers.',
  'lost reply': 'If a reply is lost, the clerk must retry, but its first attempt has already taken effect.',
  overtaken: [
    'Another clerk wrote the key between a write and its retry. The retry must have no effect, and must get ',
    'the result of the first attempt.',
  ],
  'lost read': 'If Call returns false, Get must retry.',
  'after a loss': 'The write before it must take effect exactly once, even if a message is lost.',
  'progress/stalled': 'No call has returned for {seconds} s. These are still waiting: {calls, }.',
  'too much memory/clerks': [
    'The heap grew by at least {bytes} bytes for each new clerk that called {method} once. The limit is ',
    '{limit}. {why}',
  ],
  'needs no table': 'With versions, the server needs to remember nothing about clerks or old values.',
  'needs no result': 'The server needs to remember nothing about a Get, and no value of a Put.',
  'too much memory/values': 'The heap grew by {bytes} bytes, and the limit is {limit}. {why}',
  'large put': 'One clerk put 100 kB, and another overwrote them.',
  'large get': 'Two clerks read a value of 100 kB, which was then overwritten.',
  'large append':
    'Two clerks each appended 100 kB to one key. There is room only for its value and the results of the Appends.',
  'large appends':
    "One clerk appended 5 kB twenty times. A clerk's next request shows that the server can drop the previous result.",
  acquired: 'Acquire() of "{lock}" returns for {holder}',
  releasing: '{holder} calls Release() of "{lock}"',
  'lock step': '{node}: {what}.',
  'unnoticed Put':
    'A Put on the lock took effect although it returned ErrMaybe, and no Acquire() has returned since.',
} as const;

/** The sentences for failures of `kvsrv` and its lock. */
export const KVSRV = violations('kvsrv', ENGLISH, PROPERTIES);

export const { broken, say } = KVSRV;
