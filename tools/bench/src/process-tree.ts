import { readdirSync, readFileSync } from 'node:fs';
import { countsOf, timed, type Cost } from './measure.ts';

/** A command's cost, with the most memory that its processes had together. Without `/proc`, that is 0. */
export interface Usage extends Cost {
  readonly mib: number;
}

/** Like {@link timed}. Bash's `time` misses the processes in a sandbox, so this looks at them while they run. */
export async function sampled(command: string): Promise<Usage> {
  const earlier = descendants(process.pid);
  const cpuMs = new Map<number, number>();
  let mib = 0;
  const timer = setInterval(() => {
    const all = descendants(process.pid).filter((pid) => !earlier.includes(pid));
    for (const pid of all) cpuMs.set(pid, countsOf(pid)?.ownMs ?? cpuMs.get(pid) ?? 0);
    mib = Math.max(mib, sum(all.map(kibOf)) / 1024);
  }, 250);
  const { wall, cpu } = await timed(command).finally(() => clearInterval(timer));
  return { wall, cpu: Math.max(cpu, sum([...cpuMs.values()]) / 1000), mib };
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

/** A process may exit at any moment, and then has no files in `/proc`. */
function descendants(pid: number): number[] {
  try {
    return readdirSync(`/proc/${pid}/task`)
      .flatMap((task) => readFileSync(`/proc/${pid}/task/${task}/children`, 'latin1').match(/\d+/g) ?? [])
      .flatMap((child) => [Number(child), ...descendants(Number(child))]);
  } catch {
    return [];
  }
}

/** Leaves out mapped files, such as Node's own code, which the processes share. */
function kibOf(pid: number): number {
  try {
    return Number(/^RssAnon:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1] ?? 0);
  } catch {
    return 0;
  }
}
