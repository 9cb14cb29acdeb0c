import type { NodeId } from '../../gossip/types.ts';
import type { Axes, Series } from '../../terminal/chart.ts';
import type { Line, Style } from '../../platform/text/line.ts';
import type { Recording, Frame } from '../../recording/recording.ts';
import type { Order } from '../order.ts';

/** How messages are listed. */
export interface MessageSigns {
  /** What the signs mean, beside the list. */
  readonly screen: string;
  /** The same as a sentence. */
  readonly plain: string;
  /** Is a message that brought nothing new told apart from one that did? */
  readonly duplicates: boolean;
  /** Does the list name the type of each message? */
  readonly kinds: boolean;
}

/** Some words about a run, the most important first. */
export interface Figure {
  /** A brief picture leaves it out. */
  readonly isDetail?: boolean;
  /** It counts the nodes in each category, as the legend does. */
  readonly repeatsLegend?: boolean;
  readonly words: readonly string[];
  readonly style?: Style;
}

/** A chart: what is in it, and between which ends. */
export interface Curves {
  readonly title: Line;
  readonly series: readonly Series[];
  readonly axes: Axes;
}

/** What was sent in a round. */
export interface News {
  /** What it is called when one tells another something; absent where nobody tells anything. */
  readonly told?: string;
  /** Everything else, counted. */
  readonly rest: readonly string[];
}

/** How the terminal presents a view of a recording. */
export interface Topic {
  /** What the picture does not explain itself: for the page of help. */
  readonly note: string;
  readonly signs: MessageSigns;
  /** What a character means where it stands for several nodes. */
  readonly ramp: string;
  /** How the columns of the raster are put in order, unless the reader wants another one. */
  readonly order: Order;

  /** Whom the picture is about, where it is about one node: the one that is said to be dead. */
  about?(film: Recording, frame: Frame, mark: NodeId | undefined): NodeId | undefined;
  /** The nodes in an order that only this topic knows, and what it is called. */
  layout?(film: Recording, order: Order): NodeId[] | undefined;
  orderWords?(order: Order): string | undefined;
  /** The chart up to a position. */
  curves?(film: Recording, position: number, unicode: boolean): Curves;
  /** The figures, a row each, the most important first. Their number does not change from round to round. */
  figures(film: Recording, position: number, about: NodeId | undefined): Figure[];
  news(film: Recording, frame: Frame): News;
  /** One node: what it is, and what it did. */
  nodeWords(film: Recording, frame: Frame, node: NodeId): [string, string];

  /** For the title in plain text, where signs must be explained before they are used. */
  key?(film: Recording): string;
  /** One round, in sentences without a full stop. */
  story(film: Recording, frame: Frame): string[];
}
