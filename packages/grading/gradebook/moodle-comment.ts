/** Moodle stores the worksheet's feedback cell as it is, and displays it as HTML. */

/** The markers are visible text, so that they survive an editor or an export that changes the tags. */
const START = '[Rumor Has It feedback]';
const END = '[End of feedback]';
const EARLIER_FEEDBACK = /(<pre[^>]*>)?\[Rumor Has It feedback\][^]*\[End of feedback\](<\/pre>)?/;

/** Adds feedback after an existing comment, or in place of the feedback from an earlier run. */
export function withFeedback(comment: string, feedback: string): string {
  const block = `<pre>${[START, ...feedback.split('\n').map(toHtml), END].join('<br>')}</pre>`;
  return EARLIER_FEEDBACK.test(comment) ? comment.replace(EARLIER_FEEDBACK, () => block) : comment + block;
}

/** The result is ASCII, which fits a gradebook in any encoding. PHP's CSV reader takes a backslash for an escape. */
function toHtml(text: string): string {
  return text.replace(/[&<>"\\]|[^ -~]/gu, (character) => `&#${character.codePointAt(0)};`);
}
