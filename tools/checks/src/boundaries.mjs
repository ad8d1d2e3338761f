// @ts-check
/**
 * The dependency-cruiser rules for which package may import which. Imports point down: tools, labs, test-harness,
 * runner, simulator, libs. A lab's suite never imports an implementation; the runner passes one in.
 */

/** A package's tests. `tools/cli/src/commands/test` is a command's source. */
const TEST = '(?<!/commands)/test/';
const STARTER = '^labs/[^/]+/starter/';
/** Captures a file's package, which rules refer to as $1. */
const PACKAGE =
  '^((?:libs|labs|tools)/[^/]+|test-harness/(?:simulator|runner)|test-harness(?=/(?:src|test)/))/';

/** The test-harness package itself, without the simulator and the runner in its subfolders. */
const HARNESS = 'test-harness(?=/(?:src|test)/)';

/** The files that run inside the simulation. */
const SIMULATED = [
  '^test-harness/simulator/src/(?!node/)',
  '^test-harness/src/(?:explain|explore|faults|judges|services|suite)\\.ts$',
  '^labs/[^/]+/(?!test/|starter/)',
];

/** A part's folder in a suite, such as `a`, and the file in it that lists the part's tests. */
const PART = '^labs/[^/]+/suite/[a-z]/';
const PART_INDEX = `${PART}index\\.ts$`;

/** The files that gather a lab's tests. */
const TEST_LISTS = [PART_INDEX, '^labs/[^/]+/lab\\.ts$', '^labs/consensus/src/index\\.ts$'];

/** For each package folder: the packages it may import, and the extra ones its tests may import. */
const LAYERS = [
  { from: 'libs/(?:api|sentences)', to: [], inTests: [] },
  { from: 'libs/files', to: ['libs/sentences'], inTests: [] },
  { from: 'libs/linearizability', to: ['libs/api', 'libs/sentences'], inTests: [] },
  { from: 'libs/host', to: ['libs/api'], inTests: [HARNESS] },
  { from: 'libs/(?:kv|shardkv)', to: ['libs/api', 'libs/rsm'], inTests: [HARNESS] },
  { from: 'libs/reshard', to: ['libs/api', 'libs/kv', 'libs/rsm'], inTests: [HARNESS] },
  { from: 'libs/(?:paxos|zab)', to: ['libs/api', 'libs/consensus'], inTests: [HARNESS] },
  { from: 'libs/consensus', to: ['libs/api', 'libs/raft'], inTests: [HARNESS] },
  {
    from: 'libs/(?!(?:api|sentences|files|linearizability|host|kv|shardkv|reshard|consensus|paxos|zab)/)[^/]+',
    to: ['libs/api'],
    inTests: [HARNESS],
  },
  { from: 'test-harness/simulator', to: ['libs/api', 'libs/sentences', 'libs/linearizability'], inTests: [] },
  {
    from: 'test-harness/runner',
    to: ['libs/api', 'libs/files', 'libs/sentences', 'test-harness/simulator'],
    inTests: [],
  },
  { from: HARNESS, to: ['test-harness/simulator', 'test-harness/runner'], inTests: [] },
  {
    from: 'labs/(?:consensus|paxos|zab)',
    to: ['libs/api', 'libs/sentences', HARNESS, 'labs/raft', 'labs/consensus'],
    inTests: [],
  },
  {
    from: 'labs/reshard',
    to: ['libs/api', 'libs/sentences', 'libs/linearizability', HARNESS, 'labs/shardkv'],
    inTests: [],
  },
  {
    from: 'labs/(?!(?:consensus|paxos|zab|reshard)/)[^/]+',
    to: ['libs/api', 'libs/sentences', 'libs/linearizability', 'libs/guest-machine', HARNESS],
    inTests: [],
  },
];

