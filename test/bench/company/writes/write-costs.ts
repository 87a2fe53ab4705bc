// Measures every write and its preview on the nodes in turn, and ranks the results.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { valueAt } from '../../../../src/lib/index.js'
import { inOrderOf, milliseconds, print, sum } from '../../statistics.js'
import type { CompanyNode, MeasuredRequest, Reply, Sample } from '../company-node.js'
import { costOf, REPEAT_MS_MAX } from '../request-costs.js'
import { LEFT_OUT, SCENARIOS, withoutSample } from './samples.js'
import { ScenarioRun, writeRoutesOf } from './scenario-run.js'
import { nameOf, type Scenario, type Step } from './steps.js'

const GROWTH_MAX = 2
const WORST_SHOWN = 10
const CAP_MS = 60_000
/** A scenario is not repeated if one of its writes takes this much CPU time. */
const SLOW_WRITE_MS = 3000
/** The refusal of a route without a preview. Each API has its own form of errors, but they share this message. */
const NO_PREVIEW = /has no dry run/

/** `laterMs` is the CPU time from the answer until the search index has caught up. */
type WriteSample = Sample & { readonly laterMs: number }
type Row = {
  readonly name: string
  readonly small: readonly WriteSample[]
  readonly large: readonly WriteSample[]
}

/** @param nodes the smaller company and the larger one @param only selects rows by name */
export async function measureWrites(
  nodes: readonly CompanyNode[],
  only: RegExp,
  rounds: number,
): Promise<void> {
  const [small, large] = nodes as [CompanyNode, CompanyNode]
  const routes = await writeRoutesOf(large)
  const server = createServer((_, response) => response.end()).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const receiver = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
  const meter = new WriteMeter(only)
  const scenarios = new Set(SCENARIOS.filter(steps => steps.some(step => meter.selects(step))))
  for (let round = 0; round < rounds; round++)
    for (const scenario of scenarios) {
      const runs = inOrderOf(round, nodes).map(
        node => new ScenarioRun(node, routes, { round, receiver }),
      )
      if (!(await meter.play(scenario, runs))) scenarios.delete(scenario)
    }
  server.close()
  printRows(meter.rows(small, large))
  const missing = withoutSample([...routes.keys()])
  const leftOut = Object.values(LEFT_OUT).flat()
  print(
    `Of ${routes.size} write routes, ${leftOut.length} are left out for a reason, and ${missing.length} lack a sample.`,
  )
  const faults = [...missing.map(route => `${route} has no sample.`), ...meter.faults]
  for (const fault of faults) print(`  Not timed: ${fault}`)
  if (faults.length > 0) process.exitCode = 1
}

class WriteMeter {
  readonly faults = new Set<string>()
  readonly #samples = new Map<string, Map<CompanyNode, WriteSample[]>>()
  readonly #withoutPreview = new Set<string>()

  constructor(private readonly only: RegExp) {}

  selects(step: Step): boolean {
    return [nameOf(step), previewNameOf(step)].some(name => this.only.test(name))
  }

  /** A write that fails ends the scenario, because later steps depend on it. @returns whether to repeat it */
  async play(scenario: Scenario, runs: readonly ScenarioRun[]): Promise<boolean> {
    let longestMs = 0
    for (const step of scenario)
      for (const run of runs)
        try {
          const request = await run.requestOf(step)
          await this.#preview(step, run, request)
          const reply = await this.#send(nameOf(step), run.node, request)
          run.remember(step, reply)
          longestMs = Math.max(longestMs, reply.cpuMs)
        } catch (error) {
          this.faults.add(`${nameOf(step)} and the rest of its scenario: ${error}`)
          return false
        }
    return longestMs < SLOW_WRITE_MS
  }

  rows(small: CompanyNode, large: CompanyNode): Row[] {
    return [...this.#samples]
      .map(([name, byNode]) => ({
        name,
        small: byNode.get(small) ?? [],
        large: byNode.get(large) ?? [],
      }))
      .filter(row => row.small.length > 0 && row.large.length > 0)
  }

  /** The documents name the parameter `dry_run`. Only the node's answer shows whether a route takes the prefix. */
  async #preview(step: Step, run: ScenarioRun, request: MeasuredRequest): Promise<void> {
    const name = previewNameOf(step)
    const earlier = this.#samples.get(name)?.get(run.node) ?? []
    const hasTakenLong = sum(earlier.map(({ cpuMs }) => cpuMs)) >= REPEAT_MS_MAX
    if (!this.only.test(name) || this.#withoutPreview.has(name) || hasTakenLong) return
    const hasParameter = run
      .routeOf(step)
      .operation.parameters.some(({ name }) => name === 'dry_run')
    const separator = request.path.includes('?') ? '&' : '?'
    const path = hasParameter
      ? `${request.path}${separator}dry_run=true`
      : `/dry-run${request.path}`
    try {
      await this.#send(name, run.node, { ...request, path })
    } catch (error) {
      this.#withoutPreview.add(name)
      if (!NO_PREVIEW.test(String(error))) this.faults.add(`${name}: ${error}`)
    }
  }

  /** @throws unless the request succeeds, so that a refusal never counts as a sample */
  async #send(name: string, node: CompanyNode, request: MeasuredRequest): Promise<Sample & Reply> {
    const { text, revision, ...sample } = await node.measure(request, CAP_MS)
    if (sample.status === 0)
      throw new Error(`It was cancelled after ${milliseconds(sample.cpuMs)}.`)
    if (sample.status >= 300) throw new Error(`${sample.status} ${text.slice(0, 300)}`)
    const laterMs = await node.catchUp()
    if (this.only.test(name))
      valueAt(valueAt(this.#samples, name, new Map()), node, []).push({ ...sample, laterMs })
    return { ...sample, text, revision }
  }
}

function previewNameOf(step: Step): string {
  return `preview of ${nameOf(step)}`
}

function growthOf({ small, large }: Row): number {
  return costOf(large) / costOf(small)
}

/** The rows are ranked by what a user of the larger company waits for. */
function printRows(unsorted: readonly Row[]): void {
  const rows = unsorted.toSorted((a, b) => costOf(b.large) - costOf(a.large))
  const printAll = (title: string, shown: readonly Row[]): void => {
    print(title)
    for (const row of shown) print(lineOf(row))
  }
  const columns =
    'CPU time in each company, growth | in the larger: first run, block, work after the answer | write'
  printAll(columns, rows)
  printAll(`The ${WORST_SHOWN} longest waits:`, rows.slice(0, WORST_SHOWN))
  const misses = rows.filter(row => growthOf(row) > GROWTH_MAX)
  const previews = rows.filter(({ name }) => name.startsWith(previewNameOf(''))).length
  printAll(
    `Of ${rows.length - previews} writes and ${previews} previews, ${misses.length} grow more than ${GROWTH_MAX} times:`,
    misses,
  )
}

function lineOf(row: Row): string {
  const { name, small, large } = row
  const least = (figure: 'blockMs' | 'laterMs') => Math.min(...large.map(sample => sample[figure]))
  const cells = (...times: number[]) => times.map(ms => milliseconds(ms).padStart(9)).join('')
  const growth = `${growthOf(row).toFixed(1)} x`.padStart(8)
  const details = cells(costOf(large.slice(0, 1)), least('blockMs'), least('laterMs'))
  return `${cells(costOf(small), costOf(large))}${growth} |${details} | ${name}`
}
