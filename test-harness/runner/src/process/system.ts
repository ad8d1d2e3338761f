import type { ChildProcess, SpawnOptions } from 'node:child_process';

/** How children are started and killed on one operating system. */
export interface System {
  /** Hides this process's environment and current folder from the child. */
  readonly spawnOptions: Pick<SpawnOptions, 'cwd' | 'detached' | 'env' | 'windowsHide'>;
  /** Kills a child, and its process group where the system has groups. May throw if they have already exited. */
  end(child: Pick<ChildProcess, 'pid' | 'kill'>): void;
}

/** Returns the behaviour for a platform. The parameters are for tests. */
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
  // Without SystemRoot, programs can't find the system's libraries or its random number generator.
  const root = environment['SystemRoot'] ?? 'C:\\Windows';
  return {
    // A detached process would open its own window.
    spawnOptions: { cwd: `${root.slice(0, 2)}\\`, env: { ...own, SystemRoot: root }, windowsHide: true },
    // Kill by handle, because Windows quickly reuses the ids of processes that have exited.
    end: (child) => void child.kill('SIGKILL'),
  };
}
