// The lease file of ISC dhcpd.

import { readAddress } from '../../../cells/address-cell.js'
import { type ParsedDate, readDateCell } from '../../../cells/date-cell.js'
import { excerptOf } from '../../../cells/field-limits.js'
import { readMac } from '../../../cells/mac-cell.js'
import { clause, uncoded } from '../../../clauses/clause.js'
import type { RowEmitter } from '../../../row-emitter.js'
import type { TextFormat } from '../../format.js'
import { addWithExpiry, readEpoch } from '../../lease-expiry.js'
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

function readLease(text: string, lease: Statement, rows: RowEmitter): void {
  const { row } = lease
  const state = find(lease, 'binding')?.words[2] ?? 'active'
  const isPrefix = text.includes('/')
  const ip = isPrefix ? text : readAddress(text)
  if (state !== 'active')
    rows.leaveOut(row, 'address', text, uncoded(`a DHCP lease that is ${state}`))
  else if (ip === null) rows.refuse(row, 'address', excerptOf(text), clause('row-bad-address'))
  else
    addWithExpiry({ row, ip, expiry: expiryOf(find(lease, 'ends')) }, rows, expiresMs => {
      const facts = {
        expiresMs,
        hostname: labelInDns(lease) ?? find(lease, 'client-hostname')?.words[1] ?? null,
        mac: readMac(find(lease, 'hardware')?.words[2] ?? '').mac,
      }
      if (isPrefix) addDelegatedPrefix(row, ip, facts, rows)
      else rows.lease(row, { ip, ...facts, ...heldBy(clientIdOf(find(lease, 'uid')), facts) })
    })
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

/** Parses `ends 2 2026/12/22 10:00:00` (UTC), `ends epoch 1790000000` or `ends never`. */
function expiryOf(ends: Statement | null): ParsedDate {
  if (ends === null) return { ms: null }
  const [, first = '', day = '', time = ''] = ends.words
  if (first === 'epoch') return readEpoch(day)
  const hasWeekday = /^\d$/.test(first)
  return readDateCell(hasWeekday ? `${day} ${time}` : `${first} ${day}`, null)
}
