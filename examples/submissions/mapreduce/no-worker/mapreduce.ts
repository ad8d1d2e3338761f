/** Exports a coordinator, but no worker. */
export default {
  coordinator: () => ({ progress: () => undefined }),
};
