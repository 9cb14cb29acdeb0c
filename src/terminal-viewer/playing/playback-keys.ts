import type { Binding } from '../../terminal/bindings.ts';
import { changeSpeed, isAtEnd, step, toggle, type Player } from '../../playback/player.ts';

export type PlaybackKey = Binding<Player, Player, Player>;

export const PAUSE: PlaybackKey = {
  keys: ['space'],
  help: 'pause, resume or replay',
  label(player) {
    if (player.isPlaying) return 'pause';
    return isAtEnd(player) ? 'replay' : 'play';
  },
  run: toggle,
};

export const STEP: PlaybackKey = {
  keys: ['left', 'right'],
  help: 'step by moment or round',
  label: (player) => (player.isPlaying || isAtEnd(player) ? undefined : 'step'),
  run: (player, key) => step(player, key === 'right' ? 1 : -1),
};

export const SPEED: PlaybackKey = {
  keys: ['+', '-'],
  aliases: ['=', '_'],
  help: 'play faster or slower',
  label: ({ speed }) => (speed === 1 ? undefined : `speed ${speed}x`),
  run: (player, key) => changeSpeed(player, key === '+' || key === '=' ? 1 : -1),
};
