/** Finds the moments that a dashboard marks, from the scenarios alone. */
import type { Scenario } from '../../sim/scenario.ts';

/** The first fault, late write or change of load. Undefined if there is none, or no second before it. */
export function onsetOf(scenario: Scenario): number | undefined {
  const isSetUp = ({ at, isFault }: ScriptedEvent): boolean => at === 1 && !isFault;
  const first = Math.min(...eventsOf(scenario).flatMap((event) => (isSetUp(event) ? [] : [event.at])));
  return first > 1 && first < Infinity ? first : undefined;
}

/** The first event that only one of the two runs has. A changed setting applies from the start. */
export function remedyStart(incident: Scenario, remedy: Scenario): number {
  const settingsOf = (scenario: Scenario): string =>
    textOf({ ...scenario, rounds: 0, writes: [], faults: [], writeRate: 0 });
  if (settingsOf(incident) !== settingsOf(remedy)) return 1;
  const [before, after] = [eventsOf(incident), eventsOf(remedy)];
  const missingFrom = (others: readonly ScriptedEvent[]) => (event: ScriptedEvent) =>
    others.every(({ text }) => text !== event.text);
  const changed = [...before.filter(missingFrom(after)), ...after.filter(missingFrom(before))];
  return changed.length === 0 ? 1 : Math.min(...changed.map(({ at }) => at));
}

interface ScriptedEvent {
  readonly at: number;
  readonly text: string;
  readonly isFault?: boolean;
}

function eventsOf({ faults, writes, writeRate }: Scenario): ScriptedEvent[] {
  const rates = typeof writeRate === 'number' ? [{ at: 1, value: writeRate }] : writeRate;
  return [
    ...faults.map((fault) => ({ at: fault.at, text: textOf(fault), isFault: true })),
    ...writes.map((write) => ({ at: write.round, text: textOf(write) })),
    ...rates.map((rate) => ({ at: rate.at, text: textOf(rate) })),
  ];
}

/** The order of the fields does not matter. */
function textOf(value: object): string {
  return JSON.stringify(Object.entries(value).sort(([a], [b]) => a.localeCompare(b, 'en')));
}
