import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { connect, createServer, type AddressInfo } from 'node:net';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { Caller } from '../../../classroom/room/channel/caller.ts';
import type { DeckAnswer } from '../../../classroom/room/projector-view.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { readRoomLink, writeRoomLink } from '../../../classroom/watch/help-request.ts';
import { readRoomFile, writeRoomFile } from '../../../classroom/watch/news-file.ts';
import { buildHtml } from '../../build/build.ts';
import { decideFanout } from '../../../../test/journeys/decide-fanout.ts';
import { Workshop } from '../../../../test/journeys/workshop.ts';
import type { Page } from '../../../classroom/test/browser/driver.ts';
import { launch, releasedThrough, replaceCode } from './support.ts';

function start({ root }: Workshop, ...args: string[]): ChildProcess {
  const child = spawn(process.execPath, ['rumor.js', 'room', ...args], { cwd: root });
  onTestFinished(() => void child.kill());
  return child;
}

/** Resolves to the projector's address, the join command's arguments, the board's address and the page's. */
async function openRoom(workshop: Workshop, ...args: string[]) {
  const child = start(workshop, '--host', '127.0.0.1', ...args);
  let output = '';
  child.stdout!.on('data', (data: Buffer) => (output += data.toString()));
  await expect.poll(() => output).toMatch(/Browser edition: \S+\n/);
  const pattern = /projector: (\S+)\nJoin with: node rumor room (.+)\n.*board: (\S+)\n.*edition: (\S+)/;
  return { child, addresses: pattern.exec(output)!.slice(1) };
}

async function viewOf(projectorUrl: string) {
  const { origin, hash } = new URL(projectorUrl);
  const answer = await new Caller(origin, 'projector', hash.slice(1)).call<DeckAnswer>({ do: 'view' });
  return typeof answer === 'object' ? answer.view : undefined;
}

