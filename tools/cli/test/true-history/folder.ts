/* The teacher's folder: the downloads, and the lists and settings that they type. */
import { zipSync } from 'fflate';
import { globSync, mkdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { cloneOf, codeOf, DOWNLOADS, localTime, table, type Downloads, type Files } from './downloads.ts';
import { isEnrolled, isReopened, SECTION_DAYS, uploadAt } from './history.ts';
import type { Assignment, Session, Student, Term, Upload, Work } from './history.ts';
import { emailOf, loginOf, type Site } from './site.ts';
import { isGrantedOnPlatform, PENALTY } from './truth.ts';

/** The files of one term. */
export class Folder {
  /** The students whose missing work the teacher has confirmed, as the grader names them. */
  readonly confirmed = new Map<Work, string>();
  /** The assignments whose uploads the teacher has confirmed to be theirs. */
  readonly vouchedFor = new Set<Assignment>();
  readonly #path: string;
  readonly #site: Site;
  readonly #term: Term;
  readonly #downloads: Downloads;
  readonly #written = new Map<string, Files[string]>();
  /** When each path of submissions was last downloaded. */
  readonly #workAt = new Map<string, number>();
  /** The assignments whose lists were downloaded while the teacher's profile had the wrong zone. */
  readonly inWrongZone = new Set<Assignment>();
  readonly #listAt = new Map<Assignment, number>();

  constructor(path: string, site: Site) {
    this.#path = path;
    this.#site = site;
    this.#term = site.term;
    this.#downloads = DOWNLOADS[site.term.platform];
  }

  in(...path: string[]): string {
    return join(this.#path, ...path);
  }

  read(path: string): string {
    return readFileSync(this.in(path), 'utf8');
  }

  /** The path of an assignment's submissions. */
  workOf({ name }: Assignment): string {
    return this.#term.platform === 'Git' ? 'clones' : `${name}.zip`;
  }

  /** When the submissions were downloaded. */
  workAt(assignment: Assignment): number {
    return this.#workAt.get(this.workOf(assignment)) ?? 0;
  }

  /** When the lists under the assignment's `roster` were downloaded. */
  listAt(assignment: Assignment): number {
    return this.#listAt.get(assignment) ?? 0;
  }

  /** The last time at which any of the files shows the students' uploads. */
  seenAt(assignment: Assignment): number {
    const listAt = this.#downloads.list === undefined ? 0 : this.listAt(assignment);
    return Math.max(this.workAt(assignment), listAt);
  }

  /** Downloads the submissions, or pulls. */
  downloadWork(assignment: Assignment, { at, lacks }: Session): void {
    const path = this.workOf(assignment);
    this.#workAt.set(path, at);
    if (this.#downloads.work === undefined) {
      for (const student of this.#term.students)
        for (const [name, content] of Object.entries(cloneOf(this.#term, student, at)))
          this.#write(join(path, loginOf(student), name), content);
      return;
    }
    const firstAt = assignment.sessions[0]?.at ?? 0;
    const class_ = this.#site.casesAt(assignment, at).flatMap((one) => {
      const upload = uploadAt(one.work, at);
      // If no file has ever shown the work, no grader can miss it.
      const isLacking = one.work.student === lacks && uploadAt(one.work, firstAt) !== undefined;
      return upload === undefined || isLacking || isReopened(one.work, at) ? [] : [{ ...one, upload }];
    });
    const files = Object.entries(this.#downloads.work(this.#site, class_));
    const zip = zipSync(Object.fromEntries(files.map(([name, text]) => [name, Buffer.from(text)])), {
      level: 0,
    });
    this.#save(path, zip, at);
  }

  /** Copies an upload's code over another's, in the unpacked downloads. Returns a step that undoes it. */
  putBack(assignment: Assignment, earlier: Upload, newer: Upload): () => void {
    const unpacked = globSync(`${this.workOf(assignment)}.unpacked/**/*toy.ts`, { cwd: this.#path });
    const files = unpacked.filter((file) => this.read(file) === codeOf(newer));
    const fillWith = (upload: Upload): void => {
      for (const file of files) writeFileSync(this.in(file), codeOf(upload));
    };
    fillWith(earlier);
    return () => fillWith(newer);
  }

  /** Downloads the class list and the assignment's list. Without such a list, Canvas's times are typed. */
  downloadLists(assignment: Assignment, at: number): void {
    const { classList, list } = this.#downloads;
    this.#listAt.set(assignment, at);
    if (this.#site.profileZone === this.#term.zone) this.inWrongZone.delete(assignment);
    else this.inWrongZone.add(assignment);
    this.#save('class.csv', classList(this.#site, at), at);
    if (list !== undefined)
      this.#save(`${assignment.name}.${list.type}`, list.text(this.#site, assignment, at), at);
  }

  /** Downloads the list that an export fills in, and returns its path. */
  downloadGradebook(assignment: Assignment, at: number): string {
    const { classList, list } = this.#downloads;
    const isMoodle = this.#term.platform === 'Moodle';
    if (this.#listAt.get(assignment) === at) return isMoodle ? `${assignment.name}.csv` : 'class.csv';
    const path = `downloads/${assignment.name}.csv`;
    this.#save(
      path,
      isMoodle && list ? list.text(this.#site, assignment, at) : classList(this.#site, at),
      at,
    );
    return path;
  }

  /** Brings the typed files up to date. The lines of a student who has left stay. */
  type(now: number): void {
    const { assignments, zone, isHourly, deductedBy } = this.#term;
    const penalty = isHourly ? { penaltyPerHour: PENALTY.perHour } : { penaltyPerDay: PENALTY.perDay };
    const begun = assignments.filter((one) => this.#listAt.has(one));
    const settings = {
      version: 'lockstep-grading/1',
      seeds: 1,
      roster: { file: ['class.csv', ...this.#typeTermLists()] },
      late: { zone, ...penalty, ...(deductedBy !== 'unsaid' && { deductedBy }) },
      assignments: Object.fromEntries(begun.map((one) => [one.name, this.#typeAssignment(one, now)])),
    };
    this.#write('grading.yaml', JSON.stringify(settings));
  }

  /** True if the teacher types the deadlines. Without its JSON, Canvas shows none of those that it has. */
  get #typesDeadlines(): boolean {
    const { deductedBy, platform } = this.#term;
    if (deductedBy === 'platform') return !this.#site.hasExtensions;
    return deductedBy === 'lockstep' || platform === 'Canvas';
  }

  #typeTermLists(): string[] {
    const lastAt = Math.max(...this.#listAt.values(), ...this.#workAt.values());
    const standing = this.#term.students.filter((one) => one.standingDays > 0 && one.joinsAt <= lastAt);
    const lineOf = (student: Student): string => `${emailOf(student)},${student.standingDays}`;
    const sections = this.#term.hasSections ? [`Thursday,${SECTION_DAYS}`] : [];
    const types = this.#typesDeadlines;
    return [
      ...this.#typeList('sections.csv', 'section,extra days', types ? sections : []),
      ...this.#typeList('standing.csv', 'id,standing days', types ? standing.map(lineOf) : []),
    ];
  }

  #typeAssignment(assignment: Assignment, now: number): object {
    const { name, number, due, works } = assignment;
    const { commit, zone } = this.#term;
    const { list } = this.#downloads;
    const extensions = works.flatMap((work) => this.#extensionLine(work, now));
    const overrides = works.flatMap(({ student, override }) =>
      override !== undefined && override.at <= now
        ? `${emailOf(student)},total,${override.points},complaint`
        : [],
    );
    const file = [
      ...(list === undefined ? [] : [`${name}.${list.type}`]),
      ...this.#typeList(`${name}-times.csv`, 'id,handed in', this.#timeLines(assignment)),
      ...this.#typeList(`${name}-extensions.csv`, 'id,extra days', extensions),
    ];
    const missing = works.flatMap((work) => this.confirmed.get(work) ?? []);
    return {
      lab: 'toy',
      parts: ['ABC'[number - 1]],
      due: localTime(due.epochMilliseconds, zone),
      overrides: this.#typeList(`${name}-overrides.csv`, 'student,test,points,reason', overrides)[0],
      ...(file.length > 0 && { roster: { file } }),
      ...(commit !== undefined && { commit: commit === 'tag' ? { tag: name } : commit }),
      accept: {
        ...(missing.length > 0 && { missing }),
        ...(this.vouchedFor.has(assignment) && { 'same-uploads': 'all' }),
      },
    };
  }

  #extensionLine(work: Work, now: number): string[] {
    const { student, extension } = work;
    if (extension === undefined || extension.at > now || !this.#typesDeadlines) return [];
    const isKnown = this.#site.hasExtensions && isGrantedOnPlatform(this.#term, work);
    return isKnown && this.#term.platform !== 'Canvas' ? [] : [`${emailOf(student)},${extension.days}`];
  }

  /** The teacher looks up the files that Canvas has marked as late, but only when they update the lists. */
  #timeLines(assignment: Assignment): string[] {
    const { platform, deductedBy, zone } = this.#term;
    if (platform !== 'Canvas' || deductedBy === 'platform') return [];
    const at = Math.min(this.workAt(assignment), this.listAt(assignment));
    const firstAt = assignment.sessions[0]?.at ?? 0;
    return assignment.works.flatMap((work) => {
      const upload = uploadAt(work, at);
      const wasSeen = isEnrolled(work.student, at) || isEnrolled(work.student, firstAt);
      const isMarked = this.#site.lateBy({ term: this.#term, assignment, work }, upload) > 0;
      return upload && wasSeen && isMarked ? `${emailOf(work.student)},${localTime(upload.at, zone)}` : [];
    });
  }

  /** Returns the list's name, unless the teacher has never needed it. */
  #typeList(name: string, header: string, lines: readonly string[]): string[] {
    if (lines.length === 0 && !this.#written.has(name)) return [];
    this.#write(name, table(header, lines));
    return [name];
  }

  /** The grader goes by a download's modification time. */
  #save(path: string, content: Files[string], at: number): void {
    this.#write(path, content);
    utimesSync(this.in(path), new Date(at), new Date(at));
  }

  #write(path: string, content: Files[string]): void {
    if (this.#written.get(path) === content) return;
    this.#written.set(path, content);
    mkdirSync(dirname(this.in(path)), { recursive: true });
    writeFileSync(this.in(path), content);
  }
}
