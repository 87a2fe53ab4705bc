// Runs ipam zone push until it is done or a signal arrives, and prints its results.
import {
  isOutage,
  type PushOptions,
  pushOnce,
  RESULTS,
  type Row,
  wantedNames,
  watch,
} from '../../../dns-push/index.js'
import { escapeControls } from '../../../lib/index.js'
import { counted } from '../../confirm.js'
import type { Context, ProcessIo } from '../../context.js'
import { CommandError, exitCodes, InterruptedError } from '../../errors.js'
import { csvLine } from '../../output/csv.js'
import {
  type Column,
  formatCell,
  isHumanReadable,
  type Output,
  showList,
} from '../../output/output.js'

const INTERRUPTS = ['SIGINT', 'SIGTERM'] as const

type Request = Omit<PushOptions, 'wanted' | 'environment' | 'signal'> & {
  readonly zones: readonly string[]
  readonly leases: boolean
  readonly watches: boolean
}

const columns: readonly Column<Row>[] = [
  { title: 'RESULT', value: row => row.result },
  { title: 'NAME', value: row => row.name },
  { title: 'TYPE', value: row => row.type },
  { title: 'TTL', value: row => row.ttl, wide: true },
  { title: 'DATA', value: row => row.values },
  { title: 'REASON', value: row => row.reason, text: true },
]

export async function runPush(
  { client, output }: Context,
  io: ProcessIo,
  { zones, leases, watches, ...request }: Request,
): Promise<void> {
  const stop = new AbortController()
  const interrupt = (): void => stop.abort(new InterruptedError())
  const wanted = wantedNames(client, { zones, leases })
  const options = { wanted, environment: io.environment, signal: stop.signal, ...request }
  for (const name of INTERRUPTS) process.once(name, interrupt)
  try {
    await (watches ? watchAndPrint(options, output, io) : pushAndPrint(options, output))
  } catch (error) {
    stop.signal.throwIfAborted()
    throw isOutage(error)
      ? new CommandError((error as Error).message, exitCodes.unreachable)
      : error
  } finally {
    for (const name of INTERRUPTS) process.off(name, interrupt)
  }
}

async function pushAndPrint(options: PushOptions, output: Output): Promise<void> {
  const { rows, failure } = await pushOnce(options)
  if (failure !== null && rows.length === 0) throw failure
  const server = options.server.label
  const groups = RESULTS.map(result => ({
    result,
    sets: rows.filter(row => row.result === result),
  }))
  const counts = Object.fromEntries(groups.map(({ result, sets }) => [result, sets.length]))
  const sets = groups.flatMap(group => (group.result === 'same' ? [] : group.sets.sort(byName)))
  const answer = { server, dry_run: options.isDryRun, counts, sets }
  if (sets.length > 0 || !isHumanReadable(output))
    await showList(output, { answer, rows: sets, rowsField: 'sets', columns, emptyText: '' })
  const summary = groups
    .filter(group => group.sets.length > 0 || group.result === 'same')
    .map(group => `${group.sets.length} ${group.result}`)
  if (isHumanReadable(output)) output.write(`${server}: ${summary.join(', ')}\n`)
  if (failure !== null) throw failure
  const failedCount = (counts.conflict ?? 0) + (counts.refused ?? 0) + (counts.held ?? 0)
  if (failedCount > 0)
    throw new CommandError(
      `${counted(failedCount, 'record set')} cannot be brought up to date on ${server}`,
      exitCodes.refused,
    )
}

function watchAndPrint(options: PushOptions, output: Output, io: ProcessIo): Promise<void> {
  return watch(options, {
    onRow: row => {
      if (row.result !== 'same') output.write(lineOf(row, output))
    },
    onNotice: text => io.stderr(`${escapeControls(text)}\n`),
  })
}

function lineOf(row: Row, { format }: Output): string {
  const { result, name, type, ttl, values, reason } = row
  if (format === 'json') return `${JSON.stringify(row)}\n`
  // JSON is also valid YAML.
  if (format === 'yaml') return `---\n${JSON.stringify(row)}\n`
  if (format === 'csv') return csvLine([result, name, type, `${ttl}`, values.join(), reason ?? ''])
  return `${[result.padEnd(8), name, type, values, reason].map(formatCell).join('  ')}\n`
}

function byName(left: Row, right: Row): number {
  return `${left.name} ${left.type}` < `${right.name} ${right.type}` ? -1 : 1
}