function answerFromRoom(deck: Page) {
  return deck.waitForResponse((response) => response.url().endsWith('/projector') && response.ok());
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

/** Browser storage in which these steps have passed. */
function solved(...numbers: number[]): Record<string, string> {
  const items: Record<string, string> = {};
  for (const step of ALL_STEPS.filter(({ number }) => numbers.includes(number))) {
    const source = solutionOf(ROOT, step);
    items[`rumor-has-it:steps/${fileOf(step)}`] = JSON.stringify({ version: 1, value: { source, caughtUp: false } });
    items[`rumor-has-it:passed:${step.number}`] = JSON.stringify({ version: 1, value: source });
  }
  return items;
}

test('a terminal learner, a browser learner and a phone get help, outlast a restart, and go home', async () => {
  const workshop = Workshop.fresh();
  workshop.write('dist/workshop.html', await buildHtml(releasedThrough(0)));
  rmSync(`${workshop.root}/packages/browser/package-lock.json`);
  const first = await openRoom(workshop, '--port', String((await freePort()) - 1));
  const [projectorUrl, join, boardUrl, pageUrl] = first.addresses as [string, string, string, string];
  start(workshop, ...join.split(' '), '--name', 'Tess');

  const browser = await launch();
  onTestFinished(() => browser.close());
  const open = async (url: string) => {
    const reducedMotion = url === projectorUrl ? 'no-preference' : 'reduce';
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion });
    await page.goto(url);
    return page;
  };
  const [projector, board, learner, phone] = await Promise.all([
    open(projectorUrl),
    open(boardUrl),
    open(`${pageUrl}#1`),
    open(pageUrl.replace('/workshop', '/')),
  ]);
  await phone.fill('#name', 'Phil');
  await phone.click('#enter button');
  await learner.locator('#room', { hasText: 'Your code is never shared' }).waitFor();
  await learner.evaluate((items) => void Object.assign(localStorage, items), solved(9, 10));
  await learner.fill('#room input', 'Bea');
  const editor = await learner.locator('#editor').boundingBox();
  await learner.getByRole('button', { name: 'Join the class' }).click();

  const everyoneIsShown = async () => {
    for (const name of ['Tess', 'Bea', 'Phil']) await projector.locator('.name.alive', { hasText: name }).waitFor();
    await board.locator('#summary', { hasText: '1 not in watch mode' }).waitFor();
    await board.locator('#rows tr', { hasText: /Bea.*selectPeers/ }).waitFor();
  };
  await everyoneIsShown();
  await expect
    .poll(() => projector.locator('#totals tr').last().locator('td').allTextContents())
    .toEqual(['0', '1', '1']);
  const overflow = await projector.evaluate('document.querySelector("footer").getBoundingClientRect().bottom - 720');
  expect(overflow).toBeLessThan(0);

  const terminal = () => readRoomLink(workshop.root, 'steps')!;
  writeRoomLink({ ...terminal(), wantsHelp: true });
  for (const page of [learner, phone]) {
    const help = page.getByRole('button', { name: 'I need help' });
    const background = () => help.evaluate((button) => getComputedStyle(button).backgroundColor);
    const before = await background();
    await help.click();
    await page.reload();
    await page.getByRole('button', { name: 'I need help', pressed: true }).waitFor();
    expect(await background()).not.toBe(before);
  }
  await projector.locator('.name.help', { hasText: 'Phil' }).waitFor();
  await board.locator('#summary', { hasText: '3 asked for help' }).waitFor();
  for (const name of ['Tess', 'Bea', 'Phil'])
    await board.getByRole('button', { name: `Clear request: ${name}` }).click();
  for (const page of [learner, phone])
    await page.getByRole('button', { name: 'I need help', pressed: false }).waitFor();
  await expect.poll(() => terminal().wantsHelp).toBe(false);

  const whereToVote = projector.getByText('Vote on your phone');
  expect(await whereToVote.isVisible()).toBe(false);
  await projector.keyboard.press('g');
  await whereToVote.waitFor();
  const poll = (await learner.getByRole('group', { name: 'Poll' }).boundingBox())!;
  expect(await learner.locator('#editor').boundingBox()).toEqual(editor);
  expect(poll.y).toBeGreaterThan(editor!.y + editor!.height);
  await learner.getByRole('button', { name: 'Hide' }).press('Enter');
  expect(await learner.innerText(':focus')).toBe('Show the poll');
  await learner.keyboard.press('Enter');
  await learner.getByRole('group', { name: 'Poll' }).waitFor();
  await expect.poll(() => readRoomFile(terminal(), 'news')?.question).toBeDefined();
  writeRoomFile(terminal(), 'vote', { question: readRoomFile(terminal(), 'news')!.question!.number, answer: 1, at: 1 });
  await projector.locator('#voted', { hasText: '1' }).waitFor();
  expect(await projector.textContent('#guesses')).not.toMatch(/\d/);
  await projector.fill('#words', '<b>Cake</b>');
  await projector.keyboard.press('PageDown');
  await projector.locator('#guesses li', { hasText: 'about twice1' }).waitFor();
  for (const page of [learner, phone]) await page.getByText('You heard the rumor: "<b>Cake</b>"').waitFor();
  await expect.poll(() => readRoomFile(terminal(), 'news')?.headline).toContain('<b>Cake</b>');

  first.child.kill('SIGKILL');
  await learner.locator('#room button', { hasText: 'Download' }).waitFor();
  await projector.locator('body.closed').waitFor();
  expect((await openRoom(workshop)).addresses).toEqual(first.addresses);
  await everyoneIsShown();
  await learner.locator('#room', { hasText: 'You are in the class as Bea' }).waitFor();

  await replaceCode(learner, '// in class </script><!--');
  await learner.getByRole('button', { name: 'Bea', exact: true }).click();
  await learner.context().setOffline(true);
  const download = learner.waitForEvent('download');
  await learner.getByRole('button', { name: 'Save for home' }).click();
  const file = `${workshop.root}/home.html`;
  await (await download).saveAs(file);
  const home = await open(pathToFileURL(file).href);
  await home.locator('.cm-content', { hasText: '// in class </script><!--' }).waitFor();
  await replaceCode(home, solutionOf(ROOT, ALL_STEPS[0]!));
  await home.locator('#steps a.done[href="#1"]').waitFor({ state: 'attached' });
  await home.reload();
  await home.locator('#steps a.done[href="#1"]').waitFor({ state: 'attached' });
  expect(await home.locator('#dialog').isVisible()).toBe(false);
});

