export type { Recording as Film } from '../../recording/recording.ts';
