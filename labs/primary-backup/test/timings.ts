import type { SweepPoint } from '@lockstep/test-harness/vitest-sweep';

const impl = 'examples/submissions/primary-backup/pipelined';

// The ends of the ranges that steps 8 and 10 of the handout allow.
/** Correct designs with their constants at the ends of the ranges that the handout allows. */
export const TIMINGS: readonly SweepPoint[] = [
  {
    name: 'short timers and small messages',
    constants: {
      HEARTBEAT_MS: 11,
      RESEND_MS: 35,
      RETRY_MS: 2,
      RECRUIT_MS: 20,
      MAX_BATCH: 32,
      PIECE_BYTES: 4_096,
    },
  },
  {
    name: 'long timers and large messages',
    constants: {
      HEARTBEAT_MS: 50,
      SUSPECT_MS: 400,
      RESEND_MS: 100,
      RETRY_MS: 1_000,
      RECRUIT_MS: 1_000,
      MAX_BATCH: 1_000,
      PIECE_BYTES: 32_768,
      PIECE_RESEND_MS: 500,
      PIECE_DEADLINE_MS: 1_200,
    },
  },
  { name: 'short timers', impl, constants: { BEAT_MS: 11, SILENCE_MS: 200, RETRY_MS: 2, SEARCH_MS: 20 } },
  {
    name: 'long timers',
    impl,
    constants: { BEAT_MS: 50, SILENCE_MS: 400, REPEAT_MS: 100, RETRY_MS: 1_000, SEARCH_MS: 1_000 },
  },
];
