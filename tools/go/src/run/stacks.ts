const MAX_FRAMES = 6;

/** Returns the solution's own frames in the stack trace of one goroutine, as `at (*Raft).Start (raft/raft.go:30)`. */
export function ownFrames(trace: string): string[] {
  return [...trace.matchAll(/^(?!created by )(\S.*)\n\tsolution(?:@v0\.0\.0)?\/(\S+:\d+)/gm)]
    .filter(([, , place = '']) => !/(?:^|\/)lockstep_/.test(place))
    .slice(0, MAX_FRAMES)
    .map(([, call = '', place]) => `at ${call.replace(/\([^()]*\)$/, '').replace(/^\S*\//, '')} (${place})`);
}

/**
 * Lists the goroutines that are blocked on a lock or on a send, are in a busy loop, or are in a test's call of
 * `Submit`. Equal ones are listed once.
 *
 * @param hasStuckHandler whether to list the oldest handler of an RPC too.
 */
export function blockedGoroutines(server: string, dump: string, hasStuckHandler = false): string[] {
  const counts = new Map<string, number>();
  const traces = dump.split('\n\n');
  const idOf = (trace: string): number => Number.parseInt(trace.slice('goroutine '.length));
  const handlers = traces.filter((trace) => hasStuckHandler && trace.includes('\nlockstep/bridge.handle('));
  const [stuck] = handlers.sort((a, b) => idOf(a) - idOf(b));
  for (const trace of traces) {
    const reason = /^goroutine \d+ \[([^\],]+)/.exec(trace)?.[1] ?? '';
    const state = trace.includes('(*Loop).spin') ? 'busy loop' : reason;
    const frames = ownFrames(trace);
    const isAwaited = trace === stuck || trace.includes('\nlockstep/counter.call(');
    if (frames.length === 0 || !(isAwaited || /Lock|chan send|WaitGroup|busy loop/.test(state))) continue;
    const text = [`[${state}]`, ...frames].join('\n  ');
    counts.set(text, (counts.get(text) ?? 0) + 1);
  }
  // Many goroutines wait for a lock, but only one holds it. That one is the rarest, and comes first.
  const rank = ([text, count]: readonly [string, number]): number => (/^\[sync.*Lock/.test(text) ? count : 0);
  return [...counts]
    .sort((a, b) => rank(a) - rank(b))
    .map(([text, count]) => `${server}: ${count} × ${text}`);
}

/** Reports whether a violation lists a goroutine that {@link blockedGoroutines} found waiting for a lock. */
export function waitsForLock(violation: object): boolean {
  return 'stack' in violation && / × \[sync\S*Lock\]/.test(String(violation.stack));
}