const layers = LAYERS.flatMap(({ from, to, inTests }) => {
  const rule = (/** @type {object} */ files, /** @type {string[]} */ allowed) => ({
    name: 'layers',
    comment:
      `This package may import ${allowed.join(', ') || 'no other package'}. Pass anything else in as an ` +
      'argument.',
    severity: 'error',
    from: { path: `^(${from})/`, ...files },
    to: { path: PACKAGE, pathNot: ['^$1/', ...allowed.map((name) => `^${name}/`)] },
  });
  return [rule({ pathNot: [TEST, STARTER] }, to), rule({ path: `^(${from})/test/` }, [...to, ...inTests])];
});

/** The floors inside a folder, from the top. The folders of one floor don't import each other. */
const FLOORS = {
  tools: [
    'bench|checks|editions',
    'cli',
    'chaos|grader|mr|mutants|nx-plugin|queue|simulate|site',
    'handouts',
    'cluster|runs|viewer',
    'go',
  ],
  'tools/cli/src': [
    'commands|vitest',
    'grading|histories|testing',
    'failures',
    'code',
    'labs',
    'language|system',
    'terminal',
  ],
  'tools/cli/src/testing': ['searching|steps', 'results', 'running', 'explaining|types', 'plan|report'],
  'tools/grader/src': [
    'grade',
    'publish',
    'settle|similarity',
    'score',
    'run',
    'reconcile',
    'read',
    'platforms|settings',
    'time',
    'formats',
  ],
  'tools/grader/src/publish': ['export', 'folder', 'report'],
  'tools/runs/src': ['failures', 'running', 'points|seeds|sources', 'count\\.ts|files\\.ts'],
};

/** A platform's export lies in the platform's folder, but belongs to the grader's floor `publish`. */
const PLATFORM_EXPORT = '^tools/grader/src/platforms/[^/]+/export[^/]*$';

const floors = Object.entries(FLOORS).flatMap(([folder, all]) => {
  // A package's migrations belong to no floor: each is called where its format is read.
  const migrations = `^${folder}/migrations/`;
  // A folder that isn't listed has nothing below it.
  return [...all, `(?!(?:${all.join('|')})/)[^/]+(?=/)`].map((floor, i) => ({
    name: 'floors',
    comment: `Inside ${folder}, import only from a lower floor; see FLOORS. Move what both need down.`,
    severity: 'error',
    from: { path: `^${folder}/(${floor})(?:/|$)`, pathNot: [TEST, migrations, PLATFORM_EXPORT] },
    to: {
      path: `^${folder}/`,
      pathNot: [`^${folder}/(?:${['$1', ...all.slice(i + 1)].join('|')})(?:/|$)`, migrations],
    },
  }));
});

