import { describeTransport } from './conformance.ts';
import { NETWORKS } from './worlds.ts';

for (const [kind, openNetwork] of Object.entries(NETWORKS)) describeTransport(kind, openNetwork);
