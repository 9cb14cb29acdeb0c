/** Plays a page's run, and then shows its conclusion. Ten rows cannot hold both the picture and the explanation. */
import type { Conclusion, RunBlock } from '../../learner/pages/page.ts';
import { join, line } from '../../platform/text/line.ts';
import { isAtEnd, seek } from '../../playback/player.ts';
import type { Recording } from '../../recording/recording.ts';
import { filmWorthShowing } from '../../runner/recording/show-run.ts';
import { plainStory } from '../../terminal-viewer/plain.ts';
import { viewRun } from '../actions/view-run.ts';
import { textBlock, type Block } from '../screen/layout.ts';
import { pictureBlock } from '../screen/picture.ts';
import { pageKey, type Session, type Shortcut, type Viewport } from '../session/page.ts';
import type { WatchState } from '../session/state.ts';
import { comparisonLines } from './pictures.ts';
import { requestOf } from './page-host.ts';
import { isApplication } from '../../sim/clients/workloads.ts';

type Outcome = Conclusion | { readonly sentence: string; readonly place?: string | undefined };

export class PlayedRun {
  stage: 'playing' | 'result' | 'explanation' = 'playing';
  readonly #session: Session;
  readonly #block: RunBlock;
  /** `isFinal` says that no work is under way. */
  readonly #onChange: (isFinal: boolean) => void;
  /** Undefined until the run has been measured. */
  #outcome: Outcome | undefined;
  #isSkipped = false;

  constructor(session: Session, block: RunBlock, onChange: (isFinal: boolean) => void) {
    this.#session = session;
    this.#block = block;
    this.#onChange = onChange;
  }

  start(): void {
    const session = this.#session;
    const request = requestOf(this.#block.args, session);
    // A run that is held is recorded while the learner reads the question.
    if (this.#block.isHeld === true) return session.request({ run: () => session.host.record(request) });
    const show = session.whileCurrent((recording: Recording | undefined) =>
      session.dispatch({ type: 'recorded', run: 'experiment', recording }),
    );
    show(undefined);
    session.request<Outcome>({
      run: async (signal) => {
        const run = await session.host.record(request, show);
        show(filmWorthShowing(run));
        signal.throwIfAborted();
        return run.fault ?? this.#block.conclude(run.film!, signal).catch(({ message }) => ({ sentence: message }));
      },
      onDone: (outcome) => {
        this.#outcome = outcome;
        const hasEnded = ({ findings }: WatchState): boolean => {
          const player = findings.players?.experiment;
          return this.#isSkipped || player === undefined || isAtEnd(player);
        };
        if (session.host.plain || 'sentence' in outcome) this.#conclude('explanation');
        else session.when(hasEnded, () => this.#skip());
      },
    });
  }

  /** Rests on the round that the conclusion is about. That follows once the run has been measured. */
  #skip(): void {
    this.#isSkipped = true;
    if (this.#outcome !== undefined && this.stage === 'playing') this.#conclude('result');
    const player = this.#session.state.findings.players?.experiment;
    if (player === undefined) return;
    this.#session.dispatch({ type: 'played', run: 'experiment', player: seek(player, this.#block.round ?? Infinity) });
  }

  #conclude(stage: PlayedRun['stage']): void {
    const isFirst = this.stage === 'playing';
    this.stage = stage;
    if (isFirst && 'result' in this.#outcome!) this.#block.onConcluded?.();
    this.#onChange(true);
  }

  keys(): Shortcut[] {
    const outcome = this.#outcome;
    if (this.stage === 'playing' || outcome === undefined) {
      // Plain mode has nothing to skip, but an Enter after the answer must not leave before the result.
      return [pageKey(['return'], this.#session.host.plain ? undefined : 'skip to the result', () => this.#skip())];
    }
    const hasMore = this.stage === 'result' && 'verdict' in outcome;
    return hasMore ? [pageKey(['return'], 'why?', () => this.#conclude('explanation'))] : [];
  }

  viewKey(): Shortcut {
    const label =
      this.#outcome !== undefined && 'sentence' in this.#outcome ? 'view the run' : 'rewind or change faults';
    return pageKey(['v'], this.stage === 'playing' ? undefined : label, (session) => {
      const spot = { round: this.#block.round ?? Infinity };
      viewRun(session, () => ({ request: requestOf(this.#block.args, session), spot, which: 'experiment' }));
    });
  }

  draw(state: WatchState, viewport: Viewport): Block[] {
    const outcome = this.#outcome;
    const picture = (priority: 'essential' | 'low'): Block[] =>
      viewport.plain ? [] : [pictureBlock(state, viewport, priority, 'experiment')!];
    if (this.stage === 'playing' || outcome === undefined) return picture('essential');
    if ('sentence' in outcome) {
      const place = outcome.place === undefined ? [] : [join(line('    at '), line(outcome.place, 'place'))];
      const heading = line('  Your code passes its tests, but failed in this experiment:', 'bad');
      return [textBlock([heading, line(`    ${outcome.sentence}`), ...place])];
    }
    const { result, table, verdict, explanation } = outcome;
    const headline = textBlock([line(`  ${result}`, 'bold')]);
    const figures = table === undefined ? [] : [textBlock(comparisonLines(table, viewport))];
    if (this.stage === 'result') {
      if (table === undefined) return [headline, ...picture('essential')];
      return [headline, ...figures, ...(viewport.compact ? [] : picture('low'))];
    }
    const recording = state.findings.players?.experiment?.recording;
    // An application's run is long, and its rounds say nothing about the answer.
    const isTold = viewport.plain && recording !== undefined && !isApplication(recording.view);
    const story = isTold ? plainStory(recording) : [];
    return [
      textBlock(story.map((text) => line(text))),
      headline,
      ...(viewport.compact ? [] : figures),
      { priority: 'normal', lines: [[]] },
      textBlock(verdict === undefined ? [] : [line(`  ${verdict}`, 'bold')]),
      textBlock(explanation === undefined ? [] : [line(`  ${explanation}`)]),
      ...(viewport.compact ? [] : picture('low')),
    ];
  }
}
