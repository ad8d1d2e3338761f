/* Makes each folder of `lockstep new` an Nx project. Nothing in such a folder may make this plugin throw. */
import type {
  CreateDependencies,
  CreateNodes,
  DependencyType,
  PostTasksExecution,
  PreTasksExecution,
  ProjectConfiguration,
  TargetConfiguration,
} from '@nx/devkit';
import { join } from 'node:path';
import { targetArguments } from '../command-line.mjs';
import { codeDigest, codeFiles, digestVariable, seedsDigest } from './digest.ts';
import { findWorkFolders, fromRoot, projectName, WORK_TAG } from './folders.ts';
import { refusalInWork } from './our-code.ts';
import { readSettings } from './settings.ts';

type Inputs = NonNullable<TargetConfiguration['inputs']>;

/** The pattern only makes Nx call us. If it matched a learner's file, deleting that would affect every project. */
export const createNodes: CreateNodes = [
  'nx.json',
  (_files, _options, { workspaceRoot: root }) => {
    const projects = findWorkFolders(root).map((folder) => [folder, projectIn(root, folder)]);
    return [['nx.json', { projects: Object.fromEntries(projects) }]];
  },
];

/** A work project depends on its lab, and on the projects that are its lower layers. */
export const createDependencies: CreateDependencies = (_options, { projects, workspaceRoot: root }) => {
  const names = new Map(Object.entries(projects).map(([name, project]) => [project.root, name]));
  return Object.entries(projects).flatMap(([source, project]) => {
    if (project.tags?.includes(WORK_TAG) !== true) return [];
    const { lab, layers = [] } = readSettings(root, join(root, project.root));
    const below = layers.flatMap(({ choice }) => [fromRoot(root, choice), `labs/${choice}`]);
    return [`labs/${lab}`, ...below]
      .flatMap((folder) => names.get(folder) ?? [])
      .map((target) => ({ source, target, type: 'implicit' as DependencyType.implicit }));
  });
};

/** Takes the digests just before Nx computes its cache keys. */
export const preTasksExecution: PreTasksExecution = (_options, { workspaceRoot: root }) => {
  for (const folder of findWorkFolders(root)) {
    const place = { root, cwd: process.cwd(), folder };
    process.env[digestVariable(folder, 'CODE')] = codeDigest(place);
    process.env[digestVariable(folder, 'SEEDS')] = seedsDigest(place);
  }
};

/**
 * Fails a command that passed on our code inside a work folder. Our slow executors refuse at once, but only this hook
 * sees every target, and the results that came from the cache.
 */
export const postTasksExecution: PostTasksExecution = (
  _options,
  { workspaceRoot: root, taskResults, argv },
) => {
  const work = findWorkFolders(root);
  for (const { task, code } of Object.values(taskResults)) {
    if (code !== 0 || work.includes(task.projectRoot ?? '')) continue;
    const refusal = refusalInWork(root, process.cwd(), {
      ...task.target,
      args: targetArguments(argv.slice(2)),
    });
    if (refusal !== undefined) throw new Error(refusal);
  }
};

function projectIn(root: string, folder: string): ProjectConfiguration {
  // The digest decides about the cache. `nx affected` needs the files' names too.
  const others = codeFiles({ root, cwd: root, folder })
    .map((file) => fromRoot(root, file))
    .filter((path) => !path.startsWith(`${folder}/`) && !path.startsWith('../'));
  // Nx fails on `{projectRoot}` if Git ignores all of a project's files.
  const files = [`${globOf(folder)}/**/*`, ...others.map(globOf)];
  const inputs = [...files, 'lockstep', 'arguments', { env: digestVariable(folder, 'CODE') }];
  const seeds = ['seeds', { env: digestVariable(folder, 'SEEDS') }];
  // A unit test or the compiler may read any file in the folder, whether Git ignores it or not.
  const written = ['.lockstep', '.git', 'node_modules'].map((name) => `!${globOf(folder)}/${name}/**/*`);
  const all = [`${globOf(folder)}/**/*`, ...written].map((fileset) => ({ fileset, includeIgnored: true }));
  return {
    name: projectName(folder),
    root: folder,
    tags: [WORK_TAG],
    targets: {
      lab: target('lab', "Runs the lab's graded tests on this folder", [...inputs, ...seeds]),
      test: target('test', 'Runs the tests that you wrote', [...inputs, ...seeds, ...all]),
      typecheck: target('typecheck', "Checks this folder's types", [...inputs, ...all]),
      submit: { ...target('submit', 'Writes the archive to hand in', inputs), cache: false },
    },
  };
}

function target(name: string, description: string, inputs: Inputs): TargetConfiguration {
  return { executor: `@lockstep/nx-plugin:work-${name}`, cache: true, inputs, metadata: { description } };
}

/** Nx has no escape that works on every system, so a wildcard stands for each special character. */
function globOf(path: string): string {
  return `{workspaceRoot}/${path.replace(/[*[\]{}()!|,\\]/g, '?')}`;
}
