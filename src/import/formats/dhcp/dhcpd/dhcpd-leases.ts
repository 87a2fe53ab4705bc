// The lease file of ISC dhcpd.

import { readMac } from '../../../cells/mac-cell.js'
import { uncoded } from '../../../clauses/clause.js'
import type { RowEmitter } from '../../../row-emitter.js'
import type { TextFormat } from '../../format.js'
import { heldBy } from '../../lease-holder.js'
import { addDelegatedPrefix } from '../../scopes.js'
import { readDeclarations } from './dhcpd.js'
import { find, parse, type Statement } from './dhcpd-syntax.js'

const LEASE = /^[ \t]*(?:lease|iaaddr|iaprefix)\s+[\da-f.:/]+\s*\{/m
/** What dhcpd writes first, even if it has no leases. */
const HEADER =
  /^# The format of this file is documented in the dhcpd\.leases|^authoring-byte-order /m

export const dhcpdLeases: TextFormat = {
  kind: 'dhcpd-leases',
  recognizes: text => LEASE.test(text) || HEADER.test(text),
  read(text, rows) {
    // The file is append-only, so the last entry for an address or host wins.
    const leases = new Map<string, Statement>()
    const hosts = new Map<string, Statement>()
    const statements = parse(text).flatMap(one =>
      one.words[0]?.startsWith('ia-') ? (one.inside ?? []) : [one],
    )
    for (const statement of statements) {
      const [word, name = ''] = statement.words
      if (word === 'lease' || word === 'iaaddr' || word === 'iaprefix') leases.set(name, statement)
      if (word === 'host') hosts.set(name, statement)
    }
    for (const [ip, lease] of leases) readLease(ip, lease, rows)
    const living = [...hosts.values()].filter(host => find(host, 'deleted') === null)
    if (living.length > 0) readDeclarations(living, rows)
  },
}

function readLease(ip: string, lease: Statement, rows: RowEmitter): void {
  const state = find(lease, 'binding')?.words[2] ?? 'active'
  if (state !== 'active') {
    rows.leaveOut(lease.row, 'address', ip, uncoded(`a DHCP lease that is ${state}`))
    return
  }
  const facts = {
    expiresMs: leaseEndMs(find(lease, 'ends')?.words ?? []),
    hostname: labelInDns(lease) ?? find(lease, 'client-hostname')?.words[1] ?? null,
    mac: readMac(find(lease, 'hardware')?.words[2] ?? '').mac,
  }
  if (ip.includes('/')) addDelegatedPrefix(lease.row, ip, facts, rows)
  else rows.lease(lease.row, { ip, ...facts, ...heldBy(clientIdOf(find(lease, 'uid')), facts) })
}

/** The name that dhcpd wrote into the zone, which need not be the one that the client sent. */
function labelInDns({ inside }: Statement): string | undefined {
  const set = inside?.find(({ words }) => words[0] === 'set' && words[1] === 'ddns-fwd-name')
  return set?.words.at(-1)?.split('.')[0]
}

/** dhcpd writes it in hex, or as a string with octal escapes. */
function clientIdOf(uid: Statement | null): string {
  const text = uid?.words[1] ?? ''
  if (!uid?.endsInString) return text
  return Array.from(text.matchAll(/\\([0-7]{3})|\\?(.)/gs), ([, octal, plain = '']) =>
    (octal ? Number.parseInt(octal, 8) : plain.charCodeAt(0)).toString(16),
  ).join(':')
}

/** Parses `ends 2 2026/12/22 10:00:00` (UTC), `ends epoch 1790000000` or `ends never` (null). */
function leaseEndMs([, first = '', day = '', time = '']: readonly string[]): number | null {
  if (first === 'epoch') return Number(day) * 1000
  const ms = Date.parse(`${day.replaceAll('/', '-')}T${time}Z`)
  return Number.isNaN(ms) ? null : ms
}
