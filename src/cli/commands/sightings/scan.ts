// ipam scan: finds who is on the named networks, and reports it.
import { setTimeout as sleep } from 'node:timers/promises'
import { Command } from 'commander'
import { type Client, RefusedError, UnreachableError } from '../../../client/index.js'
import { escapeControls } from '../../../lib/index.js'
import {
  parseTargets,
  type Report,
  Reporter,
  type ScanEvents,
  type ScanOptions,
  type Sighting,
  scan,
  snmpAccessOf,
  type Target,
} from '../../../scan/index.js'
import { counted } from '../../confirm.js'
import { promptLine } from '../../connection/password.js'
import { type Context, contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { CommandError, exitCodes, UsageError } from '../../errors.js'
import { formatCell, show, showList } from '../../output/output.js'
import { commaSeparated, positiveNumber, seconds } from '../../parse.js'
import { NETWORKS_PATH } from '../networks/network-argument.js'

type Flags = {
  readonly vrf: string
  readonly router?: readonly string[]
  readonly every?: number
  readonly interval: number
  readonly dryRun?: boolean
  readonly yes?: boolean
}
type Job = Context & { readonly io: ProcessIo; readonly options: ScanOptions; readonly vrf: string }

const LISTED_MAX = 20
const BAR_CHARS = 30
const REDRAW_MS = 200
const CLEAR_LINE = '\r\u001b[K'
const EVERY_SECONDS_MAX = 7 * 86_400

export function scanCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('scan'))
    .argument('<cidr...>', 'CIDRs to scan; an IPv4 CIDR may be at most a /16')
    .option('--vrf <name>', 'the VRF that the addresses are in', 'default')
    .option(
      '--router <host>',
      "also read this router's neighbour table by SNMP, using IPAM_SNMP_COMMUNITY or IPAM_SNMP_USER (repeatable)",
      (text: string, earlier: string[] = []) => [...earlier, ...commaSeparated(text)],
    )
    .option('--every <time>', 'repeat the scan at this interval, such as 5m', seconds)
    .option('--interval <ms>', 'delay between pings, in milliseconds', positiveNumber, 1)
    .option('--dry-run', 'scan and show the results without saving them')
    .option('-y, --yes', 'create missing networks without prompting')
  return command.action(async (cidrs: string[], flags: Flags) => {
    const options = optionsOf(cidrs, flags, io)
    const job = { ...contextOf(command, io), io, options, vrf: flags.vrf }
    if (!flags.dryRun) await offerNetworks(job, flags)
    const scanOnce = () => (flags.dryRun ? scanAndList(job) : scanAndReport(job))
    if (flags.every !== undefined) return repeat(scanOnce, flags.every * 1000, io)
    if (!(await scanOnce()))
      throw new CommandError('a source failed, so the scan is not complete', exitCodes.unfinished)
  })
}

function optionsOf(cidrs: string[], flags: Flags, { environment }: ProcessIo): ScanOptions {
  const { router: hosts = [], interval: intervalMs, every = 1 } = flags
  if (intervalMs < 1 || intervalMs > 1000) throw new UsageError('--interval takes 1 to 1000 ms')
  if (every < 1 || every > EVERY_SECONDS_MAX) throw new UsageError('--every takes 1s to 7d')
  try {
    const routers = hosts.map(host => ({ host, access: snmpAccessOf(environment) }))
    return { targets: parseTargets(cidrs, hosts.length > 0), routers, intervalMs }
  } catch (error) {
    throw new UsageError((error as Error).message)
  }
}

/** Sightings outside all networks would be ignored. */
async function offerNetworks({ client, io, options, vrf }: Job, { yes }: Flags): Promise<void> {
  for (const { text: cidr } of await unplanned(client, options.targets, vrf)) {
    const lack = `VRF ${vrf} has no network ${cidr}`
    const mayAsk = !yes && io.isTerminal
    const answer = mayAsk ? await promptLine(io, `${lack}. Create it? yes or no`, 'no') : 'no'
    if (!yes && !/^y(es)?$/i.test(answer))
      throw new CommandError(
        `${lack}, or you may not see it: --yes creates it, --dry-run only looks`,
        exitCodes.refused,
      )
    const { id } = (await client.call({
      method: 'POST',
      path: NETWORKS_PATH,
      body: { cidr, vrf },
    })) as { id: string }
    io.stderr(`Created ${cidr} as ${id}.\n`)
  }
}

