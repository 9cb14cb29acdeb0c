import type { SettingsBlock } from '../../learner/pages/page.ts';
import { askNumber } from '../actions/ask-number.ts';
import type { Entry } from '../session/page.ts';

/** One entry of the menu for each setting. It asks for a new value, and keeps the others. */
export function settingEntries(block: SettingsBlock): Entry[] {
  const values = block.fields.map(({ example }) => example);
  return block.fields.map((field, index) => ({
    name: `${field.label}: ${field.example}`,
    run(session) {
      function onNumber(value: number): boolean {
        const refusal = field.refuse(value);
        if (refusal === undefined) block.change(values.with(index, value));
        else session.notify(refusal);
        return refusal === undefined;
      }
      askNumber(session, { text: `${field.label}, instead of ${field.example}:`, quantity: field.quantity, onNumber });
    },
  }));
}
