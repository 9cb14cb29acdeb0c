/** Measures the library, beside Serf or on a virtual network. */
export { compareWithSerf, renderComparison, SERF_SIZES } from './bench/compare.ts';
export { measureVirtual, renderVirtual, VIRTUAL_SIZES } from './bench/virtual.ts';
