import { UnreadableText } from '@lockstep/test-harness/decode';
import { worded, type Phrase } from '@lockstep/sentences';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { languageIn, languageOf } from '../src/language/language.ts';
import { speech, translate } from '../src/language/translate.ts';
import { makeProgram } from '../src/program.ts';
import { replayCommand } from '../src/failures/failure-view.ts';
import { RAFT } from '../../../labs/raft/src/words.ts';
import { lockstep, makeFolder, quietIo, ROOT } from './run-cli.ts';

const inChinese = (text: string): string => translate(text, 'zh-CN');

/** The TypeScript of a folder, without the translations themselves. */
function sourcesIn(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.tsx?$/.test(path) && !/language|node_modules|test\/|starter|words\.ts/.test(path))
    .map((path) => readFileSync(join(ROOT, folder, path), 'utf8'));
}

describe('the language of the terminal', () => {
  test.each([
    ['zh_CN.UTF-8', 'zh-CN'],
    ['zh', 'zh-CN'],
    ['zh_Hans_CN.UTF-8', 'zh-CN'],
    ['zh_TW.UTF-8', 'en'],
    ['de_DE', 'en'],
    ['C', 'en'],
  ])('LANG=%s gives %s', (LANG, language) => expect(languageOf({ LANG })).toBe(language));

  test('is that of the system on Windows, unless a variable is set', () => {
    expect(languageOf({}, 'win32', () => 'zh-Hans-CN')).toBe('zh-CN');
    expect(languageOf({}, 'win32', () => 'zh-TW')).toBe('en');
    expect(languageOf({ LANG: 'en_US.UTF-8' }, 'win32', () => 'zh-CN')).toBe('en');
    expect(languageOf({}, 'linux', () => 'zh-CN')).toBe('en');
  });

  test('LC_ALL comes first, and an empty variable counts as unset', () => {
    expect(languageOf({ LC_ALL: '', LC_MESSAGES: 'zh_CN', LANG: 'en_US' })).toBe('zh-CN');
    expect(languageOf({ LC_ALL: 'C', LANG: 'zh_CN' })).toBe('en');
  });
});

test.each(['zh', 'zh_CN', 'zh-cn', 'zh-Hans'])('--lang %s is Chinese', (tag) => {
  expect(languageIn(['labs', '--lang', tag])).toBe('zh-CN');
  expect(languageIn([`--lang=${tag}`, 'labs'])).toBe('zh-CN');
});

test('the command that replays a failure keeps the chosen language', () => {
  const { io } = quietIo();
  expect(replayCommand({ ...io, languageOption: ' --lang zh-CN' }, 'a b.json')).toMatch(
    / replay 'a b\.json' --lang zh-CN$/,
  );
});

test('--lang rejects an unsupported language, and lists the supported ones', async () => {
  const { status, err } = await lockstep(['labs', '--lang', 'zh-TW'], { cwd: makeFolder() });
  expect([status, err]).toEqual([2, expect.stringMatching(/'zh-TW' is invalid.*en, zh-CN/)]);
});

test('a new folder has starter and types with Chinese comments, and keeps its name', async () => {
  const cwd = makeFolder();
  const { out } = await lockstep(['new', 'raft', 'crash', '--lang', 'zh'], { cwd });
  expect(out).toMatch(/\bcrash\b/);
  expect(out).toMatch(/ --watch --advance --lang zh-CN$/m);
  expect(readFileSync(join(cwd, 'crash/raft.ts'), 'utf8')).toMatch(/\/\/ .*\p{Script=Han}/u);
  expect(readFileSync(join(cwd, 'crash/.lockstep-api/raft.ts'), 'utf8')).toContain('向复制日志提出一条命令');
  expect(existsSync(join(cwd, 'crash/zh-CN'))).toBe(false);
});

test("a class is graded in Chinese with the same results, and a student called “crash” isn't translated", async () => {
  const cwd = makeFolder({
    'class/crash/raft.ts': '(',
    'class/tests/raft.ts': '(',
    'grading.yaml': 'version: lockstep-grading/1\n',
  });
  const args = ['grade', 'class', '--config', 'grading.yaml', '--lab', 'raft', '--seeds', '1', '--out'];
  await lockstep([...args, 'en'], { cwd });
  const { out } = await lockstep([...args, 'zh', '--lang', 'zh'], { cwd });
  expect(out).toMatch(/^提交 +分数 +测试 +原因\ncrash /);
  const read = (file: string): string => readFileSync(join(cwd, file), 'utf8');
  expect(read('zh/results.json')).toBe(read('en/results.json'));
  expect(read('zh/report.html')).toMatch(/<html lang="zh-CN">.*<h2>怎样读这份报告<\/h2>.*>crash</s);
});

test.each([
  [['tets'], '未知命令“tets”\n（是不是要用 test？）'],
  [['test', 'raft', '--seeds', 'x'], '选项“--seeds <n>”的值“x”无效。必须是正整数。'],
])('the error for "%s" is in Chinese', async (args, complaint) => {
  const { err } = await lockstep([...args, '--lang', 'zh'], { cwd: makeFolder() });
  expect(err).toContain(complaint);
});

