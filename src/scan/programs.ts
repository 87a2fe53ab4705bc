// The two programs that a scan runs. Each throws an Error that says what is needed.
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

/** Pings each address once, in rising order. */
export async function ping(
  { first, last }: AddressRange,
  { intervalMs, signal }: { readonly intervalMs: number; readonly signal: AbortSignal },
  onAnswer: (address: bigint) => void,
): Promise<void> {
  const flags = `-a -q -r 0 -t ${PING_TIMEOUT_MS} -i ${intervalMs} -g`.split(' ')
  const args = [...flags, formatAddress(4, first), formatAddress(4, last)]
  const { code, complaint } = await run('fping', args, signal, line => {
    const address = parseAddress(line.trim())
    if (address?.family === 4 && address.value >= first && address.value <= last)
      onAnswer(address.value)
  }).catch(error => {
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
  let json = ''
  const args = ['-j', 'neigh', 'show', 'nud', 'reachable']
  const { code, complaint } = await run('ip', args, signal, line => {
    json += line
  }).catch(error => {
    throw error.code === 'ENOENT' ? new Error('ip is missing: install the package iproute2') : error
  })
  if (code !== 0) throw new Error(`ip of iproute2 failed: ${complaint || `it ended with ${code}`}`)
  const entries: { dst: string; lladdr?: string }[] = JSON.parse(json || '[]')
  return entries.map(({ dst, lladdr = '' }) => ({ ip: dst, mac: lladdr, isFresh: true }))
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
