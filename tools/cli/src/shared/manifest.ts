/** The parts of the repository's package.json that a tarball's differs in. */
export interface Manifest {
  readonly bin?: Readonly<Record<string, string>>;
  readonly workspaces?: unknown;
  readonly devDependencies?: unknown;
  readonly scripts?: unknown;
}

/**
 * Turns the repository's package.json into a tarball's, which has no scripts and declares the command `lockstep`.
 * bin/link-command.mjs explains why the repository doesn't declare it.
 */
export function tarballManifest<Given extends Manifest>(
  manifest: Given,
): Omit<Given, keyof Manifest> & Manifest {
  const { bin, workspaces: _, devDependencies: __, scripts: ___, ...kept } = manifest;
  return { ...kept, bin: { lockstep: 'tools/cli/bin/lockstep.mjs', ...bin } };
}
