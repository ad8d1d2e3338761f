import { expect, test } from 'vitest';
import { namesWhatIsMissing } from '../src/testing/types/typecheck.ts';

test('a type error about a name that is missing at run time is recognized', () => {
  expect(namesWhatIsMissing("raft.ts:9:5: Cannot find name 'vote'.")).toBe(true);
  expect(namesWhatIsMissing("raft.ts:9:5: `URL` isn't available in a solution, because…")).toBe(true);
  expect(namesWhatIsMissing("raft.ts:1:9: Property 'draw' does not exist on type 'Console'.")).toBe(true);
  expect(namesWhatIsMissing("raft.ts:8:7: Type 'string' is not assignable to type 'number'.")).toBe(false);
});