/** The targets that no network touches. */
async function unplanned(
  client: Client,
  targets: readonly Target[],
  vrf: string,
): Promise<Target[]> {
  const hasNetwork = async (filter: {
    cidr?: string
    contains?: string
    parent?: string
  }): Promise<boolean> => {
    const query = { ...filter, vrf, limit: 1 }
    return (await client.call({ method: 'GET', path: NETWORKS_PATH, query })).length > 0
  }
  const found: Target[] = []
  for (const target of targets) {
    if (await hasNetwork({ cidr: target.text })) continue
    const isInside = await hasNetwork({ contains: target.text })
    if (!isInside && !(await hasNetwork({ parent: target.text }))) found.push(target)
  }
  return found
}

/** Outlasts a cluster that is away, but not a refusal that would only come again. */
async function repeat(
  scanOnce: () => Promise<boolean>,
  everyMs: number,
  io: ProcessIo,
): Promise<never> {
  for (;;) {
    const nextMs = performance.now() + everyMs
    await scanOnce().catch(error => {
      const isBusy = error instanceof RefusedError && (error.status >= 500 || error.status === 429)
      if (!isBusy && !(error instanceof UnreachableError)) throw error
      io.stderr(`warning: ${escapeControls(error.message)}\n`)
    })
    await sleep(Math.max(0, nextMs - performance.now()))
  }
}

async function scanAndList(job: Job): Promise<boolean> {
  const batches: (readonly Sighting[])[] = []
  const complete = await scanWithBar(job, new AbortController().signal, some => batches.push(some))
  const sightings = batches.flat()
  await showList(job.output, {
    answer: { dry_run: true, complete, sightings },
    rows: sightings,
    rowsField: 'sightings',
    columns: [
      { title: 'IP', value: row => row.ip },
      { title: 'MAC', value: row => row.mac_address },
      { title: 'SOURCE', value: row => row.source },
    ],
    emptyText: 'Nobody was seen.',
  })
  return complete
}

async function scanAndReport(job: Job): Promise<boolean> {
  const reporter = new Reporter(job.client, job.vrf)
  const complete = await scanWithBar(job, reporter.signal, some => reporter.add(some))
  const cidrs = job.options.targets.map(target => target.text)
  const report = await reporter.finish(complete ? cidrs : [])
  await show(job.output, { complete, ...report }, () => reportText(report, cidrs))
  return complete
}

async function scanWithBar(
  { io, options }: Job,
  signal: AbortSignal,
  onSightings: ScanEvents['onSightings'],
): Promise<boolean> {
  const clear = io.isTerminal ? CLEAR_LINE : ''
  let step = { from: 0, to: 0, ms: 1, startMs: 0 }
  const draw = () => {
    const { from, to, ms, startMs } = step
    const share = from + (to - from) * Math.min(1, (performance.now() - startMs) / ms)
    const bar = '█'.repeat(Math.round(share * BAR_CHARS)).padEnd(BAR_CHARS, '░')
    if (io.isTerminal) io.stderr(`${clear}${bar} ${Math.floor(share * 100)} %`)
  }
  const timer = setInterval(draw, REDRAW_MS)
  return scan(options, {
    signal,
    onSightings,
    onStep: next => {
      step = { ...next, startMs: performance.now() }
      draw()
    },
    warn: text => io.stderr(`${clear}warning: ${escapeControls(text)}\n`),
  }).finally(() => {
    clearInterval(timer)
    io.stderr(clear)
  })
}

function reportText(report: Report, cidrs: readonly string[]): string {
  const { received, ignored, new: found, other_mac: changed } = report
  const rows = [
    ...changed.map(one => ({ ...one, note: `other MAC, expected ${formatCell(one.expected)}` })),
    ...found.map(one => ({ ...one, note: 'new, now reserved' })),
  ]
  const listed = rows.slice(0, LISTED_MAX)
  const width = Math.max(...listed.map(({ ip }) => ip.length))
  const lines = listed.map(
    ({ ip, mac_address, note }) =>
      `${formatCell(ip).padEnd(width)}  ${formatCell(mac_address).padEnd(17)}  ${note}`,
  )
  if (rows.length > LISTED_MAX) lines.push(`and ${rows.length - LISTED_MAX} more: see ipam seen`)
  if (ignored > 0) lines.push(`${ignored} ignored: outside the networks that you manage.`)
  const news = `${found.length} new, ${changed.length} with another MAC`
  return [...lines, `${counted(received, 'device')} seen in ${cidrs.join(', ')}: ${news}.`].join(
    '\n',
  )
}
