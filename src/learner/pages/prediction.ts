/** A question about a run, and then the run: a lesson's experiment, or step 10's guess about the obvious counter. */
import type { Figure } from '../../course/claims/measures.ts';
import { conclude, type Prediction } from '../../course/claims/prediction.ts';
import { COUNTER, runOf } from '../../course/content/applications.ts';
import { judgeGuess, labeledAnswer, type Question } from '../../course/content/questions.ts';
import { noteAnswer } from '../model/record/step-activity.ts';
import type { Block, OpenPage, Page, PageHost, RunBlock } from './page.ts';

export function predictionPage(experiment: Prediction): OpenPage {
  const { title, question, run: args, round, measurements } = experiment;
  return (host) => {
    const runFor = (letter: string): RunBlock => ({
      kind: 'run',
      args,
      round,
      async conclude(_recording, signal) {
        const figures: Figure[] = [];
        for (const { run, readings } of measurements) {
          figures.push(...(await host.measure([{ args: run }], readings, signal)).flat());
        }
        return conclude(experiment, letter, figures);
      },
      onConcluded: () => host.finish(experiment),
    });
    return askThenRun(host, `Experiment: ${title}`, question, runFor, [{ ...runFor(''), isHeld: true }]);
  };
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

/** `preview` is shown with the choices. */
function askThenRun(
  host: PageHost,
  title: string,
  question: Question,
  onAnswer: (letter: string) => RunBlock,
  preview: readonly Block[] = [],
): Page {
  const { text, answers } = question;
  let rest: Block[] = [{ kind: 'choices', label: text, choices: answers, choose }, ...preview];
  function choose(letter: string): void {
    rest = [{ ...onAnswer(letter), caption: `You predicted ${labeledAnswer(question, letter)}.` }];
    host.restart();
  }
  return { name: 'experiment', blocks: () => [{ kind: 'question', title, text }, ...rest] };
}
