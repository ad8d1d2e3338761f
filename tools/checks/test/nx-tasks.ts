/* Asks Nx's command line for the projects, and for the files that each cached task depends on. */
import { WORK_TAG } from '@lockstep/nx-plugin/learner/folders';
import type { ProjectGraph } from '@nx/devkit';
import { braceExpand, Minimatch } from 'minimatch';
import { execFileSync } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import nxPackage from 'nx/package.json' with { type: 'json' };
import { REPO_ROOT } from '../../../test-harness/runner/src/repo.ts';

/** Runs an Nx command that prints JSON. */
export function askNx(...args: readonly string[]): unknown {
  const program = join(REPO_ROOT, 'node_modules/nx', nxPackage.bin.nx);
  // The Nx that runs this test may ask for colours or a verbose log, and either would spoil the JSON.
  const env = { ...process.env, FORCE_COLOR: undefined, NO_COLOR: '1', NX_VERBOSE_LOGGING: 'false' };
  // Nx exits without waiting for a full pipe, which would cut a long answer short.
  const file = join(mkdtempSync(join(tmpdir(), 'lockstep-nx-')), 'answer.json');
  const output = openSync(file, 'w');
  try {
    execFileSync(process.execPath, [program, ...args], {
      cwd: REPO_ROOT,
      env,
      stdio: ['ignore', output, 'pipe'],
    });
  } finally {
    closeSync(output);
  }
  return JSON.parse(readFileSync(file, 'utf8'));
}

/** Returns the project graph without a learner's work, which this clone may have. */
export function ourProjects(): ProjectGraph {
  const { graph } = askNx('graph', '--print') as { graph: ProjectGraph };
  const ours = Object.entries(graph.nodes).filter(([, { data }]) => data.tags?.includes(WORK_TAG) !== true);
  return { ...graph, nodes: Object.fromEntries(ours) };
}

/** Returns the files that Nx hashes for a task, such as `raft:test`. This takes a second. */
export function inputsOf(task: string): string[] {
  return (askNx('show', 'target', 'inputs', task, '--json') as { files: string[] }).files;
}

/**
 * Returns `inputsOf` every cached task, by the package's folder and the target. Asking for each would take minutes,
 * so this expands the patterns in Nx's task graph.
 */
export function inputsOfAll({ nodes }: ProjectGraph): Map<string, ReadonlySet<string>> {
  const tasks = Object.values(nodes).flatMap(({ name, data: { root, targets = {} } }) =>
    Object.keys(targets)
      .filter((target) => targets[target]?.cache === true)
      .map((target) => ({ name, root, target })),
  );
  const targets = new Set(tasks.map(({ target }) => target));
  const { taskPlans } = askNx(
    'run-many',
    '-t',
    ...targets,
    `--exclude=tag:${WORK_TAG}`,
    '--graph=stdout',
  ) as {
    taskPlans: Record<string, string[]>;
  };

  const files = inputsOf('lockstep:format');
  // A file belongs only to the innermost project.
  const innermostFirst = Object.values(nodes).toSorted((a, b) => b.data.root.length - a.data.root.length);
  const owners = files.map(
    (file) => innermostFirst.find(({ data }) => file.startsWith(`${data.root}/`))?.name,
  );
  const expand = (input: string): string[] => {
    const [, owner = '', patterns = ''] = /^(.*?):\[?(.*?)\]?$/.exec(input) ?? [];
    const own = files.filter((_, index) => owner === 'workspace' || owners[index] === owner);
    return own.length === 0 ? [] : matching(own, patterns.replaceAll('{workspaceRoot}/', ''));
  };
  const inputs = new Set(Object.values(taskPlans).flat());
  const expanded = new Map([...inputs].map((input) => [input, expand(input)]));
  return new Map(
    tasks.map(({ name, root, target }) => [
      `${root}:${target}`,
      new Set(taskPlans[`${name}:${target}`]?.flatMap((input) => expanded.get(input) ?? [])),
    ]),
  );
}

/** Returns the files that match one of the comma-separated patterns, and none of those that start with `!`. */
function matching(files: readonly string[], patterns: string): string[] {
  const globs = braceExpand(`{${patterns},}`).map((pattern) => new Minimatch(pattern, { dot: true }));
  const included = globs.filter(({ negate }) => !negate);
  const excluded = globs.filter(({ negate }) => negate);
  return files.filter(
    (file) => included.some((glob) => glob.match(file)) && excluded.every((glob) => glob.match(file)),
  );
}
