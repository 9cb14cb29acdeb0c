import { askServer, RETRY_MS } from './room-link.ts';

/** The default layout has space below the current slide. The others give up a strip at the bottom. */
const STYLE = `
  #board { position: fixed; left: 0; bottom: 0; width: 100%; height: 35%; border: 0; }
  body:has(#board):not([data-speaker-layout=default]) { position: relative; height: 65vh; margin: 0; }
  body[data-speaker-layout=default] #board { width: 60%; height: 48%; }
  body:has(#board)[data-speaker-layout=default] #current-slide { height: 52%; }
`;

/** Runs in the speaker view's frame, so that the projector's window never has the progress board. */
export function showBoardInSpeakerView(): void {
  async function update(): Promise<void> {
    const src = await askServer('/room/board');
    if (!src.startsWith('http://')) return;
    const page = parent.document;
    const shown = page.getElementById('board');
    if (shown?.getAttribute('src') === src) return;
    if (shown === null) page.head.append(Object.assign(page.createElement('style'), { textContent: STYLE }));
    shown?.remove();
    page.body.append(Object.assign(page.createElement('iframe'), { id: 'board', title: 'Progress board', src }));
  }
  setInterval(() => void update(), RETRY_MS);
  void update();
}
