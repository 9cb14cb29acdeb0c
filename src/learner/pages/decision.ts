/** A decision: the learner chooses a value, and twenty runs of their code judge it. */
import { conditionsOf, trialArguments } from '../../course/claims/decision.ts';
import { ALL_STEPS, indexOfStep } from '../../course/content/course-steps.ts';
import type { DecisionPage, TrialRunner } from '../model/decision.ts';
import type { Action, Block, OpenPage, PageHost } from './page.ts';
import { capitalized } from '../../platform/text/sentence.ts';
import { noteFinished } from '../model/record/step-activity.ts';
import { findingOf } from '../model/findings.ts';
import { hasWon, noteKept, keptValue } from '../model/record/decision-activity.ts';

/** `offersToKeep` is for a page that is opened outside its step, and so has no other way on. */
export function decisionPage(model: DecisionPage, { offersToKeep = false } = {}): OpenPage {
  const { decision } = model;
  const index = indexOfStep(Number(decision.run[0]));
  return (host) => {
    function save(): void {
      const change = model.takeChange(host.activity());
      // Runs of the reference solution, or of code that is broken for an experiment, are not the learner's findings.
      host.addActivity(host.standings()[index] === 'open' ? { choices: change.choices } : change);
      if (model.isWon) {
        // The map opens a decision from any step.
        host.addActivity(noteFinished(host.activity(), ALL_STEPS[index]!, [decision.id]));
        // Without its runs, nothing else would say which value won.
        const isUnrecorded = host.standings()[index] === 'open' && keptValue(host.activity(), decision) === undefined;
        if (isUnrecorded) host.addActivity(noteKept(host.activity(), decision, model.option.value));
        host.finish(decision);
      }
      host.redraw();
    }

    function start(): void {
      model.useActivity(host.activity());
      model.useCode(host.files()[index]!.codeId());
      save();
      if (model.isPending) host.work((signal) => model.run(runnerOf(model, host, signal), signal, save));
    }

    function select(chosen: number): void {
      if (model.select(chosen)) host.restart();
    }

    /** The selected value is not the learner's setting. */
    function isOtherValue(): boolean {
      return model.option.value !== findingOf(model, host.activity()).choice?.value;
    }

    function isReference(): boolean {
      return host.files()[index]!.file === 'starter';
    }

    function answer(): Block {
      const { text, tone } = model.message;
      if (!offersToKeep && isOtherValue() && hasWon(host.activity(), decision)) {
        const warning = `If you go on now, your setting becomes ${model.option.phrase}.`;
        // A low window leaves out a dim answer, so the warning takes its place while the runs are under way.
        if (tone === 'dim') return { kind: 'answer', tone: 'bad', text: warning };
        return { kind: 'answer', tone, text: `${warning} ${text}` };
      }
      const source = tone === 'dim' && isReference() ? ' These runs use the reference solution.' : '';
      return { kind: 'answer', tone, text: text + source };
    }

    function replay(): void {
      const { args, caption } = model.nextReplay();
      host.watch(args, caption);
    }

    function keep(): void {
      host.addActivity(noteKept(host.activity(), decision, model.option.value));
      host.restart();
      host.notify(`Your setting is now ${model.option.phrase}.`);
    }

    function actions(): Action[] {
      const offered: Action[] = [];
      const { isTouched, option, replayLabel } = model;
      // A withheld solution has published results, but no code to replay.
      if (!isReference() || host.hasSolution(ALL_STEPS[index]!)) {
        const name = isTouched ? `view ${replayLabel}` : undefined;
        offered.push({ label: `Watch ${replayLabel}`, key: ['v', name], run: replay });
      }
      if (offersToKeep && isOtherValue() && isTouched && model.hasRuns(option.value)) {
        offered.push({ label: `Make ${option.phrase} your setting`, isPrimary: true, run: keep });
      }
      return offered;
    }

    function blocks(): Block[] {
      const { title, prompt, terms, setup } = decision;
      return [
        { kind: 'question', title: capitalized(title), text: prompt, terms },
        { kind: 'trials', model, select },
        answer(),
        ...(setup === '' ? [] : [{ kind: 'footnote', text: setup } as const]),
        { kind: 'buttons', actions: actions() },
      ];
    }

    return { name: 'decision', blocks, start };
  };
}

function runnerOf({ decision }: DecisionPage, host: PageHost, signal: AbortSignal): TrialRunner {
  return {
    async measure(value, seeds, onRun) {
      const runs = seeds.map((seed) => ({
        args: trialArguments(decision, value, seed),
        trial: { decision, value, seed },
      }));
      await host.measure(runs, conditionsOf(decision), signal, onRun);
    },
    async explain(args, error) {
      const { fault } = await host.record(args).catch(() => ({ fault: undefined }));
      const { sentence = (error as Error).message, place } = fault ?? {};
      return place === undefined ? sentence : `${sentence} (${place})`;
    },
  };
}