describe('in Chinese', () => {
  test('titles, properties and sentences with values are translated', () => {
    expect(inChinese('Part A: Leader election')).toBe('A 部分：领导者选举');
    expect(inChinese('election safety')).toBe('选举安全性（election safety）');
    expect(inChinese('1 of 2 tests passed, 0.5 of 1.5 points, with 5 seeds (1 to 5).')).toBe(
      '2 个测试中通过了 1 个，得 0.5 分，满分 1.5 分，5 个种子（1 到 5）。',
    );
  });

  test('violations are translated, including their values and nested phrases', () => {
    const { message, phrase } = RAFT.broken('state machine safety/different', {
      term: 2,
      first: 1,
      cause: '',
      node: 'n1',
      command: '"a"',
      index: 3,
      other: 'n4',
      before: '"b"',
      since: 2107.7,
      restarted: RAFT.say('restarted', {}),
    });
    // This is how a file stores it.
    const read = worded(message, JSON.parse(JSON.stringify(phrase)) as Phrase);
    expect(translate(read, 'zh-CN')).toMatch(/^n1 在索引 3 应用了 "a".*n4.*2107\.7 ms.*重启/);
  });

  test.each([
    [
      'late.csv, line 3: "80%" is not a number of points. Write the number itself, not a percentage or a fraction.',
      'late.csv，第 3 行：“80%”不是有效的分数。请直接写数值，不要写百分比或分数式。',
    ],
    ['late.csv, line 2: "x" isn\'t a number of extra days.', 'late.csv，第 2 行：“x”不是有效的延期天数。'],
    ['fix.csv, line 2: an override needs a reason.', 'fix.csv，第 2 行：人工改分必须写明原因。'],
    [
      'The existing results are for other tests. They will be moved to earlier/1.',
      '现有结果对应另一组测试，将移到 earlier/1。',
    ],
    ['3 days late: 70 % of 100 points remain.', '迟交 3 天：原得 100 分，按 70 % 计。'],
  ])("the grader's message is translated as a whole: %s", (english, chinese) => {
    expect(inChinese(english)).toBe(chinese);
  });

  test('a count of a noun with three words is translated', () => {
    expect(translate('3 free late days', 'zh-CN')).toBe('3 天免罚迟交额度');
  });

  test('there is no space between Chinese characters', () => {
    const version = { id: 'kv/version', values: { version: 3 } };
    const read = worded('', { id: 'trace/gives', values: { operation: 'get "k"', answer: version } });
    expect(translate(read, 'zh-CN')).toBe('get "k" 返回版本 3');
  });

  test('a sentence from another version stays English', () => {
    const unknown = worded('n1 hums', { id: 'raft/constructor', values: {} });
    expect(translate(unknown, 'zh-CN')).toBe('n1 hums');
  });

  test('a sentence stays English if its translation needs a value that no longer exists', () => {
    const changed = worded('version unknown', { id: 'kv/version', values: {} });
    expect(translate(changed, 'zh-CN')).toBe('version unknown');
  });

  test.each(['constructor', 'toString', '__proto__'])(
    "the word %s isn't mistaken for one of our sentences",
    (word) => expect(inChinese(word)).toBe(word),
  );

  test('a text without a translation stays unchanged, however long it is', () => {
    const hostile = 'Waited for , in vain. '.repeat(20_000);
    expect(inChinese(`x${hostile}x`)).toBe(`x${hostile}x`);
  });

  test('every judge can be translated, because none builds its own sentences', () => {
    const judges = sourcesIn('labs').concat(sourcesIn('test-harness/simulator/src/judges'));
    const own = judges
      .filter((text) => /\bJudge</.test(text))
      .map((text) => text.replaceAll(/\/\*\*.*?\*\//gs, ''));
    expect(own.filter((text) => /\bmessage(:|,| =| \})/.test(text))).toEqual([]);
  });

  test("the help is translated, but the option names aren't", async () => {
    const { out } = await lockstep(['test', '--help', '--lang', 'zh-CN'], { cwd: makeFolder() });
    expect(out).toContain('用法： lockstep test');
    expect(out).toMatch(/--[a-z]+ <\w+> +\p{Script=Han}/u);
    expect(out).toMatch(/130 +已中断/);
  });

  test("no command's help keeps Commander's English notes", () => {
    const program = makeProgram({ ...quietIo().io, ...speech('zh-CN') }, () => undefined);
    const all = [program, ...program.commands.flatMap((command) => [command, ...command.commands])];
    const help = all.map((command) => command.helpInformation()).join('\n');
    expect(help).not.toMatch(/default:|choices:|\[options\]/);
    expect(help).toContain('（默认：1000）');
  });

  test('a run is shown in the chosen language, and has the same hash', async () => {
    const cwd = makeFolder();
    const args = ['test', 'raft', '--test', 'raft/A/initial-election', '--seed', '1', '--json'];
    const english = await lockstep([...args, 'en.json'], { cwd });
    const chinese = await lockstep([...args, 'zh.json', '--lang', 'zh-CN'], { cwd });
    expect(english.out).toContain('Part A: Leader election');
    expect(chinese.out).toContain('A 部分：领导者选举');
    expect(readFileSync(join(cwd, 'zh.json'), 'utf8')).toBe(readFileSync(join(cwd, 'en.json'), 'utf8'));
  });
});

test('a stored sentence that no table has any more is shown in its English', () => {
  const stored = worded('<v> was never written to a disk.', {
    id: 'evidence/never written',
    values: { value: '<v>' },
  });
  expect(translate(stored, 'zh-CN')).toBe('<v> was never written to a disk.');
});

test('the name of a fault is translated', () => {
  expect(inChinese('backup falls behind')).toBe('备节点落后');
});

test('the refusal of a file in a code page is wholly in Chinese', () => {
  const message = new UnreadableText('invalid', 3, 'utf-8').describe('a.csv', '--encoding');
  expect(translate(message, 'zh-CN')).toMatch(/^a\.csv 第 3 行不是有效的 UTF-8。.*"--encoding" 指明/);
});
