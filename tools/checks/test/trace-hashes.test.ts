import { discoverLabs } from '@lockstep/test-harness/runner';
import { everyTestOf, readTraceHashes } from '@lockstep/test-harness/vitest';
import { expect, test } from 'vitest';

test('each lab pins a trace hash for all of its tests, and no pinned test has disappeared', async () => {
  for (const lab of await discoverLabs()) {
    const pinned = [...(readTraceHashes(lab)?.keys() ?? [])];
    expect(new Set(pinned), `npm run hashes -- ${lab.id}`).toEqual(
      new Set(everyTestOf(lab).map(({ id }) => id)),
    );
  }
});
