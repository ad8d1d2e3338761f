import { encode } from '@lockstep/api';
import type { KvServerFactory, Raft } from '@lockstep/api';
import type { Answer, Letter, Mailbox } from './letters.ts';
import { cell, isForgotten, newsOf, next, NOTHING, pack, unpack } from './state.ts';

/** After this long, the clerk has given up or is about to. */
const PATIENCE_MS = 350;
const GLANCE_MS = 20;

interface Watcher {
  readonly look: () => boolean;
  readonly wake: (isSeen: boolean) => void;
}

export const makeServer: KvServerFactory = async (host, _peers, deps, options) => {
  const { maxClerks = Infinity, maxLogBytes = Infinity, reads = 'log', clockDriftBound } = options;
  let state = deps.saved === undefined ? NOTHING : unpack(deps.saved);
  /** The term of the last applied entry. */
  let lastTerm = 0;
  let logBytes = 0;
  let raft: Raft | undefined;
  let watchers: Watcher[] = [];

  const glance = (): void => {
    const seen = watchers.filter(({ look }) => look());
    watchers = watchers.filter((watcher) => !seen.includes(watcher));
    for (const { wake } of seen) wake(true);
  };

  /** Waits for a condition on the state. Returns false if this server loses leadership or the wait times out. */
  const until = (look: () => boolean): Promise<boolean> =>
    new Promise((resolve) => {
      if (look()) return resolve(true);
      const watcher = { look, wake: resolve };
      watchers.push(watcher);
      const deadline = host.clock.now() + PATIENCE_MS;
      const again = (): void => {
        if (!watchers.includes(watcher)) return;
        if (raft?.status().isLeader === true && host.clock.now() < deadline) {
          host.clock.after(GLANCE_MS, again);
          return;
        }
        watchers = watchers.filter((one) => one !== watcher);
        resolve(false);
      };
      host.clock.after(GLANCE_MS, again);
    });

  /**
   * Submits an entry and waits until it's applied. Returns its index, or `undefined` if another entry replaced it.
   */
  const enter = async (letter: Letter | null): Promise<number | undefined> => {
    if (deps.raft === undefined) {
      state = next(state, state.index + 1, letter, maxClerks);
      return state.index;
    }
    const started = raft?.start(letter);
    if (started === undefined) return undefined;
    let term = 0;
    const isUp = (): boolean => {
      if (state.index < started.index) return false;
      // This runs after every entry, so `lastTerm` is the term of the entry at this index.
      term = state.index === started.index ? lastTerm : 0;
      return true;
    };
    return (await until(isUp)) && term === started.term ? started.index : undefined;
  };

  const elsewhere = (): { readonly ask: string } => ({ ask: raft?.status().leaderHint ?? '' });

  /** Returns the index that a read must wait for. */
  const readable = async (): Promise<number | undefined> => {
    if (reads === 'log' || raft?.readIndex === undefined) return enter(null);
    const leased = reads === 'lease' ? raft.leaseReadIndex?.() : undefined;
    return leased ?? raft.readIndex().catch(() => undefined);
  };

  const mailbox: Mailbox = {
    async welcome() {
      const index = await enter(null);
      return index === undefined ? elsewhere() : { answer: index };
    },
    async post(letter): Promise<Answer<ReturnType<typeof newsOf> | null>> {
      const isKnown = (): boolean => isForgotten(state, letter.from) || newsOf(state, letter).length > 0;
      if (!isKnown()) {
        if (deps.raft === undefined) await enter(letter);
        else if (raft?.start(letter) === undefined || !(await until(isKnown))) return elsewhere();
      }
      return { answer: isForgotten(state, letter.from) ? null : newsOf(state, letter) };
    },
    async look(keys) {
      const index = await readable();
      if (index === undefined || !(await until(() => state.index >= index))) return elsewhere();
      return { answer: keys.map((key) => cell(state, key)) };
    },
  };

  if (deps.raft !== undefined) {
    raft = await deps.raft(
      (message) => {
        lastTerm = message.term;
        if (message.kind === 'snapshot') {
          state = unpack(message.data);
          logBytes = 0;
        } else {
          state = next(state, message.index, message.command as Letter | null, maxClerks);
          logBytes += encode(message.command).length + 20;
          if (logBytes >= maxLogBytes && raft !== undefined) {
            raft.snapshot(message.index, pack(state));
            logBytes = 0;
          }
        }
        glance();
      },
      {
        onLeader: () => void Promise.resolve().then(() => raft?.start(null)),
        ...(clockDriftBound === undefined ? {} : { clockDriftBound }),
      },
    );
  }
  host.serve(mailbox);
  return { save: () => pack(state) };
};
