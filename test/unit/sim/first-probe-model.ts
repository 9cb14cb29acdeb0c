/**
 * The mean number of periods until a dead node is first probed, when each of the n−1 others probes
 * one random peer a period: 1/(1−(1−1/(n−1))^(n−1)), about e/(e−1) = 1.58. After SWIM 2002.
 */
export function periodsToFirstProbe(nodes: number): number {
  const others = nodes - 1;
  return 1 / (1 - (1 - 1 / others) ** others);
}
