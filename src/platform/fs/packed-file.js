// @ts-check
/** In a newly unpacked package: the text of each code file in `steps/`, as the package had it. */
export const PACKED_FILE = '.workshop/packed-steps.json';
