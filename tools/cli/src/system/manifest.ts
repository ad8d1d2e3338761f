/** The fields of package.json that differ between the repository and a tarball. */
export interface Manifest {
  readonly workspaces?: unknown;
  readonly devDependencies?: unknown;
  readonly scripts?: unknown;
}

/** Converts the repository's package.json for use in a tarball, which is prebuilt and so needs no scripts. */
export function tarballManifest<Given extends Manifest>(manifest: Given): Omit<Given, keyof Manifest> {
  const { workspaces: _, devDependencies: __, scripts: ___, ...kept } = manifest;
  return kept;
}