/** Passes connections on to a port, and keeps every byte, as a listener on the Wi-Fi would. */
async function listenBefore(port: number) {
  const streams: Buffer[][] = [];
  const proxy = createServer((client) => {
    const room = connect(port, '127.0.0.1');
    for (const [from, to] of [
      [client, room],
      [room, client],
    ] as const) {
      const chunks: Buffer[] = [];
      streams.push(chunks);
      from
        .on('data', (chunk: Buffer) => chunks.push(chunk))
        .on('error', () => to.destroy())
        .pipe(to);
    }
  }).listen(0, '127.0.0.1');
  await once(proxy, 'listening');
  onTestFinished(() => void proxy.close());
  const recorded = () => streams.map((chunks) => Buffer.concat(chunks).toString('latin1')).join('\n');
  return { port: (proxy.address() as AddressInfo).port, recorded };
}

test('a stranger gets only the join page, and a listener nothing to read or to repeat', async () => {
  const workshop = Workshop.fresh();
  const port = await freePort();
  workshop.write('dist/workshop.html', '<!doctype html><h1>The whole edition</h1>');
  rmSync(`${workshop.root}/packages/browser/package-lock.json`);
  const { addresses } = await openRoom(workshop, '--port', String(port - 1));
  const listener = await listenBefore(port);
  const overheard = addresses.map((each) => each.replace(`:${port}/`, `:${listener.port}/`));
  const [projectorUrl, join, boardUrl, pageUrl] = overheard as [string, string, string, string];
  const [code, ticket, key] = [
    join.split(' ')[1]!,
    new URL(pageUrl).hash.slice(1),
    new URL(projectorUrl).hash.slice(1),
  ];
  const { origin } = new URL(pageUrl);

  const paths = ['/', '/workshop', '/wall', '/wall.js', `/workshop?${ticket}`];
  const pages = await Promise.all(paths.map(async (path) => (await fetch(`http://127.0.0.1:${port}${path}`)).text()));
  expect([...new Set(pages)]).toEqual([expect.stringContaining('The code on the slide')]);

  const browser = await launch();
  onTestFinished(() => browser.close());
  const open = async (url: string) => {
    const page = await browser.newPage();
    await page.goto(url);
    return page;
  };
  const phone = await open(pageUrl.replace('/workshop', '/'));
  await phone.fill('#name', 'Philippa');
  await phone.click('#enter button');
  await phone.click('#help');
  const coder = await open(`${origin}/workshop#3`);
  await coder.fill('#code', code.toUpperCase());
  await coder.keyboard.press('Enter');
  await coder.getByText('The whole edition').waitFor();
  await coder.reload();
  await coder.getByText('The whole edition').waitFor();
  expect(coder.url()).toBe(`${origin}/workshop#3`);
  await coder.goto('about:blank');
  await coder.goto(`${origin}/workshop#${'0'.repeat(16)}`);
  await coder.getByText('The whole edition').waitFor();
  workshop.write('course.json', '{');
  await coder.reload();
  await coder.getByText('not built yet').waitFor();
  start(workshop, `127.0.0.1:${listener.port - 1}`, code, '--name', 'Theodora');
  await (await open(projectorUrl)).locator('.name.help', { hasText: 'Philippa' }).waitFor();
  await (await open(boardUrl)).locator('#rows tr', { hasText: 'Theodora' }).waitFor();
  await (await open(`${origin}/wall#guess`)).locator('#code').waitFor();

  const traffic = listener.recorded();
  const decoded = traffic.replace(/[\da-f]{100,}/g, (hex) => Buffer.from(hex, 'hex').toString('latin1'));
  const secrets = ['Philippa', 'Theodora', 'The whole edition', '"help":', code, code.replaceAll('-', ''), ticket, key];
  expect(secrets.filter((secret) => traffic.includes(secret) || decoded.includes(secret))).toEqual([]);

  const requests = [...traffic.matchAll(/POST (\S+) HTTP.*\r\n(?:.+\r\n)+\r\n([\da-f]{32}\n[\da-f\n]+)/g)];
  const services = new Set(requests.map(([, path]) => path!.split('/').at(-1)));
  expect(services).toEqual(new Set(['seat', 'edition', 'join', 'progress', 'projector']));
  for (const [, path, body] of requests) {
    expect((await fetch(`http://127.0.0.1:${port}${path}`, { method: 'POST', body })).status).toBeGreaterThan(400);
  }
});

