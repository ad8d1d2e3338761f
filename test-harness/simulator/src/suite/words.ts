import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Violation } from './verdict.ts';
import type { Properties } from './verdict.ts';
import { violations } from './violations.ts';

const ENGLISH = {
  text: '{text}',
  // Failure reports.
  'busy loop': 'A goroutine on {node} keeps looping at {place}, while others wait for a lock.',
  'threw once': 'On {node}, {error}',
  'threw often': 'On {node}, {error}. Handlers threw {times} times in all.',
  scales: 'This round used {values, }.',
  round: 'Round {number}, at {at}: {parts; }.',
  'round/majority': 'the majority is {nodes, }',
  'round/crash': 'crash and restart {nodes, }',
  'round/timeout': 'early timeouts, first on {nodes, }',
  'round/pause': 'pause {nodes, }',
  'round/slow disk': 'slow disk on {nodes, }',
  'round/delay': 'delay the messages in flight',
  'round/duplicate': 'duplicate the requests',
  'round/bridge': '{nodes, } also reaches the minority',
  'rounds end': 'At {at}, the rounds and their faults end.',
  'usual scales': 'This part of the run used no extreme values.',
  'empty replies': [
    'Calls to {methods, } always returned undefined. If they should return a value, the handler may be ',
    'missing a `return`.',
  ],
  // Crashes.
  'no crash/running': '{node} crashed: {error}',
  'no crash/starting': '{node} crashed while starting: {error}',
  'no crash/loading': '{node} crashed while loading its code: {error}',
  'no crash/rejected': '{node} crashed (unhandled promise rejection): {error}',
  'no crash/rejected at its start': '{node} crashed while starting (unhandled promise rejection): {error}',
  'bounded stack/host': '{node} ran out of stack space during a call to its Host or its service',
  // A test's own checks.
  'check/failed': 'The test expected {expected}, but got {actual}.',
  'check/failed, negated': "The test didn't expect {expected}, but got {actual}.",
  'value equal': '{value}',
  'value containing': 'a value that contains {value}',
  'value below': 'a number below {value}',
  'value above': 'a number above {value}',
  'check/threw': 'The test threw {error}',
  'check/no message': "The test waited {waited} ms for the message {awaited}, but it wasn't sent. {instead}",
  'check/no matcher': 'This expect() checks nothing. Call a matcher on it, such as toBe(true).',
  'check/not awaited': 'The test ended without waiting for its last operation. Is an `await` missing?',
  'check/late': 'This expect() ran only after the test had ended. Is an `await` missing?',
  'not reached/no check':
    'The test ended before any expect() had run. Is a loop empty, or an `await` missing?',
  'not reached/nothing': 'The test ended before any time had passed, so the judges saw nothing.',
  'not reached/leader': 'The test waited {waited} ms for one of {servers, } to become leader, but none did.',
  'not reached/commit': "The test waited {waited} ms for {value} to commit, but it didn't.",
  'not reached/stepped down':
    'The test wanted {client} to ask {server} as a leader, but {server} had stepped down.',
  'no messages': 'No node sent any message in that time.',
  'other messages': 'The messages in that time belonged to {methods, }.',
  'awaited operation': 'the test expected {operation} to return',
  'stopped waiting': 'The test stops waiting after {waited} ms, and goes on.',
  'awaited tasks': 'the test expected them to return',
  // Limits.
  'bounded work/events':
    'the run exceeded {limit} events; something is probably looping without making progress',
  'bounded timers/pending': '{node} has more than {limit} timers pending at the same time',
  'bounded traffic/storm': '{node} sent more than {limit} messages within a second',
  'bounded traffic/messages': '{node} sent more than {limit} messages in one run',
  'bounded traffic/bytes': '{node} sent more than {limit} bytes in one run',
  'bound/missed': '{parts }',
  'bound/minimum': 'The test measured {value}. The minimum is {limit}.',
  'bound/maximum': 'The test measured {value}. The limit is {limit}.',
  'bound/exact': 'The test measured {value}, but expected {limit}.',
  'progress/time': 'the test did not finish within {limit} s of virtual time',
  'progress/nothing left': 'the test is still waiting, but no timers or messages are pending',
  'progress/still booting':
    "{node} is still booting after {waited} ms, because its factory's promise hasn't resolved",
  'progress/no answer': 'After {waited} ms, {clients, } still had unanswered operations, although {why}',
  // Quiet periods.
  quiet: 'A quiet period begins: no faults, and no requests.',
  'quiet/without': 'A quiet period begins: no new faults, and no requests. {without, } will stay away.',
  'recovery/undone': 'After {seconds} s without faults or requests, {what}.{duty}{absent}',
  'duty/one': ' {actors, } should have acted.',
  'duty/some': ' One of {actors, } should have acted.',
  'still away': ' The others had to manage without {without, }.',
  'undone/operation': '{client} is still waiting for the result of {operation}',
  'undone/log': "Raft's log still takes up {bytes} bytes on {server}, and the limit is {limit}",
  // Contract violations.
  'contract/misused': '{node}: {what}',
  'contract/said': '{what}',
  'contract/another': '{entry} exports the wrong contract; this lab needs "{contract}"',
  'contract/for another': '{entry} exports contract = {given}, but this lab is for "{contract}"',
  'contract/no function': 'the default export of {entry} is {given}, not a function',
  'contract/no such function': 'the default export of {entry} must be an object with a function {name}',
  'contract/second Raft': 'the server started Raft twice in the same boot',
  'contract/status below': [
    "the underlying Raft's status() must return its term (a non-negative integer), whether it is the leader, ",
    "and optionally the leader's id",
  ],
  'contract/Raft below': 'the underlying Raft does not implement "{contract}"',
  'contract/no Raft below':
    'the default export of the underlying Raft must be a function that creates a server',
  'contract/version': "{operation}() returned {given} instead of the key's new version (a positive integer)",
  'contract/entry': '{operation}() must return a value (a string) and a version (a non-negative integer)',
  // Judges.
  'linearizability/broken': 'The operations on "{key}" are not linearizable: {why}',
  'linearizability/no order': 'no order of the operations explains what they returned',
  'mutual exclusion/two holders': '{holder} has acquired the lock "{lock}" while {other} holds it',
  'mutual exclusion/two handles':
    '{holder} has acquired the lock "{lock}" while another of its handles holds it',
  'exactly once/append': "{client}'s append of {what} {span}",
  'exactly once/some append': 'an append',
  'exactly once/it': 'it',
  'exactly once/twice':
    '{client} read "{key}" {span}, and the value contains {token} twice: {append} took effect more than once.',
  'exactly once/order': [
    '{client} read "{key}" {span}, and the value has {token} after {other}, although {later} started only ',
    'after {earlier} had returned',
  ],
  'exactly once/lacking': [
    '{client} read "{key}" {span}, and the value is missing {token}, although {append} had returned before ',
    'the read began',
  ],
  'election needs a majority/few': [
    '{node} leads term {term}, but {few} could have voted for it: it has no message that the others sent ',
    'after they adopted that term',
  ],
  'commitment needs a majority/few': [
    "{node} {what}, but {few} could have stored it: no other server's acknowledgement of it can have reached ",
    '{node} yet',
  ],
  'commitment needs a majority/too early': '{node} {what}, but {few} could have it on disk: {culprit}',
  'acknowledged early': "{node} had replied, but its write hadn't finished",
  'all acknowledged early': "{servers, } had replied, but their writes hadn't finished",
  'not written': "{servers, } hadn't stored it",
  'counted itself unwritten': "{node} counted its own copy, but hadn't begun to write it",
  'counted itself early': '{node} counted its own copy before its write had finished',
  none: 'none of {count} servers',
  only: 'only {servers, } (of {count} servers)',
} as const;

const PROPERTIES: Properties = { 'check/no message': { headline: 'not reached' } };

/** The harness's messages about a run that all labs share. */
export const WORLD = violations('world', ENGLISH, PROPERTIES);

export const { broken, say } = WORLD;

/** Reports that an implementation passed or returned something that its contract forbids. */
export function misused(what: string | Sentence, node?: NodeId): Violation {
  return node === undefined
    ? broken('contract/said', { what: textOf(what) })
    : broken('contract/misused', { node, what: textOf(what) });
}

/** Wraps a fixed text, such as a property's name. Translations look it up by its English wording. */
export function textOf(text: string | Sentence): Sentence {
  return typeof text === 'string' ? say('text', { text }) : text;
}
