import { sum } from '@lockstep/runs/points/credit';
import { readdirSync, readFileSync } from 'node:fs';
import { countsOf, timed, type Cost } from './measure.ts';

/** A command's cost, with the most memory that its processes had together. Without `/proc`, that is 0. */
export interface Usage extends Cost {
  readonly mib: number;
}

/** Bash's `time` misses the processes in a sandbox, so this looks at the processes that start from now on. */
export class ProcessSampler {
  mib = 0;
  /** Only this process's descendants count. */
  root = process.pid;
  readonly #earlier = descendants(process.pid);
  readonly #cpuMs = new Map<number, number>();
  #timer = this.#sampleAfter(10);

  /** Returns their CPU time so far, in seconds. */
  sample(): number {
    const all = descendants(this.root).filter((pid) => !this.#earlier.includes(pid));
    for (const pid of all) this.#cpuMs.set(pid, countsOf(pid)?.ownMs ?? this.#cpuMs.get(pid) ?? 0);
    this.mib = Math.max(this.mib, sum(all.map(kibOf)) / 1024);
    return sum([...this.#cpuMs.values()]) / 1000;
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  /** The first samples are closer together, because many commands end within a fraction of a second. */
  #sampleAfter(ms: number): NodeJS.Timeout {
    return setTimeout(() => {
      this.sample();
      this.#timer = this.#sampleAfter(Math.min(ms + 10, 100));
    }, ms);
  }
}

/** Like {@link timed}, but includes the processes in a sandbox. Several commands may run at once. */
export async function sampled(command: string): Promise<Usage> {
  const sampler = new ProcessSampler();
  const { wall, cpu } = await timed(command, (pid) => (sampler.root = pid)).finally(() => sampler.stop());
  return { wall, cpu: Math.max(cpu, sampler.sample()), mib: sampler.mib };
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
