/** The rows that describe one event, in both editions. */
import { detailText, fieldsAfter, type Detail, type Jump, type NodeEvent } from '../../recording/events/history.ts';

export interface Row {
  readonly kind: Detail['kind'] | 'title' | 'field' | 'lost';
  readonly text: string;
  readonly jump?: Jump | undefined;
  readonly path?: string | undefined;
}

export function eventRows({ title, cause, details }: NodeEvent): Row[] {
  const rows = details.map((detail): Row => ({
    kind: detail.lostTo === undefined ? detail.kind : 'lost',
    text: detail.kind === 'printed' ? `printed: ${detail.text}` : detailText(detail),
    jump: detail.link && { ...detail.link, to: 'receiver' },
    path: detail.path,
  }));
  return [{ kind: 'title', text: title, jump: cause && { ...cause, to: 'sender' } }, ...rows];
}

export function fieldRows(event: NodeEvent): Row[] {
  const rows = fieldsAfter(event).map(({ path, text }): Row => ({ kind: 'field', text: `${path} = ${text}`, path }));
  return rows.length > 0 ? rows : [{ kind: 'none', text: 'no fields' }];
}
