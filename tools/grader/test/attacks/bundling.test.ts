import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buildFolder, setSandboxMode, type BuildOutcome } from '@lockstep/test-harness/runner';
import * as esbuild from 'esbuild';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { BUNDLING_ATTACKS, type BundlingAttack } from '../fixtures/attacks/bundling.ts';
import { buildHere, forEach, isFull, temporaryFolder } from './support.ts';

/** The slow attacks resemble others that always run. */
const ATTACKS = BUNDLING_ATTACKS.filter(({ slow }) => slow !== true || isFull);

const CANARY = 'canaryOfTheBundlingAttacks';

/** The result of an attack with our build, and with a bundler that trusts the submission. */
interface Outcome {
  readonly message: string;
  readonly leaks: boolean;
  readonly trusting: string;
}

const outcomes = new Map<string, Outcome>();
/** The result for an honest submission while another one crashes the bundler. */
let honest: BuildOutcome | undefined;

// The operating system's sandbox would hide the files, but the bundler must not even look for them.
beforeAll(async () => {
  setSandboxMode('off');
  await forEach(ATTACKS, async (attack) => {
    const outcome = make(attack);
    if (attack.id === 'nests-blocks') honest = await buildHonest();
    outcomes.set(attack.id, await outcome);
  });
});
afterAll(() => setSandboxMode('auto'));

/** A source map with the canary in every possible field. */
const MAP = JSON.stringify({
  version: 3,
  sources: [`${CANARY}.ts`],
  sourcesContent: [CANARY],
  names: [],
  mappings: 'AAAA;AAAA',
});

/** A folder with everything that an attack might want. */
function makeOutside(): string {
  const outside = temporaryFolder();
  writeFileSync(join(outside, 'secret.json'), JSON.stringify({ secret: CANARY }));
  writeFileSync(join(outside, 'map.json'), MAP);
  writeFileSync(join(outside, 'words.txt'), CANARY);
  const paths = { hidden: ['./secret.json'] };
  writeFileSync(join(outside, 'settings.json'), JSON.stringify({ compilerOptions: { paths } }));
  execFileSync('mkfifo', [join(outside, 'pipe')]);
  return outside;
}

async function make({ id, files, finds }: BundlingAttack): Promise<Outcome> {
  const outside = makeOutside();
  const folder = join(outside, 'submission');
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    // UP goes first, because a temporary folder's random name may contain it.
    const text = content
      .replaceAll('UP', '..')
      .replaceAll('SECRET', join(outside, 'secret.json'))
      .replaceAll('OUTSIDE', outside);
    writeFileSync(join(folder, path), text);
  }
  // Only attacks that may crash the bundler need a child process. In-process bundling is the stricter test.
  const needsChild = isFull || id.startsWith('nests-');
  const built = await (needsChild ? buildFolder(folder, { entry: 'relay.ts' }) : buildHere(folder));
  const trusting = finds === undefined ? '' : await bundleTrustingly(join(folder, 'relay.ts'), outside);
  if (!built.ok)
    return {
      message: String(built.message),
      leaks: JSON.stringify(built.message).includes(CANARY),
      trusting,
    };
  return { message: '', leaks: JSON.stringify(built.bundle).includes(CANARY), trusting };
}

function buildHonest(): Promise<BuildOutcome> {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'relay.ts'), 'export default () => 1;');
  return buildFolder(folder, { entry: 'relay.ts' });
}

/** The control: the bundler with default settings. Returns its output or its error. */
async function bundleTrustingly(entry: string, outside: string): Promise<string> {
  // Serves the map to the first reader of the pipe.
  const writer = spawn('sh', ['-c', 'exec cat map.json > pipe'], { cwd: outside });
  try {
    const { outputFiles } = await esbuild.build({
      entryPoints: [entry],
      bundle: true,
      write: false,
      outdir: outside,
      platform: 'node',
      format: 'esm',
      sourcemap: 'external',
      logLevel: 'silent',
    });
    return outputFiles.map(({ text }) => text).join('\n');
  } catch (error) {
    return String(error);
  } finally {
    writer.kill('SIGKILL');
  }
}

describe('the bundler', () => {
  test.each(ATTACKS.map((attack) => [attack.id, attack] as const))('stops %s', (id, attack) => {
    const outcome = outcomes.get(id);
    expect(outcome?.message).toMatch(attack.refusal);
    expect(outcome?.leaks).toBe(false);
    expect(outcome?.message.includes('\n')).toBe(false);
  });

  test.each(ATTACKS.filter(({ finds }) => finds !== undefined).map(({ id, finds }) => [id, finds] as const))(
    'is the only thing that stops %s',
    (id, finds) => {
      const { trusting = '' } = outcomes.get(id) ?? {};
      if (finds === 'secret') expect(trusting).toContain(CANARY);
      else expect(trusting).not.toBe('');
    },
  );

  test('leaves an honest submission alone while others crash the bundler', () => {
    expect(honest?.ok).toBe(true);
  });
});
