import type { CallStack } from '../trace/call-stack.ts';
import type { CaughtErrorFact } from '../trace/record.ts';
import { describeThrown } from './thrown.ts';
import type { World } from './world.ts';

/** `SyntaxError` is missing, because catching it is the usual way to validate JSON. */
const PROGRAMMING_ERROR = /^(?:(?:Type|Range|Reference)Error|NotPlainData)\b/;

/** The first errors may turn out to be intended, so we keep several. */
const MAX_ERRORS = 50;

/** Collects the different programming errors that the code catches. Returns a function that stops, and lists them. */
export function watchCaughtErrors(world: World, calls: CallStack): () => CaughtErrorFact[] {
  const { catches } = calls;
  const found = new Map<string, CaughtErrorFact>();
  catches.listener = (thrown, line) => {
    const { running, nowUs, cause: event } = world;
    const { text: error } = describeThrown(thrown, world.isProxy);
    if (running?.alive !== true || running.muted || !PROGRAMMING_ERROR.test(String(error))) return;
    const stack = (): string => running.implementation.describeStack(thrown);
    const key = `${line}${String(error)}`;
    if (found.has(key) || found.size >= MAX_ERRORS) return;
    const reason = running.implementation.explain?.(thrown);
    found.set(key, { node: running.node.id, atMs: nowUs / 1000, event, error, reason, line, stack });
  };
  return () => {
    catches.listener = undefined;
    return [...found.values()];
  };
}
