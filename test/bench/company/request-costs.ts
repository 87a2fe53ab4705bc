// Measures requests on the nodes in turn, and compares the results with the targets.
import { milliseconds, print } from '../statistics.js'
import type { CompanyNode, Sample } from './company-node.js'
import type { Operation } from './operations.js'

const GROWTH_MAX = 3
/** A quarter of the default `raft.election`. */
const BLOCK_MS_MAX = 100
/** A request is not repeated once its runs on one node have taken this much CPU time. */
export const REPEAT_MS_MAX = 1200
const PAGE_MS_MAX = 150
const WORST_SHOWN = 5

/** `runs` has the samples of each node, from the smallest company to the largest. */
type Result = Operation & { readonly runs: readonly Sample[][] }

export async function measureRequests(
  nodes: readonly CompanyNode[],
  operations: readonly Operation[],
  rounds: number,
  capMs: number,
): Promise<Result[]> {
  const results = operations.map(operation => ({
    ...operation,
    runs: nodes.map((): Sample[] => []),
  }))
  for (let round = 0; round < rounds; round++) {
    // Without a write, a cache could answer every round but the first.
    for (const node of nodes) await node.editDistantHost()
    for (const result of results)
      for (const [at, node] of nodes.entries()) {
        const samples = result.runs[at] as Sample[]
        const spentMs = samples.reduce((sum, { cpuMs }) => sum + cpuMs, 0)
        if (spentMs >= REPEAT_MS_MAX) continue
        const { status, cpuMs, blockMs } = await node.measure(result, capMs)
        samples.push({ status, cpuMs, blockMs })
      }
  }
  print('CPU time in each company | longest block in the largest: best to worst run | request')
  for (const result of results) print(lineOf(result))
  return results
}

export function printGrowth(results: readonly Result[]): void {
  const growthOf = ({ runs: [small = [], large = []] }: Result) => costOf(large) / costOf(small)
  const isAnswered = ({ runs }: Result) =>
    runs.flat().every(({ status }) => status > 0 && status < 300)
  const answered = results.filter(isAnswered).sort((a, b) => growthOf(b) - growthOf(a))
  const misses = answered.filter(result => growthOf(result) > GROWTH_MAX).length
  const failed = results.length - answered.length
  print(
    `Of ${results.length} requests, ${misses} grow more than ${GROWTH_MAX} times, and ${failed} failed or were cancelled. The worst:`,
  )
  for (const result of answered.slice(0, Math.max(WORST_SHOWN, misses)))
    print(`  ${growthOf(result).toFixed(1)} x${lineOf(result)}`)
}

/** A page's first run counts too, because it pays for whatever the node has not computed since its start. */
export function printSlowPages(results: readonly Result[]): void {
  const timesOf = ({ runs }: Result) => (runs.at(-1) ?? []).map(({ cpuMs }) => cpuMs)
  const worstOf = (result: Result) => Math.max(...timesOf(result))
  const sorted = results.toSorted((a, b) => worstOf(b) - worstOf(a))
  const misses = sorted.filter(result => worstOf(result) > PAGE_MS_MAX).length
  print(
    `Of ${results.length} requests, ${misses} took over ${PAGE_MS_MAX} ms of CPU time in some run. The worst, run by run:`,
  )
  for (const result of sorted.slice(0, Math.max(WORST_SHOWN, misses)))
    print(`  ${timesOf(result).map(Math.round).join(', ')} ms | ${result.name}`)
}

export function printBlocks(results: readonly Result[]): void {
  const longestOf = (result: Result) => Math.max(...blocksOf(result))
  const sorted = results.toSorted((a, b) => longestOf(b) - longestOf(a))
  const misses = sorted.filter(result => longestOf(result) > BLOCK_MS_MAX).length
  print(
    `Of ${results.length} requests, ${misses} blocked the event loop for over ${BLOCK_MS_MAX} ms. The worst:`,
  )
  for (const result of sorted.slice(0, Math.max(WORST_SHOWN, misses))) print(lineOf(result))
}

/** The cheapest run, so that neither compilation nor a background job counts. */
export function costOf(samples: readonly Sample[]): number {
  return Math.min(...samples.map(({ cpuMs }) => cpuMs))
}

function blocksOf({ runs }: Result): number[] {
  return (runs.at(-1) ?? []).map(({ blockMs }) => blockMs)
}

function formatCost(samples: readonly Sample[]): string {
  const refused = samples.find(({ status }) => status >= 300)
  if (refused !== undefined) return `status ${refused.status}`
  const isCancelled = samples.every(({ status }) => status === 0)
  return `${isCancelled ? '> ' : ''}${milliseconds(costOf(samples))}`
}

function lineOf(result: Result): string {
  const costs = result.runs.map(samples => formatCost(samples).padStart(11)).join('')
  const blocks = blocksOf(result).map(Math.round)
  const range = `${Math.min(...blocks)} to ${Math.max(...blocks)} ms`
  return `${costs} | ${range.padStart(13)} | ${result.name}`
}
