export {
  failureContext,
  jobBase,
  nodeMajor,
  ReferenceShelf,
  testsOf,
  type Loaded,
  type LoadedLayer,
  type Source,
} from '@lockstep/runs';
