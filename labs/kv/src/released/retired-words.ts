/** Sentences of earlier releases. Our suites have stopped using them, but a teacher's may not have. */
export const RETIRED_WORDS = {
  'lock stuck': [
    ' No client got the lock in that time. If its key still names a holder, either a release gave up before its ',
    "write took effect, or an acquire didn't notice that its own write had succeeded.",
  ],
  'mutual exclusion/last writes': '{what}. The last writes to the lock: {parts; }.{unearned}',
  write: '{client} called {operation} at {at} ms, which made version {version}',
  'unanswered write': '{client} called {operation} at {at} ms and has no answer yet',
  'unknown write': '{client} called {operation} at {at} ms, which threw OutcomeUnknown',
  unearned: [
    " {client}'s acquire() returned at {at} ms, although {client} hadn't made the latest write to the lock. If a ",
    'write throws OutcomeUnknown, read the key to find out whether the write took effect.',
  ],
  'contract/forgotten': '{what}. {parts }',
  threw: 'Clerk {clerk} called {operation} at {at} ms and got OutcomeUnknown.',
  'first write': [
    "That was the clerk's first write. Check that a new clerk can't end up with a session that the servers have ",
    'already forgotten.',
  ],
  'threw before': [
    'Its previous write had also thrown OutcomeUnknown, at {at} ms. After that error, a clerk must start a new ',
    'session.',
  ],
  'wrote before': 'Its previous write had returned at {at} ms, and {others} had written since.',
  'no other clerk': 'no other clerk',
  'one other clerk': '1 other clerk',
  'other clerks': '{count} other clerks',
  overtaken: [
    'A later write from the same clerk had already returned. Check that neither the clerk nor the servers treat a',
    ' write as finished just because a later one is.',
  ],
  'forget the same': [
    "Every server must forget the clerk whose latest write is oldest in the log. Don't choose by a clerk's first ",
    'write, by a clock, or at random.',
  ],
  'forgotten for nothing': [
    "So the servers had no reason to forget it. Check that sessions don't expire with time, and that every server",
    ' has the same sessions, even after it restores a snapshot.',
  ],
  'forget nobody':
    'Without maxClerks, servers must not limit the number of clerks or how long they remember them.',
  'exactly once/evicted': [
    '{what} While that append was pending, {count} other clerks wrote. With maxClerks = {maxClerks}, the servers ',
    'may have forgotten {clerk}. They must then reject its retry, and the clerk must not resend the write in a ',
    'new session.',
  ],
} as const;
