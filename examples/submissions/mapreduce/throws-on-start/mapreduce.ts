import type { MapReduce } from '@lockstep/api';

/** Assumes that the job has an input file named `input.txt`. */
const mapReduce: MapReduce = {
  coordinator(_host, job) {
    const first = job.inputs.find((path) => path === 'input.txt') as string;
    return { progress: () => ({ state: first.length > 0 ? 'running' : 'failed' }) } as never;
  },
  worker: () => ({ status: () => 'working' }),
};

export default mapReduce;
