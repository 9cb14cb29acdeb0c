/** Joins a room from a page. */
export { validateName } from './room/badge.ts';
export { SHARING_NOTICE } from './room/board/sharing-notice.ts';
export { NO_SEAT, pollSeat, SeatRequest, type SeatAnswer } from './room/hosted-client.ts';
export { Device } from './room/page/device.ts';
export { NewsPanel } from './room/page/news-panel.ts';
export { currentTicket, followTicketLinks } from './room/page/ticket.ts';
