/** The `Store` that the applications of step 10 are written against, on top of a member's keys. */

export interface Store {
  /** This member's ID. It stays the same after a restart. */
  readonly node: number;
  /** This process's ID. No other process ever has it, so it changes after a restart. */
  readonly process: string;
  get(key: string): string | undefined;
  /** Any string is a value, even an empty one. Of two concurrent writes to a key, only one survives. */
  set(key: string, value: string): void;
  /** The keys on this replica that start with `prefix`, in no particular order. */
  keys(prefix?: string): string[];
}

/** Goes before an empty value, which would otherwise delete the key, and before any value that starts with it. */
const ESCAPE = '\0';
const CREATED_TWICE =
  'two applications write under one process ID, and can overwrite each other. ' +
  'Create the application once, or wrap its create function in oncePerStore';
const KEYS_DELETED =
  'keys were deleted under a running application, which can bring old data back. To start over, use a new store name';

type Create<App> = (store: Store) => App;

/** What one process has done with a store. */
interface Usage {
  readonly applications: Map<Create<unknown>, unknown>;
  /** The handle that writes under the process ID. */
  writer?: Store;
  lastKey?: string;
}

const origins = new WeakMap<Store, { readonly stores: ApplicationStores; readonly name: string }>();

/** Makes `create` run once per member and store name, as it does in step 10. Later calls get the same application. */
export function oncePerStore<App>(create: Create<App>): Create<App> {
  return (store) => {
    const origin = origins.get(store);
    return origin === undefined ? create(store) : origin.stores.application(origin.name, create);
  };
}

/**
 * Step 10 promises that an application has its process ID to itself, and that no key is deleted. A design may therefore
 * keep state in variables. A program can break both promises, so a member's stores warn when it does.
 */
export class ApplicationStores {
  readonly #member: Store;
  readonly #usages = new Map<string, Usage>();
  readonly #warned = new Set<string>();

  constructor(member: Store) {
    this.#member = member;
  }

  /** Each name has its own keys, so applications clash neither with each other nor with the reserved keys. */
  open(name: string): Store {
    if (typeof name !== 'string' || !/^[^/]+$/.test(name)) {
      throw new TypeError("a store needs a name without a slash, as in store('likes')");
    }
    const member = this.#member;
    let usesProcessId = false;
    let lastKey: string | undefined;
    const store: Store = {
      node: member.node,
      get process() {
        usesProcessId = true;
        return member.process;
      },
      get(key) {
        const value = member.get(qualify(name, key));
        return value?.startsWith(ESCAPE) ? value.slice(ESCAPE.length) : value;
      },
      set: (key, value) => {
        if (this.#isDeleted(lastKey)) this.#warnOnce(name, KEYS_DELETED);
        const usage = this.#usageOf(name);
        const needsEscape = typeof value === 'string' && (value === '' || value.startsWith(ESCAPE));
        member.set(qualify(name, key), needsEscape ? ESCAPE + value : value);
        lastKey = qualify(name, key);
        usage.lastKey = lastKey;
        if (!usesProcessId) return;
        usage.writer ??= store;
        if (usage.writer !== store) this.#warnOnce(name, CREATED_TWICE);
      },
      keys: (prefix = '') => member.keys(qualify(name, prefix)).map((key) => key.slice(qualify(name, '').length)),
    };
    origins.set(store, { stores: this, name });
    return store;
  }

  application<App>(name: string, create: Create<App>): App {
    const { applications } = this.#usageOf(name);
    if (!applications.has(create)) applications.set(create, create(this.open(name)));
    return applications.get(create) as App;
  }

  /** A store that has been emptied starts over, so that a new application does not inherit the old one's variables. */
  #usageOf(name: string): Usage {
    const known = this.#usages.get(name);
    const isEmptied = this.#isDeleted(known?.lastKey) && this.#member.keys(qualify(name, '')).length === 0;
    const usage = known === undefined || isEmptied ? { applications: new Map() } : known;
    this.#usages.set(name, usage);
    return usage;
  }

  #isDeleted(writtenKey: string | undefined): boolean {
    return writtenKey !== undefined && this.#member.get(writtenKey) === undefined;
  }

  /** Once per problem, because a program may have a store for each of thousands of posts. */
  #warnOnce(name: string, problem: string): void {
    if (!this.#warned.has(problem)) process.emitWarning(`store ${name}: ${problem}`);
    this.#warned.add(problem);
  }
}

function qualify(name: string, key: string): string {
  if (typeof key !== 'string') throw new TypeError('the key must be a string');
  return `store/${name}/${key}`;
}
