import { listGroups } from './config.ts';
import type { Notation } from './driver.ts';

const LONGEST_VALUE = 40;

/** Shows the end of a long value, where its unique part is. */
export function quoted(text: string): string {
  return JSON.stringify(text.length <= LONGEST_VALUE ? text : `…${text.slice(2 - LONGEST_VALUE)}`);
}

/** Calls and values as they look in TypeScript. */
export const NOTATION: Notation = {
  methods: { initialize: 'initialize', query: 'query', changeTo: 'changeTo', recover: 'recover' },
  operation: (input) =>
    input.op === 'put-if'
      ? `putIf(${quoted(input.key)}, ${quoted(input.value)}, ${input.version})`
      : `${input.op}(${quoted(input.key)})`,
  config: (config) =>
    `{ number: ${config.number}, shards: [${config.shards.join(' ')}], groups: [${listGroups(config).join(' ')}] }`,
};
