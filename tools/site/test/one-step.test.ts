import { expect, test } from 'vitest';
import type { HandoutPage, LabContent } from '../src/formats.ts';
import { questionContent, routeOf, workspaceOf } from '../src/page/lab/one-step.ts';

const page = (id: string, html = ''): HandoutPage => ({ id, title: id, html, actions: [], anchors: [id] });
const step = (id: string, html = ''): HandoutPage => ({
  ...page(`step-${id}`, html),
  step: { id, part: 'A', points: 2, tests: [`raft/A/${id}`], preface: '', hasHints: false, isRequired: true },
});
const TESTS = ['1', '2'].map((id) => ({
  id: `raft/A/${id}`,
  title: id,
  about: '',
  points: 2,
  avoidable: [],
}));
const LAB: LabContent = {
  pages: [
    page('overview'),
    step('1'),
    step('2', '<a href="#/lab/raft/rules"><a href="#/lab/raft/step-1">'),
    page('rules'),
  ],
  parts: [{ id: 'A', title: 'Elections', tests: TESTS }],
  starter: { 'raft.ts': 'starter' },
  linked: {},
};
const questionAt = (id: string): LabContent => questionContent('raft', LAB, id, { 'raft.ts': 'ours' });

test('a lab, its stop and each of its questions have a workspace and a route of their own', () => {
  const all = [
    LAB,
    { ...LAB, stop: { lab: 'raft', step: '2', title: '' } },
    questionAt('1'),
    questionAt('2'),
  ];
  expect(all.map((content) => [workspaceOf('raft', content), routeOf('raft', content)])).toEqual([
    ['raft', '#/lab/raft'],
    ['short-raft', '#/short-course/raft'],
    ['question-raft-1', '#/questions/raft/1'],
    ['question-raft-2', '#/questions/raft/2'],
  ]);
});

test('a question starts from our code, earns no points, and must keep the earlier steps passing', () => {
  expect(questionAt('2')).toMatchObject({
    starter: { 'raft.ts': 'ours' },
    parts: [{ tests: [{ id: 'raft/A/2', points: 0 }] }],
    given: [{ id: '1' }],
    pages: [{ step: { id: '2', points: 0 } }, { id: 'overview' }, { id: 'rules' }],
  });
});

test("a question's links to the handout stay in the question, unless they lead to another step", () => {
  expect(questionAt('2').pages[0]?.html).toBe(
    '<a href="#/questions/raft/2/rules"><a href="#/lab/raft/step-1">',
  );
});