test('a built deck takes the address of the projector view', async () => {
  const workshop = Workshop.fresh();
  expect(await workshop.run('slides', 'build')).toMatchObject({ code: 0 });
  rmSync(`${workshop.root}/packages/browser/package-lock.json`);
  workshop.write('dist/workshop.html', '');
  const [projectorUrl, join] = (await openRoom(workshop, '--port', String((await freePort()) - 1))).addresses;
  const browser = await launch();
  onTestFinished(() => browser.close());
  const deck = await browser.newPage();
  await deck.goto(`${pathToFileURL(`${workshop.root}/dist/slides/index.html`).href}?room=${projectorUrl}&path=90`);
  await deck.locator('.reveal.ready').waitFor();
  await deck.keyboard.press('PageDown');
  await deck.reload();
  await deck.locator('[data-invitation]').getByText(join!).waitFor();
  expect(new URL(deck.url()).searchParams.get('path')).toBe('90');
});

/** Resolves once the room's slides are served. */
async function serveClass(workshop: Workshop, ...args: string[]) {
  const room = start(workshop, ...args);
  let output = '';
  room.stdout!.on('data', (data: Buffer) => (output += data.toString()));
  await expect.poll(() => output).toMatch(/Open the slides: \S+\s/);
  return { room, printed: () => output };
}

/** Opens a room with one command, and both of the instructor's windows. */
async function teach(workshop: Workshop, ...args: string[]) {
  const { room, printed } = await serveClass(workshop, '--port', String((await freePort()) - 1), ...args);
  const browser = await launch();
  onTestFinished(() => browser.close());
  const deck = await browser.newPage();
  await deck.goto(/Open the slides: (\S+)/.exec(printed())![1]!);
  await deck.locator('.reveal.ready').waitFor();
  async function goTo(selector: string): Promise<void> {
    await deck.$$eval(
      '.slides > section',
      (all, wanted) => void (location.hash = `#/${all.findIndex((slide) => slide.matches(wanted))}`),
      selector,
    );
    await deck.locator(`section.present${selector}`).waitFor();
  }
  const openSpeakerView = async () =>
    (await Promise.all([deck.context().waitForEvent('page'), deck.keyboard.press('s')]))[0];
  return { room, browser, deck, goTo, openSpeakerView, printed };
}

