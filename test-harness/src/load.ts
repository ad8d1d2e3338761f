export * from '@lockstep/runner/submission';
export { bundleSources, mapWithSources } from '@lockstep/runner/bundle';
