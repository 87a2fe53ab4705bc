// Runs a property over seeds, and keeps the first failure of each kind.
// EXPORT_SEED is the first seed. With EXPORT_SECONDS, the run lasts that long instead of a fixed number of seeds.
// Other properties name their own variables.
import type { Test } from 'tap'
import type { TestNode } from './test-node.js'
import { walkedNode } from './walked-node.js'

/** Failures of one `kind` are likely to have one cause. */
export type Fail = (kind: string, details: string) => void
type Property = (node: TestNode, seed: number, fail: Fail) => Promise<void>

/** Only a hanging test reaches it, also on a busy machine. */
const SPARE_MS = 900_000

/** @param defaultSeed the first one, unless the variable names it */
export async function runSeeds(
  t: Test,
  seedCount: number,
  property: Property,
  { prefix = 'EXPORT', defaultSeed = 1 } = {},
): Promise<void> {
  const firstSeed = Number(process.env[`${prefix}_SEED`] ?? defaultSeed)
  const seconds = process.env[`${prefix}_SECONDS`]
  const durationMs = Number(seconds ?? 0) * 1000
  const endMs = performance.now() + durationMs
  t.setTimeout(durationMs + SPARE_MS)
  const failures = new Map<string, { first: string; count: number }>()
  let seed = firstSeed
  const fail: Fail = (kind, details) => {
    const {
      first = `${prefix}_SEED=${seed} ${prefix}_SECONDS=0 replays it: ${details}`,
      count = 0,
    } = failures.get(kind) ?? {}
    failures.set(kind, { first, count: count + 1 })
  }
  do {
    const node = await walkedNode(seed)
    try {
      await property(node, seed, fail)
    } catch (error) {
      fail(String(error), String((error as Error).stack))
    } finally {
      await node.close()
    }
    seed += 1
  } while (seconds === undefined ? seed < firstSeed + seedCount : performance.now() < endMs)
  for (const [kind, { first, count }] of failures) t.comment(`FOUND ${kind} (${count}x), ${first}`)
  t.equal(failures.size, 0, `no failure with the seeds ${firstSeed} to ${seed - 1}`)
}
