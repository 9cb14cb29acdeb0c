/** Starts the page, and opens whatever its address names. */
// This import comes first, because it copies the document before other modules change it.
import './original-document.ts';
import { restoreSavedWork, savePage } from './saved-page.ts';
import { articles, lessons } from 'generated:page';
import { indexOfStep } from '../../../src/course/content/course-steps.ts';
import { labelOf } from '../../../src/course/content/step.ts';
import type { Article, Lesson } from '../shared/protocol.ts';
import { catchUp, reset } from './actions.ts';
import { undo } from './undo.ts';
import { closeFailureEvents } from './debugger/failure-events.ts';
import { byId, closeDialog, onPress, showDialog } from './dom.ts';
import { editorText, focusEditor, onRunShortcut, openEditor } from './editor/editor.ts';
import { emit, on } from './events.ts';
import { clearHints } from './hints.ts';
import { renderIncident } from './incident/incident.ts';
import { showEvidence } from './incident/panel.ts';
import { resetLab, setUpLab } from './lab/lab.ts';
import { returnTo, revealPanel, selectPanel, setUpLayout, showPane, type Place } from './layout.ts';
import { discardFigures } from './lesson/figure.ts';
import { renderArticle, renderLesson } from './lesson/lesson.ts';
import { scrollToSection, showDocument } from './lesson/markdown.ts';
import { setUpMenus } from './menus.ts';
import { setUpPlayground } from './playground.ts';
import { setUpRoom } from './room.ts';
import { currentRoute, historyState, WELCOME, type Route } from './route.ts';
import { play, resetSimulation, setUpSimulation } from './simulation/simulation.ts';
import { load, save } from './storage.ts';
import { courseLessons, hasUnsavedWork, keepSaving, workOn } from './store.ts';
import { cancelTests, runTests, scheduleTests } from './test-loop.ts';
import { showCaughtUpNotice } from './caught-up.ts';
import { surveySteps } from './testing.ts';
import { download } from './download.ts';
import { importFiles } from './import.ts';
import { setUpWelcome, showStepCards, showWelcome } from './welcome.ts';
import { setUpUpdates } from './update.ts';
import { closeGuide, openGuide, setUpGuide } from './guide/guide.ts';
import { beginVisit, moveOn } from './guide/visit.ts';
import { refreshSuccess } from './panels.ts';
import { renderWalkthrough } from './lesson/walkthrough.ts';
import { migrateStorage } from './migrate-storage.ts';
import { showCourseMap } from './course-map.ts';

const reader = byId('lesson');
/** The step in the editor. It is undefined at first, on the tour, and beside an incident. */
let lesson: Lesson | undefined;
let page = '';

function openRoute(): void {
  const route = currentRoute();
  // The tour has its own script, which has already seen this address.
  if (document.body.classList.contains('touring')) return openTour(route);
  const place = historyState() as Place | null;
  const lastStep = courseLessons[indexOfStep(load('step', 0))];
  const wanted = route.page || load('article', '') || String(lastStep?.number);
  const article = articles.find(({ id }) => id === wanted);
  const step = article ? stepOf(article) : courseLessons[indexOfStep(Number(wanted))];
  const previous = page;
  page = article?.id ?? String(step?.number ?? WELCOME);
  // Remove the section from the address, so that a reload keeps the reader's place.
  if (route.page !== page || route.section !== undefined || route.skipsOpening)
    history.replaceState(null, '', `#${page}`);
  closeDialog();
  if (page === previous && route.section !== undefined) return showSection(route.section);
  closePage();
  document.body.classList.toggle('welcome', step === undefined);
  document.body.classList.toggle('incident', article !== undefined);
  byId('welcome').hidden = step !== undefined;
  byId('workshop').hidden = step === undefined;
  if (step === undefined) {
    document.title = 'Rumor Has It';
    showWelcome(lastStep);
    void surveySteps();
    return;
  }
  byId('menu-step').textContent = article ? '' : labelOf(step.number);
  byId('menu-title').textContent = article ? 'Steps' : step.title;
  openPage(step, article);
  if (article) {
    lesson = undefined;
    // A link to a run is a link to its picture.
    if (route.run) showEvidence(false);
    if (route.run) play(route.run);
    else emit('panelShown', 'simulation');
    if (place) selectPanel(place.pane === 'lesson' ? 'lesson' : 'simulation');
  } else {
    openStep(step);
    if (route.run) play(route.run);
    if (place) returnTo(place);
    if (route.skipsOpening) moveOn({ isOpening: false });
  }
  if (route.section !== undefined) showSection(route.section);
}

function closePage(): void {
  emit('pageClosed');
  cancelTests();
  closeFailureEvents();
  discardFigures();
  closeGuide();
  showEvidence(false);
}

function showSection(section: string): void {
  revealPanel('lesson');
  scrollToSection(reader, section);
  reader.focus({ preventScroll: true });
}

/** The latest step that an article runs. */
function stepOf({ markdown }: Article): Lesson {
  const numbers = [...markdown.matchAll(/node rumor play (\d+)/g)].map(([, number]) => Number(number));
  return lessons[indexOfStep(Math.max(1, ...numbers))] ?? lessons[0]!;
}

