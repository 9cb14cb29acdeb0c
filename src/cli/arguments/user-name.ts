import { userInfo } from 'node:os';

/** The login name, or an empty string if there is none, as in some containers. */
export function userName(): string {
  try {
    return userInfo().username;
  } catch {
    return '';
  }
}
