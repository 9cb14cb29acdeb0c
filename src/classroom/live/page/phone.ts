import type { Message, StoringNode, World } from '../../../gossip/types.ts';
import type { ClusterCode } from '../../../cluster/code.ts';
import { SeededRandom } from '../../../host/node/random.ts';
import { DoubtingNode } from '../../../wire/doubting-node.ts';
import { GuardedNode } from '../../../wire/guarded-node.ts';
import { badgeOf, WALL_NAME, whyNoName } from '../badge.ts';
import { enterRoom, type Guest } from '../guest.ts';
import type { Notice, Question } from '../notice.ts';
import type { Welcome } from '../view.ts';

/** So many milliseconds' worth of messages goes to the door at once. */
const TOGETHER = 20;
const EVERY = 500;

const byId = (id: string): HTMLElement => document.getElementById(id)!;

/** The same phone keeps its seat when its page is loaded again. */
function seatKey(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(12));
  return (sessionStorage['seat'] ??= [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join(''));
}

/** Runs a node of the reference in this page. What it sends goes to the door, which seals it. */
export function beOnThePhone(code: ClusterCode): void {
  const form = byId('enter') as HTMLFormElement;
  const field = byId('name') as HTMLInputElement;
  // Before that, the browser itself would send the form.
  form.querySelector('button')!.disabled = false;
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    const why = whyNoName(field.value);
    byId('trouble').textContent = why ?? '';
    if (why !== undefined) return;
    form.hidden = true;
    byId('in').hidden = false;
    connect(code, field.value);
  });
}

function connect(code: ClusterCode, name: string): void {
  const address = `/phone/talk${location.search}&seat=${seatKey()}`;
  let hear: (from: number, bytes: Uint8Array) => void = () => {};
  let waiting: string[] = [];
  let node: StoringNode | undefined;
  const post = (): void => {
    const body = waiting.join('\n');
    waiting = [];
    void fetch(address, { method: 'POST', body }).catch(() => {});
  };
  const world = (random: World['random']): World => ({
    random,
    listen: (then) => void (hear = then),
    after(milliseconds, then) {
      const timer = setTimeout(then, milliseconds);
      return () => clearTimeout(timer);
    },
    send(to, bytes) {
      if (waiting.length === 0) setTimeout(post, TOGETHER);
      // An address is that of the wall: a phone knows no other.
      waiting.push(`${typeof to === 'string' ? '' : to} ${new TextDecoder().decode(bytes)}`);
    },
  });
  const door = new EventSource(address);
  door.onmessage = ({ data }: MessageEvent<string>) => {
    const [, from, bytes] = /^(\d+) (.*)$/.exec(data) ?? [];
    if (bytes !== undefined)
      hear(
        Number(from),
        Uint8Array.from(atob(bytes), (letter) => letter.charCodeAt(0)),
      );
    // Whoever comes back, after a lock say, goes on as the node that it was.
    else node ??= live(code, JSON.parse(data) as Welcome, world, name);
  };
}

function live(
  code: ClusterCode,
  { id, life, knobs, room }: Welcome,
  worldWith: (random: World['random']) => World,
  name: string,
): StoringNode {
  const random = new SeededRandom(life, id);
  const bare = code.createNode({ ...(knobs as object), id, members: [id], random } as never) as StoringNode;
  const guarded = new GuardedNode<Message>(bare, { sizeOf: (message) => code.encode(message).length, room });
  const node = new DoubtingNode(guarded);
  const guest = enterRoom({
    node,
    world: worldWith(random),
    life,
    badge: { name },
    onNotice: (notice) => ask(notice, guest),
    onRumor: (via) => showRumor(badgeOf(via, (key) => node.read(key))?.name),
  });
  code.run(node, guest.world).join(['the wall']);
  letAskForHelp(guest);
  setInterval(() => tellBeliefs(node), EVERY);
  return node;
}

function tellBeliefs(node: StoringNode): void {
  const others = node.readAll().filter(({ key }) => key.startsWith('member/')).length - 1;
  const beliefs = [...node.beliefs!.values()];
  const count = (wanted: string): number => beliefs.filter((belief) => belief === wanted).length;
  const doubts = [`${count('suspect')} suspected`, `${count('dead')} declared dead`].filter(
    (each) => !each.startsWith('0'),
  );
  byId('said').textContent =
    others < 1 ? 'Joining …' : `You are a node. Known peers: ${others} (${doubts.join(', ') || 'all alive'}).`;
}

function showRumor(sender: string = 'a peer'): void {
  const from = sender === WALL_NAME ? 'the projector' : sender;
  byId('rumor').textContent = `You heard the rumor from ${from} at ${new Date().toLocaleTimeString()}.`;
}

function ask({ question }: Notice, guest: Guest): void {
  if (question !== undefined) byId('rumor').textContent = '';
  byId('question').textContent = question?.text ?? '';
  byId('answers').replaceChildren(
    ...(question?.answers ?? []).map((answer, i) => answerButton(answer, 'abc'[i]!, question!, guest)),
  );
}

function answerButton(answer: string, letter: string, { number }: Question, guest: Guest): HTMLElement {
  const button = document.createElement('button');
  button.textContent = answer;
  button.onclick = () => {
    guest.wear({ guess: `${number}${letter}` });
    for (const each of byId('answers').children) each.setAttribute('aria-pressed', String(each === button));
  };
  return button;
}

function letAskForHelp(guest: Guest): void {
  const button = byId('help');
  button.onclick = () => {
    const help = button.getAttribute('aria-pressed') !== 'true';
    button.setAttribute('aria-pressed', String(help));
    guest.wear({ help });
  };
}
