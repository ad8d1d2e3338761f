import { ChildKeeper } from '../../src/index.ts';
import { shareChildren } from '../../src/process/child-keeper.ts';

/** Lends out a child that may have run other jobs, because starting a child takes most of a small run's time. */
export async function withIdleChild<T>(work: (keeper: ChildKeeper) => Promise<T>): Promise<T> {
  const endSharing = shareChildren();
  const keeper = new ChildKeeper();
  endSharing();
  try {
    return await work(keeper);
  } finally {
    await keeper.close();
  }
}
