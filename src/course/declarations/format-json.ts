const MAX_LINE_LENGTH = 120;

/** JSON for people to read and edit: whatever fits on one line stays on one. `infinity` stands for that number. */
export function formatJson(data: object, infinity: string): string {
  function format(value: unknown, indent: string, room: number): string {
    if (value === Infinity) return infinity;
    if (typeof value !== 'object' || value === null) return JSON.stringify(value);
    const isArray = Array.isArray(value);
    const inner = `${indent}  `;
    const items = Object.entries(value)
      .filter(([, item]) => item !== undefined)
      .map(([key, item]) => {
        const label = isArray ? '' : `${JSON.stringify(key)}: `;
        return label + format(item, inner, MAX_LINE_LENGTH - inner.length - label.length - 1);
      });
    if (items.length === 0) return isArray ? '[]' : '{}';
    const line = isArray ? `[${items.join(', ')}]` : `{ ${items.join(', ')} }`;
    if (line.length <= room && !line.includes('\n')) return line;
    const lines = items.map((item) => inner + item).join(',\n');
    return isArray ? `[\n${lines}\n${indent}]` : `{\n${lines}\n${indent}}`;
  }
  return `${format(data, '', 0)}\n`;
}
