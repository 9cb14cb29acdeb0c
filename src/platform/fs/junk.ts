const NAMES = /\._.*|\.DS_Store|(eh)?thumbs\.db|desktop\.ini|\.localized|\.directory|~\$.*|\.~lock\..*|Icon\r/;
/** Windows marks each file of a download. In WSL, that mark becomes a file of its own. */
const DOWNLOAD_MARK = /.+Zone\.Identifier/;
/** A command that was killed while it replaced a file leaves its draft behind. */
const DRAFT = /.+\.\d+\.tmp/;

/** Matches the metadata and lock files that operating systems and office programs create. */
export const JUNK_FILES = new RegExp(`^(${NAMES.source}|${DOWNLOAD_MARK.source}|${DRAFT.source})$`, 'i');
