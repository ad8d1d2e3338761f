import { msg, type Text } from '@lockstep/sentences';

/** Names what an override is for, in a message. `total` is a word to translate, and any other target is an id. */
export function describeTarget(target: string): Text {
  return target === 'total' ? msg`total` : target;
}
