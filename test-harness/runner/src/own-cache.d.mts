/** The group of root's children. No account has it. */
export declare const CHILD_GROUP: number;
/** Closes a folder to all but its owner and the owner's children. */
export declare function keepForChildren(folder: string): void;
/** True if Node's permission flags would read a part of this path as a wildcard. */
export declare function hasWildcard(path: string): boolean;
