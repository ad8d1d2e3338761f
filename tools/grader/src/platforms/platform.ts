/*
 * What differs between platforms. Other code asks for these facts, and never for a platform's name. Each is optional,
 * and a plain folder or list has none. A platform's export is an `Exporter`. That is apart, because it needs all the
 * code that uses this interface.
 */
import type { Text } from '@lockstep/sentences';
import type { ListedLateness } from '../formats/claims.ts';
import type { Hold } from '../formats/holds.ts';
import type { RosterEntry } from '../formats/roster-entry.ts';
import type { Person } from '../formats/submission.ts';
import type { TimeClaim, Timing } from '../time/timing.ts';

/** A place where students hand in. */
export interface Platform {
  /** As messages spell it. */
  readonly name: string;
  readonly download?: PlatformDownload;
  readonly list?: PlatformList;
  /** Lists further claims about the time. It's asked about every submission, because a clone names no platform. */
  readonly timeClaims?: (timing: Timing) => PlatformClaim[];
}

/** How a platform names and describes the files of a class. */
export interface PlatformDownload {
  /** Its schemes for names. One download uses one scheme. */
  readonly names?: readonly NameScheme[];
  /** Its schemes after an unzip program has changed the names. They are tried after those of all platforms. */
  readonly changedNames?: readonly NameScheme[];
  /** Takes all `id` groups of a download, and returns a function that removes what isn't the student's id. */
  readonly idReader?: (all: readonly string[]) => (id: string) => string;
  /** Returns the id in a name that the platform's list has too, and no other assignment. */
  readonly submissionIdIn?: (name: ExportName) => string | undefined;
  /** Lists the assignment's titles that a name may start with, the shortest first. */
  readonly titlesIn?: (exportName: string) => string[];
  /** Returns the group's name, if the platform adds something to it. */
  readonly groupIn?: (person: string) => string;
  /** Returns a name that gives the upload to another student. */
  readonly renamed?: (exportName: string, from: Required<Omit<Person, 'email'>>, to: string) => string;
  /** Set if a file lists each submission's students. The names then say nothing about students or groups. */
  readonly metadata?: Metadata;
  /** Set if the download leaves out the extensions that the platform grants. It holds late work. */
  readonly unknownExtensions?: Hold;
  /** A folder with such a name holds one student's work. */
  readonly hasStudentFolders?: true;
  /** A new upload has the name of the one before it, so only its files tell them apart. */
  readonly reusesNames?: true;
  /** A class's folder may have such a name by chance. */
  readonly hasAmbiguousNames?: true;
  /** Work without a mark was therefore on time. */
  readonly marksLateWithoutTimes?: true;
  /** The id is that of the student who uploaded, even if the name is a group's. */
  readonly namesUploader?: true;
  /** A group has its own number for the whole term, which may equal a student's. */
  readonly numbersGroups?: true;
  /** No list has the ids in the names, so only the person's name can find a student. */
  readonly hasUnlistedIds?: true;
}

/** The first matching pattern wins. Its groups are named like the fields of {@link ExportName}; see `read`. */
export type NameScheme = readonly RegExp[];

/** The parts of an exported file or folder name. */
export interface ExportName {
  /** The platform's name. */
  readonly platform: string;
  /** The platform's id for the student or group. A group without an id uses its name. */
  readonly id: string;
  /** The student's or group's name, as the platform spells it. */
  readonly person?: string;
  /** The platform's id for the file. */
  readonly upload?: string;
  /** The platform marked it as late. */
  readonly isLate?: true;
  /** The student's file name. Absent if the item is the student's whole folder. */
  readonly file?: string;
  /** Set if the student typed in text or a link instead of uploading a file. */
  readonly typed?: 'text' | 'link';
  /** The time of the attempt that the item belongs to, in the course's zone. Each attempt is exported separately. */
  readonly attempt?: string;
  /** True for the text file that Blackboard adds to each attempt. */
  readonly isReceipt?: true;
}

/** A file in a download that describes the submissions. */
export interface Metadata {
  /** Its name. */
  readonly file: string;
  /** Reads it, keyed by the submissions' folders. The map is empty if the class's folder has no such file. */
  readonly read: (folder: string) => ReadonlyMap<string, MetadataEntry>;
  /** Reads what the platform's autograder puts next to a single submission, if that is there. */
  readonly readBeside: (submission: string) => MetadataEntry | undefined;
}

/** What a platform's metadata says about one submission. */
export interface MetadataEntry {
  readonly students: readonly Person[];
  readonly handedInAt?: string;
  /** The end of an extension, in ISO 8601. For a group it is the latest of any member. */
  readonly extendedTo?: string;
  /** The assignment's due date, in ISO 8601. */
  readonly classDue?: string;
}

/** What a platform's list claims. */
export interface PlatformList {
  /** Set if the platform has a list that isn't a table. */
  readonly file?: ListReader;
  /** Reads a table's line. No table says who wrote it, so each platform sees every line and takes what it knows. */
  readonly claimsIn?: (line: ListLine) => LineClaims;
  /** Turns the list's lateness into the times that it allows. */
  readonly latenessClaim?: (lateness: ListedLateness, timing: Timing) => PlatformClaim;
  /** Returns the number in a student's key, if the platform numbers the students anew for each assignment. */
  readonly participantIn?: (key: string) => string | undefined;
  /** The lateness may show an unknown extension, so it counts even if the teacher has corrected the time. */
  readonly keepsLatenessAfterCorrection?: true;
  /** A teacher can change the lateness without changing a time. */
  readonly hasEditableLateness?: true;
  /** The list has an id for each file, instead of one for the submission. */
  readonly listsEachFile?: true;
}

/** Reads a list that isn't a table. */
export interface ListReader {
  readonly accepts: (file: string) => boolean;
  /** Throws `GradingError`. */
  readonly read: (file: string) => RosterEntry[];
}

/** The cells of a line that only a platform can interpret. A missing cell is empty. */
export interface ListLine {
  /** The file and the line. */
  readonly place: Text;
  readonly participant: string;
  readonly status: string;
  /** What follows the status in its cell. */
  readonly remarks: readonly string[];
  readonly lateness: string;
  readonly submissionId: string;
  readonly submissionTag: string;
  readonly handedIn: string | undefined;
  readonly extendedTo: string | undefined;
}

/** What a platform finds in a line. */
export type LineClaims = Pick<
  RosterEntry,
  'listedId' | 'lateness' | 'submissionTag' | 'pushedAt' | 'hasTypedScore'
>;

/** A platform's claim about the time. */
export interface PlatformClaim extends TimeClaim {
  /** Words the hold, in case the claim allows another penalty. */
  readonly describe: () => Hold;
}
