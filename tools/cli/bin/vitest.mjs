// `lockstep/vitest`, which a work folder's vitest.config.mjs imports. Like lockstep.mjs, it only finds the program: an
// installed package has it prebuilt, and a checkout builds its own.
import { existsSync } from 'node:fs';

const PREBUILT = new URL('../../../dist/programs/cli/main.mjs', import.meta.url);
const LOCKFILE = new URL('../../../package-lock.json', import.meta.url);

/** @type {typeof import('./vitest.d.mts').labTests} */
export async function labTests(lab, { with: layers = [] } = {}) {
  const main = existsSync(LOCKFILE) ? await madeFromSources() : PREBUILT;
  const program = new URL('vitest-tests.mjs', main).href;
  const { labTestsPlugin } = await import(program);
  return labTestsPlugin(program, lab, [layers].flat());
}

async function madeFromSources() {
  // Vite bundles the modules that a configuration imports by a literal path, and checkout.mjs must stay where it is.
  const { commandLineOfCheckout } = await import(new URL('checkout.mjs', import.meta.url).href);
  return commandLineOfCheckout();
}
