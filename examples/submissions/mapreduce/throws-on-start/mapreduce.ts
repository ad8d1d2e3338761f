import type { MapReduce } from '@lockstep/api';

/** Assumes that the job has an input file named `input.txt`. */
const mapReduce: MapReduce = {
  coordinator(_host, job) {
    const first = job.inputs.find((path) => path === 'input.txt') as string;
    return { progress: () => ({ state: first.length > 0 ? 'running' : 'failed' }) } as never;
  },
  worker(_host, _coordinator, app) {
    const combine = app.combine as (key: string, values: readonly number[]) => number;
    return { status: () => (combine('', [1]) > 0 ? 'working' : 'finished') };
  },
};

export default mapReduce;
