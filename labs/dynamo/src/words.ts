import { violations } from '@lockstep/test-harness/suite';
import { HASHED_WORDS } from './hashed-words.ts';

const ENGLISH = {
  'integrity/foreign': '{node} gives "{value}" for {key}, which no client has written there.',
  'causality/twice': '{node} gives {value} twice for {key}: one write is one version.',
  'causality/seen':
    '{node} gives {replaced} beside {value} for {key}, though the client that wrote {value} had seen it.',
  'size of metadata/context':
    '{node} gives a context of {bytes} bytes for {key}; {enough} for each of {servers} servers are enough.',
  'no resurrection/removed':
    '{node} still or again gives {value} for {key}, which was removed by a client that had seen it.',
  'no resurrection/replaced':
    '{node} still or again gives {value} for {key}, which was replaced by {successor} that had seen it.',
  'durability/lost':
    '{node} lacks {value} for {key}, which was confirmed; no write that had seen it has replaced it.',
  'convergence/differs':
    '{node} gives {given} for {key}, but {other} gave {before} when all servers had to give the same.',
  'counter/wrong': '{node}: {key} counts {count}, but what was added makes {expected}.',
  range: '{least} to {most}',
  'set/lacking': '{node}: {key} lacks "{member}", which was inserted after every erase of it.',
  'set/foreign':
    '{node}: {key} has "{member}", which was never inserted, or erased where every insert of it was known.',
  'register/empty': '{node}: {key} has no value, though one was assigned.',
  'register/foreign': '{node}: {key} has "{value}", which was never assigned.',
  'register/replaced':
    '{node}: {key} has "{value}", though a server that knew it has assigned another value.',
  'boot/late': 'Not all servers have booted {waited} ms after the last fault.',
  'availability/no answer': '{node} has not answered {what} within {limit} ms. It reaches enough servers.',
  after: '{operation} after {seen}',
  confirmed: '{operation}: confirmed',
  nothing: 'nothing',
  lacks: 'what the factory in dynamo.ts gave lacks {method}()',
} as const;

/** All that this lab says of a run. */
export const DYNAMO = violations('dynamo', ENGLISH, HASHED_WORDS);

export const { broken, say } = DYNAMO;
