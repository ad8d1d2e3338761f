import type { ChildProcess, SpawnOptions } from 'node:child_process';

/** The differences between operating systems when a child is started and ended. */
export interface System {
  /** For a child that knows nothing of this process: neither its environment nor its folder. */
  readonly spawnOptions: Pick<SpawnOptions, 'cwd' | 'detached' | 'env' | 'windowsHide'>;
  /** Kills a child, and its process group where the system has groups. May throw if they have already exited. */
  end(child: Pick<ChildProcess, 'pid' | 'kill'>): void;
}

/** The system that this process runs on, or another one as it would be seen from here. */
export function systemOf(
  platform: NodeJS.Platform = process.platform,
  environment: NodeJS.ProcessEnv = process.env,
  kill: (pid: number, signal: NodeJS.Signals) => unknown = process.kill.bind(process),
): System {
  const own = { TZ: 'UTC', LC_ALL: 'C' };
  if (platform !== 'win32') {
    return {
      spawnOptions: { cwd: '/', env: own, detached: true },
      end: ({ pid }) => void (pid !== undefined && kill(-pid, 'SIGKILL')),
    };
  }
  // Without it, programs there find neither the system's libraries nor its random numbers.
  const root = environment['SystemRoot'] ?? 'C:\\Windows';
  return {
    // A detached process would open a window of its own.
    spawnOptions: { cwd: `${root.slice(0, 2)}\\`, env: { ...own, SystemRoot: root }, windowsHide: true },
    // By its handle: Windows soon gives the id of a child that has exited to another program.
    end: (child) => void child.kill('SIGKILL'),
  };
}
