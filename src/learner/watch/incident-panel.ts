/** The incidents in watch mode: a list, then each incident's briefing, remedies and explanation. */
import type { Line } from '../../terminal/line.ts';
import { briefingPage, explanationPage, hintPage, listPage, remedyPage } from '../incidents/pages.ts';
import type { IncidentPanel, LoopState, Next } from './state.ts';

export function incidentLines({ all, open, tried, hints, isExplained }: IncidentPanel, columns: number): Line[] {
  if (open === undefined) return listPage(all, columns);
  if (isExplained === true) return explanationPage(open, columns);
  if (hints !== undefined) return hintPage(open, hints, columns);
  return tried === undefined ? briefingPage(open, columns) : remedyPage(open, tried.remedy, tried.film, columns);
}

export function incidentMenu({ all, open }: IncidentPanel): string {
  if (open === undefined) return `1-${all.length} open an incident  q back`;
  const letters = open.remedies.map(({ letter }) => letter).join('/');
  return `v view  h hint  ${letters} try a remedy  e what really happened  q back`;
}

/** Handles a key while the panel is open. Returns undefined for keys that keep their usual meaning. */
export function incidentKey(state: LoopState, panel: IncidentPanel, key: string): Next | undefined {
  const { all, open } = panel;
  const show = (incidents: IncidentPanel): Next => ({ state: { ...state, incidents, scroll: 0 }, todo: [] });
  const chosen = all.find(({ number }) => String(number) === key);
  if (chosen !== undefined) return show({ all, open: chosen });
  if (open === undefined) return undefined;
  if (key === 'h') return show({ all, open, hints: (panel.hints ?? 0) + 1 });
  if (key === 'e') return show({ all, open, isExplained: true });
  if (key === 'q' || key === 'escape') {
    const isBriefing = panel.tried === undefined && panel.hints === undefined && panel.isExplained !== true;
    return show(isBriefing ? { all } : { all, open });
  }
  const remedy = open.remedies.find(({ letter }) => letter === key);
  if (remedy === undefined && key !== 'v') return undefined;
  return { state: { ...state, opening: true }, todo: [{ do: 'play incident', incident: open, remedy }] };
}
