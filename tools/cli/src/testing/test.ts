import { startEarly } from '@lockstep/test-harness/early';
import type { ChildKeeper, LabInfo } from '@lockstep/test-harness/runner';
import type { ChosenCode } from '../code/choose-code.ts';
import { layerFolders } from '../code/layers.ts';
import { withModule } from '../code/own-work.ts';
import { UsageError } from '../terminal/exit.ts';
import { interruptible } from '../terminal/interrupt.ts';
import type { Io } from '../terminal/io.ts';
import type { TestRequest } from './plan/prepare.ts';
import { Tester } from './tester.ts';

/**
 * Runs a lab's suite on one implementation.
 *
 * @param early child processes that are already started; the caller closes them.
 */
export async function test(
  given: Io,
  labs: readonly LabInfo[],
  { lab, options }: ChosenCode<TestRequest>,
  early: Promise<readonly ChildKeeper[]>,
): Promise<number> {
  const { step, watch, suite = [], impl } = options;
  const keepers = await early;
  // Someone who is working on the code will probably need a report.
  const recorders =
    step !== undefined || watch ? await startEarly([lab.id], suite, 1, undefined, impl, true) : [];
  await using recorder = recorders[0];
  const keyboard = watch ? given.keyboard?.() : undefined;
  const io: Io = keyboard === undefined ? given : { ...given, hasKeys: true };
  const tester = new Tester(io, { labs, lab, keepers, recorder }, options);
  if (!watch) return await interruptible((signal) => tester.run(signal));
  if (impl === undefined) throw new UsageError('--watch needs --impl, the folder to watch.');
  const paths = [withModule(impl), ...layerFolders(labs, lab, options), ...suite];
  const reports = [options.json, options.junit].flatMap((file) => file ?? []);
  const { Watch } = await import('./watch.ts');
  const watching = new Watch(io, paths, reports);
  if (keyboard === undefined) return await watching.run(tester);
  const { WatchKeys } = await import('./watch-keys.ts');
  using keys = new WatchKeys({ io, lab, impl, tester, watch: watching }, keyboard);
  return await watching.run(tester, () => keys.showLine());
}
