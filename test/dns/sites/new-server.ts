// A real node that gets the zone files by the command line, as a user would give them.
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { ipamProgram } from '../../support/processes.js'
import { call } from '../../system/http.js'
import type { DnsAddress, DnsNode } from '../nodes.js'
import { type Entry, entriesIn, isAddress, networkOf, reverseNameOf } from './records.js'
import { transferOf } from './replies.js'
import { compile, type Zone } from './zone.js'

/** What `ipam import --json` says. */
export type Report = {
  readonly notes: readonly string[]
  readonly unread_lines: readonly Line[]
  readonly rows: readonly (Line & { result: string; value: string; reason: string | null })[]
  /** Why the whole file was refused. */
  readonly failure?: string
}
type Line = { readonly row: number | null; readonly sheet: string | null; readonly text?: string }

const nameOf = (zone: Zone): string => zone.name.slice(0, -1)

function ipam({ url }: DnsNode, home: string, args: readonly string[]) {
  const options = { env: { IPAM_SERVER: url, HOME: home }, maxBuffer: Infinity }
  return new Promise<{ stdout: string; stderr: string; code: unknown }>(resolve =>
    execFile(process.execPath, [ipamProgram(), ...args], options, (error, stdout, stderr) =>
      resolve({ stdout, stderr, code: error?.code ?? 0 }),
    ),
  )
}

/** A /24 or /64 for every address. One that the node refuses, such as of multicast, stays away. */
export async function addNetworks({ url }: DnsNode, zones: readonly Zone[]): Promise<void> {
  const cidrs = zones
    .flatMap(({ entries }) => entries)
    .flatMap(one => networkOf(isAddress(one) ? reverseNameOf(one.data) : one.owner) ?? [])
  for (const cidr of new Set(cidrs))
    await call(url, '/api/v1/networks', { method: 'POST', body: { cidr } })
}

export async function importZone(node: DnsNode, home: string, zone: Zone): Promise<Report> {
  const origin = zone.origin === undefined ? [] : ['--origin', zone.origin]
  const args = ['import', zone.file, '--zones', '--yes', '--json', ...origin]
  const { stdout, stderr } = await ipam(node, home, args)
  if (stderr.includes('unknown option')) throw new Error(stderr)
  const report = stdout.startsWith('{') ? JSON.parse(stdout) : {}
  if (report.rows !== undefined) return report
  return { notes: [], unread_lines: [], rows: [], failure: (stderr + stdout).trim() }
}

/** @param secondary is allowed the transfer, and so gets a NOTIFY */
export async function transferFrom(node: DnsNode, zone: Zone, secondary: DnsAddress) {
  const body = { secondaries: [`${secondary.host}:${secondary.port}`] }
  await call(node.url, `/api/v1/zones/${encodeURIComponent(nameOf(zone))}`, {
    method: 'PATCH',
    body,
  })
  return transferOf(node, zone.name)
}

/** @returns the records of the exported file as BIND reads them, or why there are none */
export async function exportFrom(node: DnsNode, home: string, zone: Zone) {
  const file = join(home, `${encodeURIComponent(zone.name)}exported`)
  const args = ['export', file, '--format', 'zone', '--domain', nameOf(zone)]
  const { code, stderr } = await ipam(node, home, args)
  if (code !== 0) return stderr.trim()
  return compile(zone.name, file).then<Entry[], string>(entriesIn, error =>
    `${error.stdout}${error.stderr}`.trim(),
  )
}
