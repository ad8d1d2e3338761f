import { describe, expect, it, vi } from 'vitest';
import { systemOf } from '../../src/process/system.ts';

const secrets = { PATH: '/bin', TOKEN: 'secret', SystemRoot: 'D:\\Windows' };

describe('a child process', () => {
  it.each(['linux', 'darwin', 'win32'] as const)(
    'inherits nothing from our environment on %s',
    (platform) => {
      const { env, cwd } = systemOf(platform, secrets).spawnOptions;
      expect(env).not.toHaveProperty('TOKEN');
      expect(env).not.toHaveProperty('PATH');
      expect(cwd).toBe(platform === 'win32' ? 'D:\\' : '/');
    },
  );

  it('is killed with its process group, or on Windows by its handle and never by its pid', () => {
    const kill = vi.fn<(pid: number, signal: string) => void>();
    const child = { pid: 42, kill: vi.fn<() => boolean>() };
    for (const platform of ['linux', 'darwin', 'win32'] as const)
      systemOf(platform, secrets, kill).end(child);
    expect(child.kill).toHaveBeenCalledOnce();
    expect(kill.mock.calls).toEqual([
      [-42, 'SIGKILL'],
      [-42, 'SIGKILL'],
    ]);
  });

  it('gets the system folder on Windows, which Node needs in order to start', () => {
    expect(systemOf('win32', secrets).spawnOptions.env).toHaveProperty('SystemRoot', 'D:\\Windows');
  });
});
