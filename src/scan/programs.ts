// The two programs that a scan and a DHCP probe run. Each throws an Error that says what is needed.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { type AddressRange, formatAddress, parseAddress } from '../ledger/index.js'
import type { TableRow } from './findings.js'

export const PING_TIMEOUT_MS = 500

/** fping's exit code if some address did not answer. */
const SOME_SILENT = 1
const COMPLAINT_CHARS_MAX = 300
const NEEDS_RAW = 'fping needs CAP_NET_RAW: run as root, or grant it with setcap cap_net_raw+ep'

type Pace = { readonly intervalMs: number; readonly signal: AbortSignal }
/** `confirmedSeconds`: how long ago it last answered this machine. */
export type Neighbour = {
  readonly ip: string
  readonly mac: string
  readonly confirmedSeconds: number
}
type TableEntry = { dst: string; lladdr?: string; confirmed?: number }

/** Pings each address once, in rising order. */
export async function ping(
  { first, last }: AddressRange,
  { intervalMs, signal }: Pace,
  onAnswer: (address: bigint) => void,
): Promise<void> {
  const targets = ['-g', formatAddress(4, first), formatAddress(4, last)]
  await runFping(targets, { intervalMs, signal }, line => {
    const address = parseAddress(line.trim())
    if (address?.family === 4 && address.value >= first && address.value <= last)
      onAnswer(address.value)
  })
}

/** Pings a few addresses at once. @returns those that answered */
export async function pingEach(ips: readonly string[], signal: AbortSignal): Promise<Set<string>> {
  const answered = new Set<string>()
  await runFping(ips, { intervalMs: 1, signal }, line => answered.add(line.trim()))
  return answered
}

async function runFping(
  targets: readonly string[],
  { intervalMs, signal }: Pace,
  onLine: (line: string) => void,
): Promise<void> {
  const args = [...`-a -q -r 0 -t ${PING_TIMEOUT_MS} -i ${intervalMs}`.split(' '), ...targets]
  const { code, complaint } = await run('fping', args, signal, onLine).catch(error => {
    if (error.code === 'ENOENT') throw new Error('fping is missing: install the package fping')
    throw error.code === 'EPERM' ? new Error(NEEDS_RAW) : error
  })
  if (/can't create.*socket/.test(complaint)) throw new Error(NEEDS_RAW)
  // It also ends with 1 when it refuses its options, but then it says why.
  if (code !== 0 && (code !== SOME_SILENT || complaint.startsWith('fping:')))
    throw new Error(`fping failed: ${complaint || `it ended with ${code}`}`)
}

/** The neighbours that have just answered this machine. */
export async function readNeighbours(signal: AbortSignal): Promise<TableRow[]> {
  const entries = await runIp('-j neigh show nud reachable'.split(' '), signal)
  return entries.map(({ dst, lladdr = '' }) => ({ ip: dst, mac: lladdr, isFresh: true }))
}

/** The IPv4 neighbours whose MAC this machine knows, however old that knowledge is. */
export async function readNeighbourTable(signal: AbortSignal): Promise<Neighbour[]> {
  const entries = await runIp('-4 -s -j neigh show'.split(' '), signal)
  return entries.flatMap(({ dst, lladdr, confirmed = Infinity }) =>
    lladdr === undefined ? [] : { ip: dst, mac: lladdr, confirmedSeconds: confirmed },
  )
}

async function runIp(args: readonly string[], signal: AbortSignal): Promise<TableEntry[]> {
  let json = ''
  const { code, complaint } = await run('ip', args, signal, line => {
    json += line
  }).catch(error => {
    throw error.code === 'ENOENT' ? new Error('ip is missing: install the package iproute2') : error
  })
  if (code !== 0) throw new Error(`ip of iproute2 failed: ${complaint || `it ended with ${code}`}`)
  return JSON.parse(json || '[]')
}

async function run(
  program: string,
  args: readonly string[],
  signal: AbortSignal,
  onLine: (line: string) => void,
): Promise<{ code: number | string; complaint: string }> {
  // The rest of the environment holds secrets.
  const child = spawn(program, args, { env: { PATH: process.env.PATH }, signal })
  let complaint = ''
  child.stderr.on('data', bytes => {
    complaint = (complaint + bytes).slice(0, COMPLAINT_CHARS_MAX)
  })
  createInterface({ input: child.stdout }).on('line', onLine)
  const [code, signalName] = await once(child, 'close')
  return { code: code ?? signalName, complaint: complaint.trim() }
}
