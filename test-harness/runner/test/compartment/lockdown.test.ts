import { buildSync } from 'esbuild';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';

it("leaves the built-ins that hot code calls in V8's fast mode", () => {
  const entryPoints = [join(import.meta.dirname, '../../src/compartment/lockdown.ts')];
  const [program] = buildSync({
    entryPoints,
    bundle: true,
    platform: 'node',
    format: 'iife',
    write: false,
  }).outputFiles;
  const input = `${program?.text}
    const names = ['Object', 'Array', 'Math', 'JSON', 'Map', 'Promise', 'Uint8Array'];
    console.log(names.filter((name) => !%HasFastProperties(globalThis[name])));`;
  expect(execFileSync(process.execPath, ['--allow-natives-syntax'], { input }).toString()).toBe('[]\n');
});
