/* Describes the steps of a run in the paper's words, with only the fields that the rules are about. */
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, Sent } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import { readReply, readRequest, type Request } from './messages.ts';
import type { Model, Step } from './model.ts';
import { say } from './words.ts';

/** A message that took longer than this counts as late. */
const LATE_MS = 100;

/** Makes a row of evidence from a step. Returns `undefined` if the step has nothing to tell. */
export function describeStep(model: Model, at: Step): Evidence | undefined {
  const sentence = 'call' in at ? describeMessage(model, at, at.call) : describeAct(model, at);
  return sentence && { at, sentence };
}

function describeAct(model: Model, step: Step): Sentence | undefined {
  const { node } = step;
  if (step.kind === 'sent') return describeMessage(model, step, step);
  if (step.kind === 'crash') return say('step/crashed', { node });
  if (step.kind !== 'seen') return undefined;
  const { seen } = step;
  if (seen.kind === 'applied') return say('step/applied', { node, index: seen.index });
  const isLeading = seen.kind === 'became-leader' || (seen.kind === 'status' && seen.isLeader);
  return isLeading ? say('step/leads', { node, term: seen.term }) : undefined;
}

function describeMessage(model: Model, step: Step, call: Sent): Sentence | undefined {
  const request = readRequest(call.method, call.value, model.origin);
  if (request === undefined) return undefined;
  const { kind, term, commit } = request;
  const ageMs = step.atMs - call.atMs;
  const values = {
    node: step.node,
    from: call.node,
    to: call.to,
    term,
    request: describeRequest(model, request, call.method),
    age: ageMs > LATE_MS ? say('late', { age: formatMs(ageMs) }) : '',
  };
  if (step.kind === 'sent')
    return say('step/sent', {
      ...values,
      commit: commit === undefined ? '' : say('with commit', { commit }),
    });
  if (step.kind !== 'replied' && step.kind !== 'returned') return say('step/received', values);
  const isReplied = step.kind === 'replied';
  const { isYes = false } = readReply(request, isReplied ? step.value : step.reply.value) ?? {};
  if (!isYes) return say(isReplied ? 'step/rejected' : 'step/got a no', values);
  if (kind === 'vote') return say(isReplied ? 'step/voted' : 'step/got a vote', values);
  return say(isReplied ? 'step/accepted' : 'step/got a yes', values);
}

function describeRequest(model: Model, { kind, term, prev, last }: Request, method: string): Sentence {
  if (last === undefined) return say('request/plain', { method, term });
  if (prev === undefined) return say('request/vote', { term, last: model.show(last) });
  const values = { term, first: prev.index + 1 + model.origin, last: last.index + model.origin };
  if (kind === 'snapshot') return say('request/snapshot', values);
  const count = last.index - prev.index;
  return say(count === 0 ? 'request/empty' : count === 1 ? 'request/one' : 'request/several', values);
}
