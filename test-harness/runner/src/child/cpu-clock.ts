// Captured before any untrusted code runs.
const cpuUsage = process.cpuUsage.bind(process);
const nowMs = performance.now.bind(performance);

/** Reading the CPU time takes a system call, so a reading is reused for this many ms. */
const FRESH_MS = 5;

let readAtMs = -Infinity;
let usedMs = 0;

/** Returns this process's CPU time in ms, as it was at most {@link FRESH_MS} ago. */
export function cpuMs(atMs = nowMs()): number {
  if (atMs - readAtMs < FRESH_MS) return usedMs;
  const { user, system } = cpuUsage();
  readAtMs = atMs;
  return (usedMs = (user + system) / 1000);
}
