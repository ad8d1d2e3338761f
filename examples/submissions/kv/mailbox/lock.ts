import { OutcomeUnknown } from '@lockstep/api';
import type { KvLockFactory } from '@lockstep/api';

export const makeLock: KvLockFactory = (host, clerk, name) => {
  let mark = '';

  /** Attempts a write and ignores the outcome. Reading the key shows whether it succeeded. */
  const attempt = (value: string, version: number): Promise<void> =>
    clerk.putIf(name, value, version).then(
      () => undefined,
      (error: unknown) => {
        if (!(error instanceof OutcomeUnknown)) throw error;
      },
    );

  return {
    async acquire() {
      mark = `${host.id} ${host.random.uniform()}`;
      for (let held = await clerk.get(name); held.value !== mark; held = await clerk.get(name)) {
        if (held.value === '') await attempt(mark, held.version);
        else await host.clock.sleep(host.random.integer(3, 15));
      }
    },
    async release() {
      for (let held = await clerk.get(name); held.value === mark; held = await clerk.get(name))
        await attempt('', held.version);
    },
  };
};
