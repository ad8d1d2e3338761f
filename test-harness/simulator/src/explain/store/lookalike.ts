/*
 * Explains a write that had no effect because a server took it for a duplicate. For example, two clerks both use the
 * id 1. Each sends its first write with the sequence number 1, and the server ignores the write that arrives second.
 */
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, Finding } from '../../suite/explainer.ts';
import { nonEmptyGroups } from '../../trace/groups.ts';
import { factsOf } from '../facts.ts';
import { contains, quote } from '../values.ts';
import { fingerprint } from './data.ts';
import { idsOf, isRandom, type Ids } from './identity.ts';
import { callOf, nameOf } from './requests.ts';
import { keysOf, type Operation, type StoreRun } from './store-run.ts';
import { say } from './words.ts';

/** A write, with the ids in its last request. */
interface Request {
  readonly write: Operation;
  readonly ids: Ids;
}

/** If all clerks have the same value in a field, only its name shows that it is meant to be an id. */
const ID_NAME = /cl(?:ient|erk)|id$/i;

/** How many earlier writes we compare a write with. */
const MAX_COMPARED = 300;

/** Finds an earlier write that a server could confuse with one that had no effect. */
export function findLookalike(store: StoreRun, write: Operation): Finding | undefined {
  const ignored = { write, ids: idsOf(store, write) };
  if (ignored.ids.size === 0 || !('value' in write.input)) return undefined;
  const { value } = write.input;
  const hadEffect = store.operations.some(({ output }) => contains(output, value));
  if (hadEffect) return undefined;

  const earlier = requestsBefore(store, write);
  const reusedIds = explainReusedIds(store, ignored, earlier);
  if (reusedIds !== undefined) return reusedIds;
  const overtaker = findOvertaker(store, write, earlier);
  if (overtaker !== undefined) return describePair(store, 'overtaken write', overtaker, ignored);
  const sameReply = findSameReply(store, ignored, earlier);
  return sameReply && describePair(store, 'reused number', sameReply, ignored);
}

/** Returns the last writes with ids that reached a server before this one did. */
function requestsBefore(store: StoreRun, write: Operation): Request[] {
  const untilMs = write.returned === undefined ? Infinity : arrivalMs(store, write);
  const others = store.operations.filter((other) => other !== write && 'value' in other.input);
  return others
    .filter(({ called }) => called.atMs <= untilMs)
    .slice(-MAX_COMPARED)
    .map((other) => ({ write: other, ids: idsOf(store, other) }))
    .filter((request) => request.ids.size > 0 && arrivalMs(store, request.write) <= untilMs);
}

/** Returns when a server first had a write, as closely as the record shows. */
function arrivalMs(store: StoreRun, write: Operation): number {
  const [firstCopy] = write.copies;
  if (firstCopy !== undefined) return firstCopy.atMs;
  return store.answerAt(write.returned)?.atMs ?? write.called.atMs;
}

/** Finds another clerk with the same id, or else an earlier write whose ids are all the same. */
function explainReusedIds(
  store: StoreRun,
  ignored: Request,
  earlier: readonly Request[],
): Finding | undefined {
  const fields = [...ignored.ids.keys()];
  const clerkFields = constantPerClerk(fields, [...earlier, ignored]);
  // If a field that changes is random, it identifies the write by itself, and clerks may share the other fields.
  const hasRandomWriteId = fields.some(
    (field) => !clerkFields.includes(field) && isRandom(ignored.ids.get(field)),
  );

  if (!hasRandomWriteId) {
    const differs = (field: string): boolean => earlier.some((other) => !agreeOn([field], other, ignored));
    const hasClerkId = clerkFields.some((field) => ID_NAME.test(field) || differs(field));
    if (!hasClerkId) return undefined;
    const ofOtherClerks = earlier.filter(({ write }) => write.clerk !== ignored.write.clerk);
    const sameClerkId = ofOtherClerks.findLast((other) => agreeOn(clerkFields, other, ignored));
    if (sameClerkId !== undefined) {
      const summary = describeSharedId(store, ignored, sameClerkId.write, clerkFields);
      return { summary, evidence: [describeIds(store, sameClerkId), describeIds(store, ignored)] };
    }
  }
  const sameIds = earlier.findLast((other) => agreeOn(fields, other, ignored));
  return sameIds && describePair(store, 'reused id', sameIds, ignored);
}