test('a phone has one vote in any number of tabs, which outlasts a crash but not its class', async () => {
  const workshop = Workshop.fresh();
  rmSync(`${workshop.root}/packages/browser/package-lock.json`);
  const { room, browser, deck, goTo, openSpeakerView, printed } = await teach(workshop, '--host', '127.0.0.1');
  await expect.poll(printed).toContain('There is no browser edition');
  const output = printed();
  await goTo(':has([data-invitation])');
  const invitation = deck.locator('[data-invitation]');
  await invitation.getByText(/Join with: node rumor room (.+)/.exec(output)![1]!).waitFor();
  await invitation.getByText('Other devices cannot reach this machine').waitFor();
  expect(await invitation.textContent()).not.toContain('No Node.js?');
  const device = await browser.newContext();
  const tabs = [await device.newPage(), await device.newPage()] as const;
  const address = /edition.*: (\S+)/.exec(output)![1]!.replace('/workshop', '/');
  await tabs[0].goto(`http://${await invitation.locator('p code').last().textContent()}`);
  const code = (await invitation.locator('.code').textContent())!;
  await tabs[0].locator('#code').fill(`${code}x`);
  await tabs[0].keyboard.press('Enter');
  await tabs[0].getByText('That code is wrong').waitFor();
  expect(await tabs[0].isVisible('#name')).toBe(false);
  await tabs[0].locator('#code').fill(code.toUpperCase().replaceAll('-', ''));
  await tabs[0].keyboard.press('Enter');
  await tabs[0].fill('#name', '<i>Phil');
  expect(await tabs[0].isVisible('#edition')).toBe(false);
  workshop.write('dist/workshop.html', '<!doctype html>');
  await invitation.getByText('No Node.js?').waitFor();
  await tabs[0].locator('#edition').waitFor();
  await tabs[0].click('#enter button');
  await deck.getByRole('button', { name: '<i>Phil' }).waitFor();
  await tabs[1].goto(address);
  await tabs[1].click('#help');
  const speaker = await openSpeakerView();
  await speaker.frameLocator('#board').getByText('1 asked for help').waitFor();
  expect(deck.frames().filter((frame) => frame.url().includes('/board'))).toEqual([]);

  // The second half of a double press must not give the answer away, and a poll must not outlive its slide.
  await goTo('.demo');
  await deck.locator('section.present.live').waitFor();
  for (let press = 0; press < 2; press++) await deck.keyboard.press('PageDown');
  await deck.getByText('No votes have arrived yet').waitFor();
  await tabs[0].locator('.poll', { hasText: 'average node' }).waitFor();
  await goTo('.guess');
  await tabs[0].locator('.poll', { hasText: (await deck.textContent('section.present h2'))! }).waitFor();
  await tabs[0].locator('.poll button').nth(0).click();
  // Each tab polls the room by itself, so the second may still show the previous question.
  await tabs[1].locator('.poll button:nth-of-type(1)[aria-pressed=true]').waitFor();
  await tabs[1].locator('.poll button').nth(1).click();
  await tabs[0].locator('.poll button:nth-of-type(2)[aria-pressed=true]').waitFor();
  await deck.keyboard.press('c');
  await speaker.frameLocator('#current-slide iframe').locator('.voted', { hasText: '1 of 1, plus 1' }).waitFor();
  await deck.locator('section.present .latecomers', { hasText: code }).waitFor();
  const counts = () => deck.locator('section.present .answers b').allTextContents();
  expect(await counts()).toEqual(['', '', '']);
  await speaker.keyboard.press('PageDown');
  await expect.poll(counts).toEqual(['0', '1', '1']);
  await tabs[0].locator('.poll').waitFor({ state: 'detached' });
  room.kill('SIGKILL');
  await tabs[0].getByText('Reconnecting').waitFor();
  const resumed = await serveClass(workshop, '--host', '127.0.0.1');
  await tabs[0].getByText('You are in the class').waitFor();
  const projectorUrl = /projector: (\S+)/.exec(output)![1]!;
  await expect.poll(async () => (await viewOf(projectorUrl))?.poll?.counts).toEqual([0, 1, 0]);
  await answerFromRoom(deck);
  expect(await counts()).toEqual(['0', '1', '1']);
  expect(await deck.locator('section.present .beat.visible').count()).toBe(0);
  await deck.keyboard.press('PageUp');
  await tabs[0].locator('.poll').waitFor();
  expect(await counts()).toEqual(['', '', '']);

  for (let press = 0; press < 3; press++) await deck.keyboard.press('PageDown');
  await tabs[0].getByText(/was right|the answer is/).waitFor();
  await deck.keyboard.press('PageUp');
  await deck.locator('section.present [data-moment=waiting]').waitFor({ state: 'attached' });
  await deck.keyboard.press('PageUp');
  await deck.locator('section.present:not(.guess)').waitFor();
  await goTo('.guess');
  expect(await counts()).toEqual(['0', '1', '1']);
  for (let press = 0; press < 2; press++) await speaker.keyboard.press('r');
  await tabs[0].locator('.poll').waitFor();
  await deck.keyboard.press('a');
  for (let press = 0; press < 3; press++) await deck.keyboard.press('PageDown');
  await deck.locator('section.present [data-moment=told]').waitFor();

  resumed.room.kill('SIGTERM');
  await once(resumed.room, 'close');
  expect(resumed.printed()).toMatch(/ 1 {2}.*\n +1 {2}.*\n[^]*step 01, peer selection +26 +\d+\n[^]*Total +240/);
  const afternoon = await serveClass(workshop, '--host', '127.0.0.1', '--class', 'new');
  expect(afternoon.printed()).not.toContain(code);
  for (const view of [deck, speaker.frameLocator('#current-slide iframe')]) {
    await view.locator('section.present [data-moment=waiting]').waitFor({ state: 'attached' });
    await expect.poll(() => view.locator('section.present .answers b').allTextContents()).toEqual(['', '', '']);
  }
  expect(workshop.read(/Saved as (\S+)/.exec(resumed.printed())![1]!)).toContain('(asked again)');
});

