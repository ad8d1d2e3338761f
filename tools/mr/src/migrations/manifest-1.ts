/**
 * Upgrades a manifest of `lockstep-mr/1`, which releases up to 1.9.0 wrote. They could guess an input's encoding, so
 * the same code may have read another text than today's would. The job loses the digests of its code, and the next
 * run therefore checks the outputs before it accepts them.
 */
export function upgradeManifest<M extends { readonly version?: string; readonly job?: string }>(
  manifest: M,
): M {
  if (manifest.version !== 'lockstep-mr/1' || manifest.job === undefined) return manifest;
  const { app: _, code: __, ...job } = JSON.parse(manifest.job) as Record<string, unknown>;
  return { ...manifest, version: 'lockstep-mr/2', job: JSON.stringify(job) };
}
