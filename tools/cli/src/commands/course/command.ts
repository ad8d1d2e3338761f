import type { Command } from 'commander';
import type { Io } from '../../terminal/io.ts';
import type { CourseOptions } from './course.ts';

/** Adds `lockstep course`. */
export function addCourse(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('course')
    .description(
      'Create a repository for your students, with handouts, starters and suites but no solutions.',
    )
    .argument('<folder>', 'the folder to create')
    .option('--config <file>', 'the grading.yaml file with your labs, parts, points and due dates')
    .option(
      '--labs <ids>',
      'the labs to include, e.g. raft,kv; otherwise those in --config, or all but reshard',
    )
    .option('--reference <ids>', 'include the compiled solutions to these labs, e.g. after their deadline')
    .option('--with-shared-code', 'allow a reference that contains part of our solution to another lab')
    .option(
      '--solutions <parts>',
      'release the worked solutions up to these parts, e.g. raft:B, or raft for the whole lab',
    )
    .option(
      '--update',
      "update Lockstep and the suites in an existing course, without changing anyone's work",
    )
    .option('--confirm-changes', "give labs without settings this version's tests and points")
    .action(async (folder: string, options: CourseOptions) => {
      const { makeCourse } = await import('./course.ts');
      settle(await makeCourse(io, folder, options));
    });
}
