import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/linearizability';
import type { Violation } from './verdict.ts';
import { violations } from './violations.ts';
import { HASHED_WORDS } from './hashed-words.ts';

const ENGLISH = {
  text: '{text}',
  // What a reader is told of a failure.
  'failed at': 'at {at}: {what}',
  'failed on': 'at {at} on {node}: {what}',
  'first broken': 'First, at {at}: {property}: {what}',
  'a handler threw': 'A handler threw at {at} ms on {node}: {error}',
  'handlers threw': 'Handlers threw {times} times, first at {at} ms on {node}: {error}',
  'empty replies':
    'Calls of {methods, } gave undefined alone. Where that should be a value, the handler lacks its return.',
  // Code that broke.
  'no crash/running': '{node} crashed: {error}',
  'no crash/starting': '{node} crashed while it started: {error}',
  'no crash/loading': '{node} crashed while its code was loaded: {error}',
  'no crash/rejected': '{node} crashed (a rejected promise that nobody handled): {error}',
  'no crash/rejected at its start':
    '{node} crashed at its start (a rejected promise that nobody handled): {error}',
  'bounded stack/host':
    '{node} called its Host or its service with so little stack left that the call could not end',
  // Limits.
  'bounded work/events': 'the run exceeded {limit} events; something keeps going without making progress',
  'bounded timers/pending': '{node} has more than {limit} timers pending at the same time',
  'bounded traffic/storm': '{node} sent more than {limit} messages within a second',
  'bounded traffic/messages': '{node} sent more than {limit} messages in one run',
  'bounded traffic/bytes': '{node} sent more than {limit} bytes in one run',
  'bound/at least': '{value}, but at least {limit} expected',
  'bound/at most': '{value}, but at most {limit} expected',
  'progress/time': 'the test did not come to its end within {limit} s of virtual time',
  'progress/nothing left': 'nothing is left to happen, and the test is still waiting',
  'progress/no answer': 'After {waited} ms operations of {clients, } still had no answer: {why}',
  // Implementations that do not keep their contracts.
  'contract/misused': '{node}: {what}',
  'contract/said': '{what}',
  'contract/another': '{entry} exports another contract than this lab\'s, "{contract}"',
  'contract/for another': '{entry} exports contract = {given}, and this lab is for "{contract}"',
  'contract/no function': 'the default export of {entry} is {given}, not a function',
  'contract/no such function': 'the default export of {entry} must be an object with a function {name}',
  'contract/second Raft': 'the server starts Raft a second time in the same boot',
  'contract/status below': [
    'status() of the Raft below gave something else than a term, which is an integer from 0, whether it leads, and ',
    'perhaps the id of a server',
  ],
  'contract/Raft below': 'the Raft below is not written for "{contract}"',
  'contract/no Raft below': 'the Raft below has no default export that makes one',
  'contract/version': "{operation}() gave {given} instead of the key's new version, an integer from 1",
  'contract/entry':
    '{operation}() gave something else than a value, which is a string, and a version, an integer from 0',
  // Judges.
  'linearizability/broken': 'The {count} operations on "{key}" are not linearizable: {why}',
  'linearizability/no order': 'no order of the operations explains what they returned',
  'mutual exclusion/two holders': '{holder} has acquired the lock "{lock}" while {other} holds it',
  'exactly once/append': "{client}'s append of {what} {span}",
  'exactly once/some append': 'an append',
  'exactly once/it': 'it',
  'exactly once/twice': [
    '"{key}", read by {client} {span}, contains {token} twice: {append} took effect more than once. The ',
    'servers applied a retry without recognizing it as a duplicate.',
  ],
  'exactly once/order': [
    '"{key}", read by {client} {span}, holds {token} behind {other}, though {later} was called only after {earlier} ',
    'had returned',
  ],
  'exactly once/lacking':
    '"{key}", read by {client} {span}, lacks {token}, though {append} had returned before the read began',
  'election needs a majority/few':
    '{node} leads term {term}, but {few} can have voted for it: {node} has heard of no other that was in that term',
  'commitment needs a majority/few':
    '{node} {what}, but {few} can have stored it: no message that could acknowledge it has come from any other',
  'commitment needs a majority/too early': '{node} {what}, but {few} can have it on disk: {culprit}',
  'acknowledged early': '{node} acknowledged it before its own write had finished',
  'all acknowledged early': '{servers, } acknowledged it before their own writes had finished',
  'counted itself early': '{node} counted its own copy before its write had finished',
  none: 'none of {count} servers',
  only: 'of {count} servers only {servers, }',
} as const;

/** All that the harness says of a run, whatever the lab. */
export const WORLD = violations('world', ENGLISH, HASHED_WORDS);

export const { broken, say } = WORLD;

/** An implementation has handed over something that the contract rules out. */
export function misused(what: string | Sentence, node?: NodeId): Violation {
  return node === undefined
    ? broken('contract/said', { what: textOf(what) })
    : broken('contract/misused', { node, what: textOf(what) });
}

/** A text of a suite's or a property's name, which has no values: other languages know it by its English words. */
export function textOf(text: string | Sentence): Sentence {
  return typeof text === 'string' ? say('text', { text }) : text;
}