test("the deck's clicker runs a demonstration, also from the speaker view, and can go back to it", async () => {
  const { deck, goTo, openSpeakerView } = await teach(Workshop.fresh(), '--alone', '4');
  await goTo('.exercise');
  await deck.locator('.finished', { hasText: '4 of 4 finished' }).waitFor();
  await goTo('.demo');
  await deck.locator('section.present.live').waitFor();
  const speaker = await openSpeakerView();
  const preview = speaker.frameLocator('#current-slide iframe');
  const room = deck.locator('.demonstration');

  await deck.keyboard.press('PageDown');
  await preview.locator('.voted', { hasText: 'Votes: 4 of 4' }).waitFor();
  await speaker.keyboard.type('Dr. Who?');
  await speaker.keyboard.press('Control+v');
  await expect.poll(() => preview.locator('.demonstration input').inputValue()).toBe('Dr. Who?');
  await deck.keyboard.type(' oh, boots.');
  await expect.poll(() => preview.locator('.demonstration input').inputValue()).toBe('Dr. Who? oh, boots.');
  await speaker.keyboard.press('PageDown');
  await room.locator('.answers b', { hasText: /\d/ }).first().waitFor();
  await speaker.keyboard.press('PageDown');
  await room.locator('.name', { hasText: 'Dmitri' }).waitFor();
  // Neither the overview, nor another window, nor a reload ends the run.
  for (const key of ['o', 'ArrowRight', 'ArrowLeft', 'o']) await deck.keyboard.press(key, { delay: 400 });
  const other = await deck.context().browser()!.newPage();
  await Promise.all([answerFromRoom(other), other.goto(new URL('/', deck.url()).href)]);
  await other.close();
  await deck.reload();
  await room.getByText('→ Replay').waitFor();
  await room.locator('.right', { hasText: 'three times or more' }).waitFor();
  await deck.keyboard.press('PageDown');
  const frames = Number((await room.getByText('Replay: 1 of').textContent())!.split(' ').at(-1));
  // These presses come faster than the room answers.
  await deck.evaluate((presses) => {
    for (let i = 0; i < presses; i++) postMessage(JSON.stringify({ method: 'triggerKey', args: [34] }), '*');
  }, frames);
  await deck.locator('section.present h2', { hasText: 'Break' }).waitFor();
  await speaker.frameLocator('#current-slide iframe').locator('section.present h2', { hasText: 'Break' }).waitFor();
  await deck.keyboard.press('PageUp');
  await room.locator('.caption', { hasText: 'told nobody new' }).waitFor();
});

test('a decision in either edition reaches the board and the summary', async () => {
  const workshop = Workshop.fresh();
  workshop.write('dist/workshop.html', await buildHtml(releasedThrough(2)));
  rmSync(`${workshop.root}/packages/browser/package-lock.json`);
  const { child, addresses } = await openRoom(workshop, '--port', String((await freePort()) - 1));
  const [, join, boardUrl, pageUrl] = addresses as [string, string, string, string];
  start(workshop, ...join.split(' '), '--name', 'Tess');
  const browser = await launch();
  onTestFinished(() => browser.close());
  const [board, learner] = [await browser.newPage(), await browser.newPage({ reducedMotion: 'reduce' })];
  await board.goto(boardUrl);
  await learner.goto(`${pageUrl}#1`);
  await learner.fill('#room input', 'Bea');
  await learner.getByRole('button', { name: 'Join the class' }).click();

  await decideFanout(workshop);
  await board.locator('#decisions', { hasText: /1 of 2 decided.*fanout.*Tess.*Not yet: Bea/ }).waitFor();
  for (const step of ALL_STEPS.slice(0, 2)) {
    await learner.evaluate((number) => (location.hash = `#${number}`), step.number);
    await learner.locator('#filename', { hasText: step.file }).waitFor({ state: 'attached' });
    await replaceCode(learner, solutionOf(ROOT, step));
    await learner.locator('#tests', { hasText: `Step ${step.number} is done` }).waitFor({ state: 'attached' });
  }
  await learner.click('[data-panel=lesson]');
  await learner.check('#lesson [role=radiogroup] >> nth=1 >> input >> nth=1');
  await learner.click('#lesson .decision tr:has-text("fanout 3")');
  await board.locator('#decisions', { hasText: /2 of 2 decided.*Bea, Tess/ }).waitFor();

  let summary = '';
  child.stdout!.on('data', (data: Buffer) => (summary += data.toString()));
  child.kill('SIGTERM');
  await once(child, 'close');
  expect(summary).toMatch(/ 2 {2}02 The fanout/);
});
