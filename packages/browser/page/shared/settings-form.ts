import { el } from '../../../canvas/dom.ts';
import type { SettingsBlock } from '../../../../src/learner/pages/page.ts';

/** The fields keep what the learner has typed while the page is drawn again. */
export function settingsView({ fields, change }: SettingsBlock): { show(block: SettingsBlock): HTMLElement[] } {
  const inputs = fields.map(({ example }) => el('input', { type: 'number', step: 'any', value: String(example) }));
  const labels = fields.map(({ label }, index) => el('label', {}, label, inputs[index]!));
  const form = el('form', { class: 'settings' }, ...labels, el('button', {}, 'Run again'));
  for (const [index, input] of inputs.entries()) {
    input.oninput = () => input.setCustomValidity(fields[index]!.refuse(input.valueAsNumber) ?? '');
  }
  form.onsubmit = (event) => {
    event.preventDefault();
    change(inputs.map(({ valueAsNumber }) => valueAsNumber));
    form.parentElement?.querySelector('table')?.scrollIntoView({ block: 'nearest' });
  };
  let shown = fields;
  return {
    show({ fields: next }) {
      for (const [index, { example }] of next.entries()) {
        if (example === shown[index]!.example) continue;
        inputs[index]!.value = String(example);
        inputs[index]!.setCustomValidity('');
      }
      shown = next;
      return [form];
    },
  };
}
