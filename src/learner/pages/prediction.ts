/** A question about a run, and then the run: a lesson's experiment, or step 10's guess about the obvious counter. */
import { comparedRuns, tabulate, type ComparisonTable } from '../../course/claims/comparison.ts';
import type { Figure } from '../../course/claims/measures.ts';
import { conclude, type Prediction } from '../../course/claims/prediction.ts';
import { COUNTER, runOf } from '../../course/content/applications.ts';
import { judgeGuess, labeledAnswer, LETTERS, type Question } from '../../course/content/questions.ts';
import { answerTo, noteAnswer } from '../model/record/step-activity.ts';
import type { Block, OpenPage, Page, PageHost, RunBlock } from './page.ts';

export function predictionPage(experiment: Prediction): OpenPage {
  const { title, question, isGuess, run: args, round, measurements, playsAnswer } = experiment;
  return (host) => {
    const runFor = (letter: string): RunBlock => ({
      kind: 'run',
      args,
      round,
      playing: playsAnswer ? `This run plays ${labeledAnswer(question, question.right)}.` : undefined,
      async conclude(_recording, signal) {
        const figures: Figure[] = [];
        for (const { run, readings } of measurements) {
          figures.push(...(await host.measure([{ args: run }], readings, signal)).flat());
        }
        return { ...conclude(experiment, letter, figures), table: await compare(host, experiment, signal) };
      },
      onConcluded: () => host.finish(experiment),
    });
    function onAnswer(letter: string): RunBlock {
      if (isGuess && guess !== letter) host.addActivity(noteAnswer(host.activity(), host.step, 'guess', letter));
      return runFor(letter);
    }
    const guess = isGuess ? answerTo(host.activity(), host.step, 'guess') : undefined;
    const preview = [{ ...runFor(''), isHeld: true }];
    return askThenRun(host, `Experiment: ${title}`, question, onAnswer, { preview, guess });
  };
}

async function compare(
  host: PageHost,
  { run, comparison }: Prediction,
  signal: AbortSignal,
): Promise<ComparisonTable | undefined> {
  if (comparison === undefined) return undefined;
  const runs = comparedRuns(run, comparison).map((args) => ({ args }));
  const readings = comparison.columns.map(({ reading }) => reading);
  return tabulate(comparison, await host.measure(runs, readings, signal));
}

export function counterGuessPage(question: Question): OpenPage {
  return (host) =>
    askThenRun(host, 'Guess first', question, (letter) => {
      host.addActivity(noteAnswer(host.activity(), host.step, 'guess', letter));
      return {
        kind: 'run',
        args: runOf(COUNTER, 'obvious').split(' '),
        async conclude({ frames }) {
          const { shown, truth } = frames.at(-1)!.clients!;
          const result = `It counts ${shown[0]} of ${truth} likes.`;
          return { result, verdict: judgeGuess(question, letter), explanation: question.because };
        },
      };
    });
}

interface Extras {
  /** It is shown with the choices. */
  readonly preview?: readonly Block[];
  /** An earlier answer. The question is then not asked again. */
  readonly guess?: string | undefined;
}

function askThenRun(
  host: PageHost,
  title: string,
  question: Question,
  onAnswer: (letter: string) => RunBlock,
  { preview = [], guess }: Extras = {},
): Page {
  const { text, answers } = question;
  function runAfter(letter: string): Block[] {
    const run = onAnswer(letter);
    const caption = `You predicted ${labeledAnswer(question, letter)}. ${run.playing ?? ''}`;
    return [{ ...run, caption: caption.trimEnd() }];
  }
  const choices: Block = { kind: 'choices', label: text, choices: answers, choose };
  let rest = guess !== undefined && LETTERS.includes(guess) ? runAfter(guess) : [choices, ...preview];
  function choose(letter: string): void {
    rest = runAfter(letter);
    host.restart();
  }
  return { name: 'experiment', blocks: () => [{ kind: 'question', title, text }, ...rest] };
}
