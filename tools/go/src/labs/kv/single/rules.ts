import { rulesFrom, type Rule, type Rules } from '../../../rules.ts';

/** These tests use only MIT's faults. Their scripts run to their end or fail, so they need no situations. */
const COUNTS = { use: 'counts', needs: 'commit', hidesSituations: true } as const satisfies Rule;

/** Descriptions for the tests whose scripts in Go differ from those in TypeScript. */
const TEXTS = {
  'A/basic': {
    title: 'Every operation once',
    about:
      "One clerk calls each method over a reliable network, on keys that exist and keys that don't. The " +
      'test checks every result.',
  },
  'A/unreliable': {
    title: 'Messages are lost',
    about:
      "The test loses each request and each reply of one clerk's operations in turn. Then five clerks " +
      'share two keys while the network drops 10% of the messages. No write may take effect twice.',
  },
  'A/one-key': {
    title: 'Five clerks write one key',
    about:
      'Five clerks write the same key while the network drops 10% of the messages. The results must be ' +
      'linearizable.',
  },
  'A/duplicates': {
    title: 'Retries during an outage',
    about:
      'The network loses all requests for 5 s, and later all replies. The clerk must keep retrying, and its ' +
      'write must take effect once. In 2024, 150 other clerks also write between a request and its retry.',
  },
  'A/past-clients': {
    title: 'Many clients come and go',
    about:
      "Hundreds of clerks each call once, and the test measures Go's heap with MIT's limits. In 2024, it " +
      "also checks that the server doesn't keep large values longer than it needs them.",
  },
  'A/worlds': {
    title: 'Many clerks write at once',
    about:
      'Up to ten clerks write at the same moment over a reliable network. The results must be ' +
      'linearizable.',
  },
  'A/lock-basic': {
    title: 'Two clerks take turns with a lock',
    about:
      'Two clerks acquire and release a lock, one after the other. From 2026, each also holds a second ' +
      'lock with another name.',
  },
  'A/lock-in-doubt': {
    title: 'The lock handles ErrMaybe',
    about:
      'The test loses the request or the reply of the Put in Acquire and in Release, with and without a ' +
      'rival. After ErrMaybe, that Put may or may not have taken effect. The lock must never have two ' +
      'holders, and must never get stuck.',
  },
};

const listed = rulesFrom('kv', [
  ...Object.entries(TEXTS).map(([tests, text]) => ({ ...COUNTS, tests, text })),
  { ...COUNTS, tests: 'A/lock-contention A/lock-unreliable' },
]);

/** True for the tests of a single server: parts 0 and A, and the searches whose names begin with `lone-`. */
export function isSingle(test: string): boolean {
  return /^kv\/(?:[0A]\/|search\/lone-)/.test(test);
}

/** How the tests of a single server apply to each year. */
export const rules: Rules = (test, year) => {
  const hasKvsrv = year.bytesPerClerk !== undefined;
  if (!hasKvsrv) return { use: 'skipped', why: "MIT's course has a kvsrv only from 2024." };
  if (test.includes('/lock-') && !year.hasVersions)
    return { use: 'skipped', why: "MIT's kvsrv has a lock only from 2025." };
  const rule = listed(test, year);
  // A test that isn't listed gets a more exact reason than the general one.
  return rule.use === 'skipped'
    ? {
        use: 'skipped',
        why: "MIT's kvsrv has another interface, and faces no restarts or slow links.",
      }
    : rule;
};
