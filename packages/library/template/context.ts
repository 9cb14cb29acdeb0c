import type { Clock } from './clock.ts';
import type { Membership } from './membership.ts';
import type { Config } from './options.ts';
import type { Outbox } from './outbox.ts';
import type { StepRunner } from './step-runner.ts';
import type { Transport } from './transport.ts';

/** What the parts of one running member share. */
export interface Context {
  readonly config: Config;
  readonly node: StepRunner;
  readonly membership: Membership;
  readonly transport: Transport;
  readonly outbox: Outbox;
  readonly clock: Clock;
}
