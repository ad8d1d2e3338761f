/** The fields of package.json that differ between the repository and a tarball. */
export interface Manifest {
  readonly bin?: Readonly<Record<string, string>>;
  readonly workspaces?: unknown;
  readonly devDependencies?: unknown;
  readonly scripts?: unknown;
}

/**
 * Converts the repository's package.json for use in a tarball. The result has no scripts, and declares the `lockstep`
 * command. bin/link-command.mjs explains why the repository doesn't declare it.
 */
export function tarballManifest<Given extends Manifest>(
  manifest: Given,
): Omit<Given, keyof Manifest> & Manifest {
  const { bin, workspaces: _, devDependencies: __, scripts: ___, ...kept } = manifest;
  return { ...kept, bin: { lockstep: 'tools/cli/bin/lockstep.mjs', ...bin } };
}
