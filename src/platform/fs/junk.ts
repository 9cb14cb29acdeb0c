const NAMES = /\._.*|\.DS_Store|(eh)?thumbs\.db|desktop\.ini|\.localized|\.directory|~\$.*|\.~lock\..*|Icon\r/;
/** Windows marks each file of a download. In WSL, that mark becomes a file of its own. */
const DOWNLOAD_MARK = /.+Zone\.Identifier/;

/** What systems put beside people's files, and nobody wrote. */
export const NOBODYS = new RegExp(`^(${NAMES.source}|${DOWNLOAD_MARK.source})$`, 'i');
