import { withComments } from '@lockstep/cli/labs/comments';
import { readMistakes } from '@lockstep/cli/labs/mistakes';
import { DEMOS } from '@lockstep/cli/language/demos';
import { makeProgram } from '@lockstep/cli/program';
import { exitStatuses } from '@lockstep/cli/terminal/exit-help';
import { processIo } from '@lockstep/cli/terminal/io';
import { lessonsOf } from '@lockstep/site/build/lessons';
import { playgroundOf } from '@lockstep/site/build/playgrounds';
import { textsOfLesson } from '@lockstep/site/lesson/lesson';
import { textsOfGuide } from '@lockstep/site/playground/guide';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { filesIn } from '../files.ts';
import { isPage, literalsIn, localizersIn, parse, type Literal } from './literals.ts';

/** An English text, which is also its own key in the dictionaries. */
export interface EnglishText {
  readonly text: string;
  /** Where to find it: `file:line`, a test id or a command. */
  readonly place: string;
  /** The kind of dictionary that the text is looked up in. */
  readonly dictionary: 'program' | 'noun' | 'page' | 'lesson';
  /** False for a string that a user may never see. It can have a translation, but needs none. */
  readonly isRequired: boolean;
}

/** Patterns that find the fixed texts in a suite that can appear in a verdict. */
const IN_SUITES = [
  /(?:message:|what:|why:|why =)\s+'([^'\n]+)'/g,
  /(?:refused|misused|\.when)\(\s*'([^'\n]+)'/g,
  /(?:notLive|liveness)\(\s*'[^']*',\s*'([^'\n]+)'/g,
  /\.ended\([^;']*, '([^'\n]+)'/g,
];

/** Fixed texts that our sources don't spell out. */
const NOT_IN_SOURCES = {
  commander: ['Usage:', 'Arguments:', 'Options:', 'Commands:', 'display help for command'],
  'headline()': [
    'broken contract',
    'not implemented',
    'stack overflow',
    'out of memory',
    'too much output',
    'the test threw',
  ].map((kind) => `crash (${kind})`),
  'labrpc()': [
    'unreliable, longDelays',
    'unreliable, longReordering',
    'unreliable, longDelays, longReordering',
  ],
  SourceCollector: ['is larger than 1 MiB'],
  "raft's bounds": ['calls for 12 commands'],
};

/** The page shows the last part of a state's name, such as `network/cut off from`. */
const STATE_NAMES = ['cut off from', "can't send to"];

/** Collects the English texts of the contracts, the labs, the demos and the help. */
export async function definedTexts(root: string): Promise<EnglishText[]> {
  const demos = DEMOS.flatMap(({ name, title }) => required(`demo ${name}`, [title]));
  const help = helpTexts(makeProgram(processIo(), () => undefined));
  const contracts = commentTexts(root, join(root, 'libs/api/src'));
  const lessons = [...lessonsOf(await discoverLabs())].flatMap(([id, lesson]) =>
    required(`${id}'s lesson`, textsOfLesson(lesson), 'lesson'),
  );
  const others = [
    ...Object.entries(NOT_IN_SOURCES).flatMap(([place, texts]) => required(place, texts)),
    ...required('showNetwork()', STATE_NAMES, 'page'),
  ];
  return [...others, ...contracts, ...(await labTexts(root)), ...lessons, ...demos, ...help];
}

function required(
  place: string,
  texts: readonly string[],
  dictionary: EnglishText['dictionary'] = 'program',
): EnglishText[] {
  return texts.map((text) => ({ text, place, dictionary, isRequired: true }));
}

/** Reads the product's source files, keyed by their paths below `root`. */
export function readSources(root: string): Map<string, string> {
  const paths = ['labs', 'libs', 'test-harness', 'tools']
    .flatMap((folder) => filesIn(join(root, folder)))
    .map((path) => relative(root, path).replaceAll('\\', '/'))
    .filter(
      (path) => /\.tsx?$/.test(path) && !/(?<!commands)\/test\/|\/zh-cn\/|^tools\/checks\//i.test(path),
    );
  return new Map(paths.map((path) => [path, readFileSync(join(root, path), 'utf8')]));
}

/** Collects the texts in the source code, and lists the localized ones that lack the `msg` tag. */
export function sourceTexts(sources: ReadonlyMap<string, string>): {
  texts: EnglishText[];
  untagged: string[];
} {
  const files = [...sources].map(([path, source]) => parse(path, source));
  const localizers = localizersIn(files);
  const texts: EnglishText[] = [];
  const untagged: string[] = [];
  for (const file of files) {
    for (const { text, line, kind, isLocalized } of literalsIn(file, localizers)) {
      const place = `${file.fileName}:${line}`;
      if (kind !== 'untagged')
        texts.push({ text, place, dictionary: dictionaryOf(file.fileName, kind), isRequired: isLocalized });
      else if (isLocalized) untagged.push(`untagged   ${place}  Write it as one msg template.`);
    }
    texts.push(...suiteTexts(file.fileName, file.text));
  }
  return { texts, untagged };
}

function dictionaryOf(path: string, kind: Literal['kind']): EnglishText['dictionary'] {
  if (kind === 'noun') return 'noun';
  return kind === 'string' && isPage(path) ? 'page' : 'program';
}

function suiteTexts(path: string, source: string): EnglishText[] {
  if (!/^labs\/(?!.*(?:\/starter\/|words\.ts))|simulator\/src\/services\//.test(path)) return [];
  const found = IN_SUITES.flatMap((pattern) => [...source.matchAll(pattern)]).map(([, text = '']) => text);
  return required(path, found);
}

async function labTexts(root: string): Promise<EnglishText[]> {
  return (await discoverLabs()).flatMap(({ id, folder, parts, firstSteps }) => [
    ...[...parts, ...(firstSteps === undefined ? [] : [firstSteps])].flatMap(({ title, tests }) => [
      ...required(id, [title]),
      ...tests.flatMap((test) =>
        required(test.id, [test.title, test.about, ...Object.keys(test.situations)]),
      ),
    ]),
    ...readMistakes(folder).flatMap(({ step, title }) => required(`${id}'s step ${step}`, [title])),
    ...commentTexts(root, join(folder, 'starter')),
    ...commentTexts(root, join(folder, 'src'), (name) => name === 'sample.lockstep.ts'),
    ...required(`${id}'s playground`, textsOfGuide(playgroundOf({ id, folder }).guide), 'page'),
  ]);
}

function commentTexts(
  root: string,
  folder: string,
  isShown = (_name: string): boolean => true,
): EnglishText[] {
  return (existsSync(folder) ? readdirSync(folder) : []).filter(isShown).flatMap((name) => {
    const comments: string[] = [];
    withComments(readFileSync(join(folder, name), 'utf8'), (text) => {
      comments.push(text);
      return text;
    });
    return required(relative(root, join(folder, name)), comments);
  });
}

function helpTexts(command: ReturnType<typeof makeProgram>): EnglishText[] {
  const parameters = [...command.registeredArguments, ...command.options].map((one) => one.description);
  const statuses = exitStatuses(command).map(([, meaning]) => meaning);
  const own = [command.description(), command.summary(), command.helpGroup(), ...parameters, ...statuses];
  return [...required(`${command.name()} --help`, own), ...command.commands.flatMap(helpTexts)];
}