function openPage(step: Lesson, article: Article | undefined): void {
  save('article', article?.id ?? '');
  document.title = `${(article ?? step).title} · Rumor Has It`;
  byId('page-title').textContent = (article ?? step).title;
  const front = article ? 'lesson' : 'guide';
  selectPanel(front);
  showPane(front);
  resetSimulation(step, article);
  if (article?.incident === undefined)
    reader.replaceChildren(article ? renderArticle(article, step) : renderLesson(step));
  else reader.replaceChildren(renderIncident(article.incident, step));
  restoreScroll();
  resetLab(step);
  showProgress();
}

/** A hidden panel cannot be scrolled, and loses its position in some browsers. */
function restoreScroll(): void {
  reader.scrollTop = load(`scroll:${page}`, 0);
}

function openStep(step: Lesson): void {
  lesson = step;
  save('step', step.number);
  byId('filename').textContent = step.path;
  for (const id of ['tests', 'compare']) byId(id).replaceChildren();
  byId('compare-tab').hidden = true;
  clearHints();
  selectPanel('tests');
  openEditor(step);
  showCaughtUpNotice(step);
  beginVisit(step);
  openGuide(step);
  void runTests(step);
}

/** Only a chapter's full walkthrough needs the workshop. */
function openTour(route: Route): void {
  lesson = undefined;
  page = '';
  // The next visit opens on the first screen, which offers to continue either the tour or the code.
  save('article', WELCOME);
  closeDialog();
  closePage();
  const { title, walkthrough } = lessons[indexOfStep(Number(route.page))]!;
  if (route.showsWalkthrough !== true || walkthrough === undefined) return;
  const figure = renderWalkthrough(walkthrough, { onward: { label: 'Done', run: closeDialog } });
  showDialog(title, figure);
  figure.querySelector<HTMLElement>('.primary')!.focus();
}

function showProgress(): void {
  showCourseMap();
  if (page === WELCOME) showStepCards();
}

/** Picks up changes from a toolbar command or another tab. */
function refresh(): void {
  showProgress();
  if (lesson === undefined || page === WELCOME) return void surveySteps();
  if (editorText() !== workOn(lesson).source) openEditor(lesson);
  showCaughtUpNotice(lesson);
  scheduleTests(lesson);
}

function setUpToolbar(): void {
  const picker = byId<HTMLInputElement>('file');
  picker.onchange = async () => {
    const files = [...picker.files!];
    picker.value = '';
    if (files.length > 0) await importFiles(files);
  };
  byId('menu').addEventListener('click', showCourseMap);
  byId('skip').onclick = () => focusEditor();
  byId('import').onclick = () => picker.click();
  byId('catch-up').onclick = () => catchUp(lesson!);
  byId('reset').onclick = () => reset(lesson!);
  byId('undo').onclick = () => undo(lesson);
  byId('download').onclick = download;
  byId('save-page').onclick = savePage;
  byId('go-home').onclick = () => location.assign('#home');
  onPress('document', showDocument);
  onRunShortcut(() => lesson && void runTests(lesson));
}

function setUpTheme(): void {
  const { classList } = document.documentElement;
  classList.toggle('dark', load('dark', matchMedia('(prefers-color-scheme: dark)').matches));
  byId('theme').onclick = () => save('dark', classList.toggle('dark'));
}

on('edited', () => scheduleTests(lesson!));
on('edited', () => showCaughtUpNotice(lesson!));
on('workReplaced', refresh);
on('resultsChanged', showProgress);
on('activityImported', refresh);
on('movedOn', () => refreshSuccess(lesson!));
on('runEnded', () => refreshSuccess(lesson!));
on('panelShown', (name) => {
  if (name === 'lesson') restoreScroll();
});
reader.addEventListener('scroll', () => {
  // A hidden pane reports a position of zero.
  if (reader.offsetParent !== null) save(`scroll:${page}`, Math.round(reader.scrollTop));
});
addEventListener('hashchange', openRoute);
byId('dialog').addEventListener('close', () => {
  if (currentRoute().showsWalkthrough) location.replace(location.hash.replace('&walkthrough', ''));
});
// A link to a section of the open page adds no history entry, from which Back would lead nowhere.
addEventListener('click', (event) => {
  const [linked, section] = (event.target as Element).closest('a')?.getAttribute('href')?.split('?section=') ?? [];
  if (linked !== `#${page}` || section === undefined) return;
  event.preventDefault();
  closeDialog();
  showSection(section);
});
addEventListener('storage', ({ key }) => {
  if (lessons.some(({ path }) => key?.endsWith(path))) emit('workReplaced');
});
addEventListener('beforeunload', (event) => {
  if (hasUnsavedWork()) event.preventDefault();
});
keepSaving();
restoreSavedWork();
migrateStorage();
setUpTheme();
setUpLayout();
setUpMenus();
setUpToolbar();
setUpUpdates();
setUpWelcome();
setUpGuide();
setUpSimulation();
setUpPlayground(() => lesson);
setUpLab();
setUpRoom(() => lesson);
document.body.classList.remove('starting');
openRoute();
