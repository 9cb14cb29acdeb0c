/** A share in per cent, with so many decimals at most. Neither all nor nothing is said before it is true. */
export function percent(share: number, decimals = 0): string {
  const least = 10 ** -decimals;
  const rounded = Number((100 * share).toFixed(decimals));
  return `${share > 0 && rounded === 0 ? least : share < 1 && rounded === 100 ? 100 - least : rounded}%`;
}
