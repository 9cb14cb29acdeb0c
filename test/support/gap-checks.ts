/**
 * A test drives a whole node, so one half-written gap can fail a test that is about another. To tell them apart, the
 * failed test is repeated while each call of a gap is checked against its task. This never changes a test's result.
 */

/** A finished call of a gap, and the calls that it made to other gaps. */
export interface GapCall {
  readonly gap: string;
  readonly args: readonly unknown[];
  readonly result: unknown;
  readonly calls: readonly GapCall[];
}

/** What a gap did wrong, completing "it …". Undefined if the check found nothing. */
export type Problem = string | undefined;

/** The checks for one gap of the class `T`. They read its state, and never call a gap. */
export interface GapCheck<T> {
  readonly returnsArray?: true;
  /** A problem with the arguments is the fault of the gap that passed them. */
  readonly checkArguments?: (...args: never[]) => Problem;
  /** Runs before the call, and returns the check to run after it. */
  readonly checkCall?: (self: T, ...args: never[]) => (call: GapCall) => Problem;
}

export type GapChecks<T> = Readonly<Record<string, GapCheck<T>>>;

export interface GapFault {
  readonly gap: string;
  readonly problem: string;
  readonly isMissingArray: boolean;
}

const MISSING_ARRAY = 'must return an array in every case, even an empty one';

let declared: { readonly create: () => object; readonly checks: GapChecks<never> } | undefined;

/** Declares a step's checks. `create` returns any instance of the class that has the gaps. */
export function checkGaps<T>(create: () => object, checks: GapChecks<T>): void {
  declared = { create, checks };
}

let observer: GapObserver | undefined;
const faultsByError = new WeakMap<Error, GapFault | undefined>();

/** Ties an error to the node that acted last. A test that shrinks its input tries other nodes before it throws. */
export function noteFailure(error: Error): void {
  if (observer !== undefined && !faultsByError.has(error)) faultsByError.set(error, observer.fault);
}

/**
 * The first fault of the node on which a test failed.
 *
 * @param repeat runs `prepare` and then the test, and returns its error if it failed as before
 */
export function findGapFault(repeat: (prepare: () => void) => unknown): GapFault | undefined {
  // In VS Code's debugger, a repeat would stop at every breakpoint again.
  if (declared === undefined || process.env.VSCODE_INSPECTOR_OPTIONS !== undefined) return undefined;
  const { create, checks } = declared;
  observer = new GapObserver();
  try {
    const error = repeat(() => observer?.attach(Object.getPrototypeOf(create()), checks));
    if (!(error instanceof Error)) return undefined;
    noteFailure(error);
    return faultsByError.get(error);
  } finally {
    observer.detach();
    observer = undefined;
  }
}

class GapObserver {
  private readonly faults = new WeakMap<object, GapFault>();
  private readonly stack: { readonly gap: string; readonly calls: GapCall[] }[] = [];
  private readonly restorers: (() => void)[] = [];
  private latest: object | undefined;

  get fault(): GapFault | undefined {
    return this.latest && this.faults.get(this.latest);
  }

  attach(prototype: object, checks: GapChecks<never>): void {
    // An older starter may lack one gap. A node that lacks more has its own structure, even if a name coincides.
    if (Object.keys(checks).filter((gap) => !(gap in prototype)).length > 1) return;
    for (const [gap, check] of Object.entries(checks)) {
      const method: unknown = Reflect.get(prototype, gap);
      if (typeof method !== 'function') continue;
      const observe = this.observe.bind(this, gap, check);
      Reflect.set(prototype, gap, function (this: never, ...args: never[]) {
        return observe(this, args, () => method.apply(this, args));
      });
      this.restorers.push(() => Reflect.set(prototype, gap, method));
    }
  }

  detach(): void {
    for (const restore of this.restorers) restore();
  }

  private observe(gap: string, check: GapCheck<never>, self: never, args: never[], run: () => unknown): unknown {
    this.latest = self;
    const caller = this.stack.at(-1);
    if (caller !== undefined) this.note(self, caller.gap, () => check.checkArguments?.(...args));
    const checkResult = attempt(() => check.checkCall?.(self, ...args));
    const calls: GapCall[] = [];
    this.stack.push({ gap, calls });
    try {
      const call = { gap, args, result: run(), calls };
      caller?.calls.push(call);
      if (check.returnsArray && !Array.isArray(call.result)) {
        this.note(self, gap, () => MISSING_ARRAY);
      }
      this.note(self, gap, () => checkResult?.(call));
      return call.result;
    } finally {
      this.stack.pop();
    }
  }

  /** Later problems may only be consequences of the first. */
  private note(self: object, gap: string, check: () => Problem): void {
    const problem = this.faults.has(self) ? undefined : attempt(check);
    if (problem !== undefined) this.faults.set(self, { gap, problem, isMissingArray: problem === MISSING_ARRAY });
  }
}

/** A learner may rename or reshape the private state that a check reads. The check then finds nothing. */
function attempt<T>(check: () => T): T | undefined {
  try {
    return check();
  } catch {
    return undefined;
  }
}
