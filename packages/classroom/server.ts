/** Serves pages until the user quits, and frames a relay's messages. */
export { BLOCKED_PORTS } from './commands/browser-ports.ts';
export { encodeFrame, frameReader } from './network/frames.ts';
export { startWebServer } from './room/web-server.ts';
export { keysLine, untilQuit } from './terminal/until-quit.ts';
