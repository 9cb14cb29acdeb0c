/** The applications of step 10. Each is created once per store, however often a program asks for it. */
import * as step from '../../../steps/10-applications/applications.ts';
import { oncePerStore } from './application-store.ts';

export * from '../../../steps/10-applications/applications.ts';
export const createCounter: typeof step.createCounter = oncePerStore(step.createCounter);
export const createCart: typeof step.createCart = oncePerStore(step.createCart);
export const createProfile: typeof step.createProfile = oncePerStore(step.createProfile);
