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

    function blocks(): Block[] {
      const { text, tone } = model.message;
      const isReference = host.files()[index]!.file === 'starter';
      const replay: Action = {
        label: `Watch ${model.replayLabel}`,
        key: ['v', model.isTouched ? `view ${model.replayLabel}` : undefined],
        run() {
          const { args, caption } = model.nextReplay();
          host.watch(args, caption);
        },
      };
      const { value, label } = model.option;
      const isOther = value !== findingOf(model, host.activity()).choice?.value;
      const keep: Action = {
        label: `Make “${label}” your setting`,
        isPrimary: true,
        run() {
          host.addActivity(noteKept(host.activity(), decision, model.option.value));
          host.restart();
          host.notify(`Your setting is now “${model.option.label}”.`);
        },
      };
      const isKeptByGoingOn = !offersToKeep && isOther && hasWon(host.activity(), decision);
      const warning = `If you go on now, “${label}” becomes your setting.`;
      const usual = tone === 'dim' && isReference ? `${text} This is the reference solution.` : text;
      // A low window leaves out a dim answer, so the warning takes its place while the runs are under way.
      const warned = tone === 'dim' ? ({ tone: 'bad', text: warning } as const) : { tone, text: `${text} ${warning}` };
      return [
        { kind: 'question', title: capitalized(decision.title), text: decision.prompt },
        { kind: 'trials', model, select },
        { kind: 'answer', ...(isKeptByGoingOn ? warned : { tone, text: usual }) },
        ...(decision.setup === '' ? [] : [{ kind: 'footnote', text: decision.setup } as const]),
        // A withheld solution has published results, but no code to replay.
        { kind: 'buttons', actions: isReference && !host.hasSolution(ALL_STEPS[index]!) ? [] : [replay] },
        ...(offersToKeep && isOther && model.isTouched && model.hasRuns(value)
          ? [{ kind: 'buttons', actions: [keep] } as const]
          : []),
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
