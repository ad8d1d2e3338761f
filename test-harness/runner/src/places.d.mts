/** Finds the root of the `lockstep` package that contains a folder. */
export declare function findRoot(from: string): string;
/** Reports whether `root` is a checkout, whose sources may change. */
export declare function isCheckout(root: string): boolean;
/** Returns the folder in which built programs are cached. */
export declare function cacheFolder(root: string): string;
