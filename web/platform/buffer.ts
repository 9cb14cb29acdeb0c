/** Injected as the global `Buffer`. The trailing slash selects the npm package instead of Node's module. */
export { Buffer } from 'buffer/';
