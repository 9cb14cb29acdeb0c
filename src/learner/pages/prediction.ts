/** A question about a run, and then the run: a lesson's experiment, or step 10's guess about the obvious counter. */
import type { Figure } from '../../course/claims/measures.ts';
import { conclude, type Prediction } from '../../course/claims/prediction.ts';
import { COUNTER, runOf } from '../../course/content/applications.ts';
import { judgeGuess, labeledAnswer, type Question } from '../../course/content/questions.ts';
import { noteAnswer } from '../model/record/step-activity.ts';
import type { Block, OpenPage, Page, PageHost, RunBlock } from './page.ts';

export function predictionPage(experiment: Prediction): OpenPage {
  const { title, question, run: args, round, measurements } = experiment;
  return (host) =>
    askThenRun(host, `Experiment: ${title}`, question, (letter) => ({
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
    }));
}

export function counterGuessPage(question: Question): OpenPage {
  return (host) => {
    const runFor = (letter: string): Omit<RunBlock, 'kind'> => ({
      args: runOf(COUNTER, 'obvious').split(' '),
      async conclude({ frames }) {
        const { shown, truth } = frames.at(-1)!.clients!;
        const result = `It counts ${shown[0]} of ${truth} likes.`;
        return { result, verdict: judgeGuess(question, letter), explanation: question.because };
      },
    });
    const store = (letter: string): void => host.addActivity(noteAnswer(host.activity(), host.step, 'guess', letter));
    return askThenRun(host, 'Guess first', question, runFor, store);
  };
}

function askThenRun(
  host: PageHost,
  title: string,
  question: Question,
  runFor: (letter: string) => Omit<RunBlock, 'kind'>,
  onAnswer?: (letter: string) => void,
): Page {
  let answer: string | undefined;
  function choose(letter: string): void {
    answer = letter;
    onAnswer?.(letter);
    host.restart();
  }
  function blocks(): Block[] {
    const { text, answers } = question;
    const asked: Block = { kind: 'question', title, text };
    if (answer !== undefined) {
      return [asked, { kind: 'run', ...runFor(answer), caption: `You predicted ${labeledAnswer(question, answer)}.` }];
    }
    return [
      asked,
      { kind: 'choices', label: text, choices: answers, choose },
      { kind: 'run', ...runFor(''), isHeld: true },
    ];
  }
  return { name: 'experiment', blocks };
}
