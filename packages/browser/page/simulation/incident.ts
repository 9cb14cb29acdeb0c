/** The runs of the open incident, which has no editor beside it. */
import { flagValue, withFlag, withoutFlags, type PlayCommand } from './play-command.ts';
import { dependenciesOf } from '../../../../src/course/content/course-steps.ts';
import type { Article, Lesson } from '../../shared/protocol.ts';
import { hasPassed } from '../testing.ts';

export class Incident {
  /** The first run that the page quotes. */
  readonly symptom: PlayCommand;
  /** The picture is the debrief of an incident with a diagnosis, and the puzzle itself in any other. */
  readonly hidesCauses: boolean;
  readonly #lesson: Lesson;
  /** The heading above each quoted run, by its arguments. */
  readonly #titles = new Map<string, string>();

  constructor({ markdown, incident }: Article, lesson: Lesson) {
    let title = '';
    for (const [, heading, args] of markdown.matchAll(/^#+ (.+)|^(?:\$ )?node rumor play ([^#\n]+)/gm)) {
      title = heading ?? title;
      if (args !== undefined) this.#titles.set(args.replace(' --plain', '').trim(), title);
    }
    const [args = String(lesson.number)] = this.#titles.keys();
    this.symptom = { args };
    this.hidesCauses = incident === undefined;
    this.#lesson = lesson;
  }

  /** Unfinished code would hide the incident behind its own failure, so the reference runs until the steps pass. */
  onWorkingCode(command: PlayCommand): PlayCommand {
    const isReady = [this.#lesson, ...dependenciesOf(this.#lesson)].every(hasPassed);
    return isReady || flagValue(command, 'code') !== undefined ? command : withFlag(command, 'code', 'solutions');
  }

  titleOf(command: PlayCommand): string {
    return this.#titles.get(withoutFlags(command, 'code', 'round', 'node').args) ?? 'Your experiment';
  }
}
