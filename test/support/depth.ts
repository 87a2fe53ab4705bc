// Walks and properties run the first tenth of their cases, and all of them with IPAM_TEST_DEPTH=full, as in the release
// tier. The seeds are the same, so that the shallow run cannot fail where the deep one passes.
import type { Test } from 'tap'

const { IPAM_TEST_DEPTH: depth = '', IPAM_TEST_SEED: seed = '1' } = process.env
if (depth !== '' && depth !== 'full')
  throw new Error(`IPAM_TEST_DEPTH is full or unset, not ${depth}`)
if (!/^-?\d+$/.test(seed)) throw new Error(`IPAM_TEST_SEED is a whole number, not ${seed}`)

/** Assertions that the cases have covered everything hold only then. */
export const isDeep: boolean = depth === 'full'

/** Where every test's chance begins. IPAM_TEST_SEED tries other cases. */
export const testSeed: number = Number(seed)

/** How many of them to run. */
export function cases(fullCount: number): number {
  return isDeep ? fullCount : Math.ceil(fullCount / 10)
}

/** Parameters for fast-check, whose default count this is. */
export function runs(fullCount = 100): { readonly numRuns: number; readonly seed: number } {
  return { numRuns: cases(fullCount), seed: testSeed }
}

/**
 * For a further variant of something that another test of the file shows in CI: `atFullDepth(t)?.test(…)`.
 * @returns null, unless the run is at full depth
 */
export function atFullDepth(t: Test): Test | null {
  return isDeep ? t : null
}
