import type { CreateNode, SelectPeers } from '../../gossip/types.ts';
import { callerNode } from '../../host/node/caller-node.ts';
import { jsonNodes, type CreateReplica } from '../challenge/json-node.ts';
import { kindOf, type Step } from '../content/step.ts';
import { memberNodes, type MemberCode } from '../../sim/members/member-host.ts';

/** Turns what a step exports into nodes. The terminal's loader, the browser's and the deck's all end here. */
export function nodesOf(
  step: Step,
  module: Readonly<Record<string, unknown>>,
  loadIsolated: () => unknown,
): CreateNode {
  const { isIsolated, sendsJson, picksPeers, hasRuntime, exports } = kindOf(step);
  if (hasRuntime) return memberNodes(module as unknown as MemberCode);
  const create = isIsolated ? loadIsolated() : module[exports[0]!];
  if (sendsJson) return jsonNodes(create as CreateReplica);
  return picksPeers ? callerNode(create as SelectPeers) : (create as CreateNode);
}
