/**
 * The tour inspects no node, draws no card and runs no application. The first picture waits for its script, so that
 * script leaves those parts of a simulation out.
 */
function unavailable(): never {
  throw new Error('This part of the simulator is not included in the tour.');
}

export {
  unavailable as CardLog,
  unavailable as changesAt,
  unavailable as Clients,
  unavailable as entriesAt,
  unavailable as EventRecorder,
  unavailable as observeRequests,
};

export function notePrinted(): void {}
