import { beforeEach, describe, expect, it } from 'vitest';
import { builderDigest } from '../src/build/builder.ts';
import { go } from '../src/index.ts';
import { codeFor, needGo } from './example.ts';

beforeEach(needGo);

describe('a saved bundle', () => {
  it('can run only if the same builder has compiled it', async () => {
    const { implementation } = await codeFor('raft', ['A/re-election'], []);
    const js = implementation.js.replace(builderDigest(), '0'.repeat(64));
    expect([go.canRun(implementation), go.canRun({ ...implementation, js })]).toEqual([true, false]);
  });

  it("can't run if it doesn't name its builder", () => {
    const js = 'var __lockstepExports = {"edition":"2025","program":"H4sI"};';
    expect(go.canRun({ name: 'raft', hash: '', js, map: '' })).toBe(false);
  });
});
