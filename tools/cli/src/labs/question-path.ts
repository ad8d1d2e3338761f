/* The path through the labs' questions. Each question has its own folder, with our solution to the earlier steps. */
import { msg } from '@lockstep/sentences';
import { QUESTIONS } from '@lockstep/handouts/course';
import { questionIn } from '@lockstep/handouts/question';
import type { Step } from '@lockstep/handouts/steps';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { basename, dirname, join, resolve } from 'node:path';
import { localize, type Io } from '../terminal/io.ts';
import { nextCommand, shellWord, shortPath } from '../terminal/shell.ts';
import { findDocument } from './documents.ts';
import { readSteps } from './handout-order.ts';

/** Returns the name of the folder in which the path starts a question. */
export function questionFolder(lab: string, step: string): string {
  return `${lab}-step-${step}`;
}

/** True if the step asks a question, and the folder has the name that the path gives it. */
export function isOnPath(lab: LabInfo, { id, text }: Step, folder: string): boolean {
  return questionIn(text) !== undefined && basename(resolve(folder)) === questionFolder(lab.id, id);
}

/** Prints the command that starts the lab's next question, in a folder beside this one. */
export function showNextQuestion(io: Io, lab: LabInfo, done: Step, folder: string): void {
  const questions = readSteps(lab, io.page?.tag).filter(({ text }) => questionIn(text) !== undefined);
  const next = questions[questions.findIndex(({ id }) => id === done.id) + 1];
  if (next === undefined) {
    const list = findDocument(QUESTIONS, io.page?.tag);
    if (list === undefined) return;
    io.out(
      `\n${localize(io, "That was this lab's last question. This page lists the other labs' questions:")}`,
    );
    io.out(`  ${shortPath(list)}`);
    return;
  }
  const beside = shortPath(join(dirname(resolve(folder)), questionFolder(lab.id, next.id)));
  io.out(`\n${localize(io, msg`The next question is in step ${next.id}, "${next.title}":`)}`);
  io.out(`  ${nextCommand(io, `new ${lab.id} ${shellWord(beside)} --step ${next.id}`)}`);
}