export default {
  forbidden: [
    ...layers,
    ...floors,
    {
      name: 'floors',
      comment: "A platform's export belongs to publish/export, so nothing below that may import it.",
      severity: 'error',
      from: { path: '^tools/grader/src/(?!grade/|publish/export/)', pathNot: PLATFORM_EXPORT },
      to: { path: PLATFORM_EXPORT },
    },
    {
      name: 'floors',
      comment: "A platform's export belongs to publish/export, so it may import nothing above that.",
      severity: 'error',
      from: { path: PLATFORM_EXPORT },
      to: { path: '^tools/grader/src/(?:grade/|[^/]+$)' },
    },
    {
      name: 'commands',
      comment: 'A command is no library for other commands or tools. Move what both need to a lower floor.',
      severity: 'error',
      from: { path: '^(tools/cli/src/commands/[^/]+|tools/(?!cli/)[^/]+)/', pathNot: TEST },
      to: { path: '^tools/cli/src/commands/', pathNot: '^$1/' },
    },
    {
      name: 'grader',
      comment: "A student's tests must not depend on the grader. Move what both need into tools/runs.",
      severity: 'error',
      from: { path: '^tools/cli/src/(?!grading/|commands/(?!test/))' },
      to: { path: '^tools/grader/' },
    },
    {
      name: 'folder-circle',
      comment: 'These files of different folders import each other, if only for types.',
      severity: 'error',
      from: { path: '^(tools/(?:cli|runs)/src.*)/[^/]+$' },
      to: { circular: true, pathNot: '^$1/[^/]+$' },
    },
    {
      name: 'by-name',
      comment:
        "Import another tool by its name. Add the file to that tool's exports, which promises nothing.",
      severity: 'error',
      // The installed package's entry points are compiled from these files.
      from: { path: '^(tools/[^/]+)/src/', pathNot: '^tools/editions/src/exports/' },
      to: { path: '^tools/[^/]+/src/', pathNot: '^$1/', dependencyTypesNot: ['aliased-workspace'] },
    },
    {
      name: 'starter',
      comment: 'A starter is a submission, so it may import only @lockstep/api and its own files.',
      severity: 'error',
      from: { path: STARTER },
      to: { path: PACKAGE, pathNot: ['^libs/api/', STARTER] },
    },
    {
      name: 'by-name',
      comment: 'Import another package by its name, not by a path into it.',
      severity: 'error',
      from: { path: PACKAGE, pathNot: ['^tools/', TEST] },
      to: { path: PACKAGE, pathNot: '^$1/', dependencyTypesNot: ['aliased-workspace'] },
    },
    {
      name: 'explanations',
      comment:
        'Explanations read the record of a run, so the code that makes the record must not import them.',
      severity: 'error',
      from: { path: '^test-harness/simulator/src/(?:world|trace|suite)/', pathNot: '/trace/index\\.ts$' },
      to: { path: '^test-harness/simulator/src/explain/' },
    },
    {
      name: 'explainers',
      comment:
        "A judge or a script must not import an explainer. Pass what it knows in the violation's lead.",
      severity: 'error',
      from: {
        path: ['^labs/[^/]+/(?:judges|src|suite)/', '^tools/go/src/'],
        pathNot: ['^labs/consensus/src/index\\.ts$', '/(?:adapt|explain)\\.ts$', '^tools/go/src/.*/explain/'],
      },
      to: { path: ['^labs/[^/]+/explain/', '^tools/go/src/.*/explain(?:\\.ts$|/)'] },
    },
    {
      name: 'suite-folders',
      comment: "A suite's file may import only its own folder and shared/. Move what both need into shared/.",
      severity: 'error',
      from: { path: '^(labs/[^/]+/suite)/([^/]+)/', pathNot: PART_INDEX },
      to: { path: '^$1/', pathNot: ['^$1/$2/', '^$1/shared/'] },
    },
    {
      name: 'test-file',
      comment: 'A test file is no library for other tests. Move what they share into shared/.',
      severity: 'error',
      from: { pathNot: [TEST, ...TEST_LISTS] },
      to: { path: [PART, '^labs/[^/]+/suite/[^/]+/tests\\.ts$'] },
    },
    {
      name: 'circle',
      comment: 'These files import each other at run time. Move what they share into a third file.',
      severity: 'error',
      from: {},
      to: { circular: true, viaOnly: { dependencyTypesNot: ['type-only'] } },
    },
    {
      name: 'simulated',
      comment: 'Simulated code must not reach the real machine, so it may import only other simulated code.',
      severity: 'error',
      from: { path: SIMULATED },
      to: { path: '^(?:test-harness|labs)/', pathNot: SIMULATED },
    },
    {
      name: 'unknown',
      comment: 'There is no such module.',
      severity: 'error',
      from: {},
      to: { couldNotResolve: true },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: {
      path: '(^|/)(fixtures|dist|node_modules)/|^labs/[^/]+/bugs/|^examples/',
    },
    tsPreCompilationDeps: true,
    skipAnalysisNotInRules: true,
    combinedDependencies: true,
    exoticRequireStrings: ['vi.mock', 'vi.doMock', 'vi.importActual', 'vi.importMock', 'require.resolve'],
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'types', 'require', 'default'],
    },
    cache: { folder: 'node_modules/.cache/dependency-cruiser', strategy: 'content' },
  },
};
