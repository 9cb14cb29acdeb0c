import type { Recording, ViewName } from '../recording.ts';
import { BELIEFS_VIEW } from './beliefs.ts';
import { CALLS_VIEW } from './calls.ts';
import { RUMOR_VIEW } from './rumor.ts';
import { REPLICAS_VIEW, VALUES_VIEW } from './values.ts';
import type { View } from './view.ts';
import { CART_VIEW, COUNTER_VIEW, PROFILE_VIEW } from './clients.ts';
import { MEMBERS_VIEW } from './members.ts';

export const VIEWS: Readonly<Record<ViewName, View>> = {
  calls: CALLS_VIEW,
  rumor: RUMOR_VIEW,
  values: VALUES_VIEW,
  beliefs: BELIEFS_VIEW,
  members: MEMBERS_VIEW,
  replicas: REPLICAS_VIEW,
  counter: COUNTER_VIEW,
  cart: CART_VIEW,
  profile: PROFILE_VIEW,
};

/** How a run ended, in one line. A view watches one key, so this also reports the others that have diverged. */
export function summaryOf(recording: Recording): string {
  const sentences = VIEWS[recording.view].summary(recording, recording.frames.at(-1)!);
  const others = (recording.divergedKeys ?? []).filter((key) => key !== recording.key);
  if (others.length > 0) {
    const more = others.length > 1 ? ` and ${others.length - 1} more` : '';
    sentences.splice(1, 0, `Other keys have not converged: "${others[0]}"${more}`);
  }
  return `${sentences.join('. ')}.`;
}
