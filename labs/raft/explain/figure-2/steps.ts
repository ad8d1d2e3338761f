/* Describes the steps of a run in the paper's words, with only the fields that the rules are about. */
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, SentFact } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import type { RaftObservation } from '../../src/seen.ts';
import { readReply, readRequest, type Request } from './messages.ts';
import type { Model, Step } from './model.ts';
import { say } from './words.ts';

/** A message that took longer than this counts as late. */
const LATE_MS = 100;

/** The sentences for a reply: when it leaves, and when it arrives. */
const REPLIES = {
  replied: { no: 'step/rejected', vote: 'step/voted', yes: 'step/accepted' },
  returned: { no: 'step/got a no', vote: 'step/got a vote', yes: 'step/got a yes' },
} as const;

/** Makes a row of evidence from a step. Returns `undefined` if the rules don't care about such a step. */
export function describeStep(model: Model, at: Step): Evidence | undefined {
  const sentence = sentenceFor(model, at);
  return sentence && { at, sentence };
}

function sentenceFor(model: Model, step: Step): Sentence | undefined {
  if ('call' in step) return describeMessage(model, step, step.call);
  if (step.kind === 'sent') return describeMessage(model, step, step);
  if (step.kind === 'crash') return say('step/crashed', { node: step.node });
  if (step.kind === 'seen') return describeObservation(step.node, step.seen);
  return undefined;
}

function describeObservation(node: string, seen: RaftObservation): Sentence | undefined {
  if (seen.kind === 'applied') return say('step/applied', { node, index: seen.index });
  const isLeading = seen.kind === 'became-leader' || (seen.kind === 'status' && seen.isLeader);
  return isLeading ? say('step/leads', { node, term: seen.term }) : undefined;
}

/** Describes one of a call's steps: its request or its reply, leaving or arriving. */
function describeMessage(model: Model, step: Step, call: SentFact): Sentence | undefined {
  const request = readRequest(call.method, call.value, model.origin);
  if (request === undefined) return undefined;
  const ageMs = step.atMs - call.atMs;
  const values = {
    node: step.node,
    from: call.node,
    to: call.to,
    term: request.term,
    request: describeRequest(model, request, call.method),
    age: ageMs > LATE_MS ? say('late', { age: formatMs(ageMs) }) : '',
  };
  if (step.kind === 'sent') {
    const commit = request.commit === undefined ? '' : say('with commit', { commit: request.commit });
    return say('step/sent', { ...values, commit });
  }
  if (step.kind === 'replied') return say(REPLIES.replied[outcomeOf(request, step.value)], values);
  if (step.kind === 'returned') return say(REPLIES.returned[outcomeOf(request, step.reply.value)], values);
  return say('step/received', values);
}

function outcomeOf(request: Request, reply: unknown): 'no' | 'vote' | 'yes' {
  if (readReply(request, reply)?.isYes !== true) return 'no';
  return request.kind === 'vote' ? 'vote' : 'yes';
}

function describeRequest(model: Model, { kind, term, prev, last }: Request, method: string): Sentence {
  if (last === undefined) return say('request/plain', { method, term });
  if (prev === undefined) return say('request/vote', { term, last: model.show(last) });
  const values = { term, first: prev.index + 1 + model.origin, last: last.index + model.origin };
  if (kind === 'snapshot') return say('request/snapshot', values);
  const entryCount = last.index - prev.index;
  if (entryCount === 0) return say('request/empty', values);
  return say(entryCount === 1 ? 'request/one' : 'request/several', values);
}
