import type { BuildOptions, Metafile } from 'esbuild';

export declare function commandLineOfCheckout(): Promise<string>;
export declare function bundleCommandLine(
  options?: BuildOptions,
): Promise<{ files: [name: string, text: string][]; inputs: string[]; metafile: Metafile }>;
