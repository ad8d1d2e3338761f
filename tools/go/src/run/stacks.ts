const MOST_FRAMES = 6;

/** Returns the solution's own frames in the stack trace of one goroutine, as `at (*Raft).Start (raft/raft.go:30)`. */
export function ownFrames(trace: string): string[] {
  return [...trace.matchAll(/^(?!created by )(\S.*)\n\tsolution(?:@v0\.0\.0)?\/(\S+:\d+)/gm)]
    .filter(([, , place = '']) => !/(?:^|\/)lockstep_/.test(place))
    .slice(0, MOST_FRAMES)
    .map(([, call = '', place]) => `at ${call.replace(/\([^()]*\)$/, '').replace(/^\S*\//, '')} (${place})`);
}

/** Lists the goroutines that are blocked on a lock or on a send, or are in a busy loop. Equal ones are listed once. */
export function blockedGoroutines(server: string, dump: string): string[] {
  const counts = new Map<string, number>();
  for (const trace of dump.split('\n\n')) {
    const reason = /^goroutine \d+ \[([^\],]+)/.exec(trace)?.[1] ?? '';
    const state = trace.includes('(*Loop).spin') ? 'busy loop' : reason;
    const frames = ownFrames(trace);
    if (frames.length === 0 || !/Lock|chan send|WaitGroup|busy loop/.test(state)) continue;
    const text = [`[${state}]`, ...frames].join('\n  ');
    counts.set(text, (counts.get(text) ?? 0) + 1);
  }
  // Many goroutines wait for a lock, but only one holds it. That one is the rarest, and comes first.
  const rank = ([text, count]: readonly [string, number]): number => (/^\[sync.*Lock/.test(text) ? count : 0);
  return [...counts]
    .sort((a, b) => rank(a) - rank(b))
    .map(([text, count]) => `${server}: ${count} × ${text}`);
}
