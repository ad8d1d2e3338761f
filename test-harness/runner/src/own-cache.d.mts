/** The group of root's children. No account has it. */
export declare const CHILD_GROUP: number;
/** Closes a folder to all but its owner and the owner's children. */
export declare function keepForChildren(folder: string): void;
