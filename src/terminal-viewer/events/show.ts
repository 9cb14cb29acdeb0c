/** Shows events on their own, for a failing test or a counterexample. The viewer embeds the same page. */
import type { NodeHistory } from '../../recording/events/history.ts';
import { sentenceOf } from '../../platform/text/brief.ts';
import { knowsUnicode, printsUtf8, wantsPlain } from '../../terminal/colour.ts';
import type { Io } from '../../terminal/io.ts';
import { listenToKeys } from '../../terminal/keys.ts';
import { openScreenOn } from '../../terminal/screen.ts';
import { drawEvents, plainEvents } from './draw.ts';
import {
  currentEvent,
  keepPlace,
  refuse,
  withHistory,
  type Destination,
  type Navigation,
} from '../../playback/events/navigation.ts';
import { pressInEvents, type EventPage } from './page.ts';
import { withOutdatedMark, type FollowSaves } from '../playing/follow-saves.ts';
import { printable } from '../../platform/text/printable.ts';

export interface RecordedEvents {
  readonly navigation: Navigation;
  /** For a simulation: its size, and how to record another of its nodes. */
  readonly run?: { readonly nodes: number; readonly record: (destination: Destination) => Promise<NodeHistory> };
}

export interface EventUpdate extends RecordedEvents {
  /** Whether the same test fails as before, so that the learner's place still means something. */
  readonly isSameFailure: boolean;
}

export interface ShowEventsOptions extends Pick<RecordedEvents, 'run'> {
  readonly plain?: boolean;
  readonly follow?: FollowSaves<EventUpdate>;
}

/** Resolves when the learner leaves. `interrupted` means by Ctrl-C. */
export async function showEvents(
  navigation: Navigation,
  io: Io,
  { plain, run, follow }: ShowEventsOptions = {},
): Promise<{ readonly interrupted: boolean }> {
  if (!plain && io.stdout.isTTY && io.stdin.isTTY && !wantsPlain(io.env)) {
    return { interrupted: await interact({ navigation, run }, io, follow) };
  }
  const { pending } = navigation;
  const opened = pending && run ? withHistory(navigation, await run.record(pending)) : navigation;
  const round = run && currentEvent(opened)?.round;
  const lines = opened.histories.flatMap((history) => plainEvents(history, round, printsUtf8(io.env, io.platform)));
  if (opened.expected !== undefined) lines.push(`expected ${printable(opened.expected)}`);
  if (opened.notice !== undefined) lines.unshift(opened.notice);
  io.stdout.write(`${lines.join('\n')}\n`);
  return { interrupted: false };
}

function interact(first: RecordedEvents, io: Io, follow: ShowEventsOptions['follow']): Promise<boolean> {
  const { stdin, env } = io;
  return new Promise((resolve) => {
    let { run } = first;
    let page: EventPage = { navigation: first.navigation, nodes: run?.nodes };
    let outdated: string | undefined;
    let isRecording = false;
    const unicode = knowsUnicode(env, io.platform);
    const draw = (): void => {
      const size = screen.size();
      screen.draw(withOutdatedMark(drawEvents(page, size, unicode), outdated, size.columns, unicode));
    };
    const screen = openScreenOn(io, draw, () => stopListening());
    let isOpen = true;

    function update(next: EventPage): void {
      page = next;
      draw();
      const { pending } = page.navigation;
      if (isOpen && pending !== undefined && !isRecording && outdated === undefined) void load(pending);
    }

    async function load(destination: Destination): Promise<void> {
      isRecording = true;
      const recorded = run!;
      const result = await recorded.record(destination).catch(sentenceOf);
      isRecording = false;
      if (recorded !== run || outdated !== undefined) return update(page);
      const { navigation } = page;
      if (typeof result === 'string') update({ ...page, navigation: refuse(navigation, result) });
      else update({ ...page, navigation: withHistory(navigation, result) });
    }

    function close(interrupted = false): void {
      isOpen = false;
      stopFollowing?.();
      screen.close();
      resolve(interrupted);
    }

    const stopListening = listenToKeys(
      stdin,
      (key) => {
        const next = key === 'ctrl-c' || key === 'ctrl-d' ? undefined : pressInEvents(page, key);
        if (next === undefined) close(key === 'ctrl-c');
        else update(next);
      },
      { screen, later: io.later },
    );
    const stopFollowing = follow?.({
      close,
      markOutdated(reason) {
        outdated = reason;
        draw();
      },
      refresh(fresh) {
        outdated = undefined;
        run = fresh.run;
        const placed = fresh.isSameFailure ? keepPlace(page.navigation, fresh.navigation) : fresh.navigation;
        const navigation = { ...placed, notice: fresh.navigation.notice };
        update({ ...page, navigation, nodes: run?.nodes, cursor: undefined });
      },
    });
    update(page);
  });
}
