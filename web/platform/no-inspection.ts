/** The tour inspects no node and draws no card, so its script, which the first picture waits for, leaves both out. */
function unavailable(): never {
  throw new Error('The tour cannot inspect a node.');
}

export { unavailable as CardLog, unavailable as changesAt, unavailable as entriesAt, unavailable as EventRecorder };

export function notePrinted(): void {}