/** Returns the fields that no clerk changes between its requests. A clerk's id is among them. */
function constantPerClerk(fields: readonly string[], requests: readonly Request[]): string[] {
  const byClerk = nonEmptyGroups(requests, ({ write }) => write.clerk);
  const isConstant = (field: string): boolean =>
    byClerk.every((ofClerk) => ofClerk.every((request) => agreeOn([field], request, ofClerk[0])));
  return fields.filter(isConstant);
}

function agreeOn(fields: readonly string[], a: Request, b: Request): boolean {
  return fields.every((field) => a.ids.get(field) === b.ids.get(field));
}

/**
 * Finds a write that the same clerk called later, but that arrived first. A server that keeps only a clerk's highest
 * sequence number then ignores the older write, and answers it with the result of the newer one.
 */
function findOvertaker(store: StoreRun, write: Operation, earlier: readonly Request[]): Request | undefined {
  const calledLater = new Set(store.operations.slice(store.operations.indexOf(write) + 1));
  const [key] = keysOf(write.input);
  return earlier.findLast(({ write: other }) => {
    if (other.clerk !== write.clerk || !calledLater.has(other)) return false;
    return other.output === write.output && keysOf(other.input)[0] === key;
  });
}

/** Finds an earlier write with the same numbers that got the same reply. */
function findSameReply(store: StoreRun, ignored: Request, earlier: readonly Request[]): Request | undefined {
  // Two clerks' first writes may get equal replies by chance, so all ids must agree. But if the write never returned,
  // the reply was invalid for it, and equal counters are enough.
  const allFields = [...ignored.ids.keys()];
  const counters = allFields.filter((field) => !isRandom(ignored.ids.get(field)));
  const fields = ignored.write.returned === undefined ? counters : allFields;
  if (fields.length === 0) return undefined;
  return earlier.findLast(
    (other) => agreeOn(fields, other, ignored) && haveSameReply(store, other.write, ignored.write),
  );
}

/** True if a server without a log gave two writes the same first reply. */
function haveSameReply({ replies }: StoreRun, a: Operation, b: Operation): boolean {
  const replyToA = replies.find(({ received }) => received === a.copies[0]);
  const replyToB = replies.find(({ received }) => received === b.copies[0]);
  if (replyToA === undefined || replyToB === undefined) return false;
  return fingerprint(replyToA.value) === fingerprint(replyToB.value);
}

/** Says how an ignored write resembles another, and lists the ids of both. */
function describePair(
  store: StoreRun,
  likeness: 'reused id' | 'overtaken write' | 'reused number',
  other: Request,
  ignored: Request,
): Finding {
  const summary = say(likeness, { write: nameOf(ignored.write), other: callOf(other.write) });
  return { summary, evidence: [describeIds(store, other), describeIds(store, ignored)] };
}

function describeIds(store: StoreRun, { write, ids }: Request): Evidence {
  const fields = [...ids].slice(0, 4).map(([field, id]) => `${field} = ${quote(id)}`);
  const sentence = say('sent with', { clerk: write.called.node, write: callOf(write), fields });
  return { at: store.callsOf(write)[0], sentence };
}

/** Says where the two clerks with one id are. That shows what the id lacks: the machine, the boot, or the clerk. */
function describeSharedId(
  { run }: StoreRun,
  { write, ids }: Request,
  other: Operation,
  clerkFields: readonly string[],
): Sentence {
  const idField = clerkFields.find((field) => ID_NAME.test(field)) ?? clerkFields[0] ?? '';
  const values = { write: nameOf(write), id: `${idField} = ${quote(ids.get(idField))}` };
  const { node } = write.called;
  if (other.called.node !== node)
    return say('shared id', { ...values, clerk: node, other: other.called.node });

  const crashes = factsOf(run, 'crash').filter((crash) => crash.node === node);
  const hasRestarted = crashes.some(({ event }) => other.called.event < event && event < write.called.event);
  return say(hasRestarted ? 'shared id, restart' : 'shared id, one machine', { ...values, node });
}
