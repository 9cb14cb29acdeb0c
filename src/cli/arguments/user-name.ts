import { userInfo } from 'node:os';

/** Who is logged in. Empty on a machine that does not say, such as a container. */
export function userName(): string {
  try {
    return userInfo().username;
  } catch {
    return '';
  }
}
