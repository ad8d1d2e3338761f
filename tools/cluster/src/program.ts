import { packText } from '@lockstep/sentences';
import { runAsChild } from '@lockstep/host';
import { startPart } from './child.ts';
import { TakenFaults } from './faults/faulty-files.ts';
import { ClusterRefused, type ChildMessage, type Settings } from './messages.ts';

/** The entry point of every cluster process. */
runAsChild<Settings, ChildMessage>(async (settings, parent) => {
  try {
    await startPart(settings, {
      send: (message) => parent.send(message),
      opened: () => undefined,
      // The parent restarts this process.
      diskFailed: (error) => {
        process.stderr.write(`${error.message}\n`);
        process.exit(1);
      },
      ...(settings.takesFaults === true ? { faults: new TakenFaults(parent) } : {}),
    });
  } catch (error) {
    if (!(error instanceof ClusterRefused)) throw error;
    // The parent kills this process.
    parent.send({ kind: 'refused', reason: packText(error.text) });
  }
});
