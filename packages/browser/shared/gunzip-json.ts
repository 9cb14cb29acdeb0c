import { gunzipSync, strFromU8, strToU8 } from 'fflate';

/** Reads JSON that the build has gzipped and encoded. */
export function gunzipJson(base64: string): unknown {
  return JSON.parse(strFromU8(gunzipSync(strToU8(atob(base64), true))));
}
