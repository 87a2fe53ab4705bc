// ISC DHCP configuration and lease files.
import { readAddress } from '../address-cell.js'
import { readMac } from '../mac-cell.js'
import { FileRefused } from '../refusal.js'
import type { RowEmitter } from '../rows.js'
import type { TextFormat } from './format.js'
import { addScope, type Scope } from './scopes.js'

type Statement = {
  /** The line number in the file. */
  readonly row: number
  readonly words: readonly string[]
  /** The statement's block; null if it ends with a semicolon. */
  readonly inside: readonly Statement[] | null
}

const DEPTH_MAX = 32

export const dhcpdConf: TextFormat = {
  kind: 'dhcpd-conf',
  recognizes: text =>
    /^[ \t]*(?:subnet6?\s+\S+\s+(?:netmask\s+\S+\s*)?\{|shared-network\s|host\s+\S+\s*\{)/m.test(
      text,
    ),
  read: (text, rows) => readConf(parse(text), null, rows),
}

export const dhcpdLeases: TextFormat = {
  kind: 'dhcpd-leases',
  recognizes: text => /^[ \t]*lease\s+[\d.]+\s*\{/m.test(text),
  read(text, rows) {
    // The file is append-only, so the last entry for an address or host wins.
    const leases = new Map<string, Statement>()
    const hosts = new Map<string, Statement>()
    for (const statement of parse(text)) {
      const [word, name = ''] = statement.words
      if (word === 'lease') leases.set(name, statement)
      if (word === 'host') hosts.set(name, statement)
    }
    for (const [ip, lease] of leases) readLease(ip, lease, rows)
    for (const host of hosts.values()) if (find(host, 'deleted') === null) readHost(host, rows)
  },
}

function readLease(ip: string, lease: Statement, rows: RowEmitter): void {
  const state = find(lease, 'binding')?.words[2] ?? 'active'
  if (state !== 'active') {
    rows.leaveOut(lease.row, 'address', ip, `a DHCP lease that is ${state}`)
    return
  }
  rows.lease(lease.row, {
    ip,
    expiresMs: leaseEndMs(find(lease, 'ends')?.words ?? []),
    hostname: find(lease, 'client-hostname')?.words[1] ?? null,
    mac: readMac(find(lease, 'hardware')?.words[2] ?? '').mac,
  })
}

/** Parses `ends 2 2026/12/22 10:00:00` (UTC), `ends epoch 1790000000` or `ends never` (null). */
function leaseEndMs([, first = '', day = '', time = '']: readonly string[]): number | null {
  if (first === 'epoch') return Number(day) * 1000
  const ms = Date.parse(`${day.replaceAll('/', '-')}T${time}Z`)
  return Number.isNaN(ms) ? null : ms
}

function readConf(statements: readonly Statement[], scope: Scope | null, rows: RowEmitter): void {
  for (const statement of statements) {
    const { row, words, inside } = statement
    const [word, first = '', second = '', third = ''] = words
    if (word === 'include') rows.noteInclude(row, first)
    else if (word === 'host') readHost(statement, rows)
    else if ((word === 'subnet' || word === 'subnet6') && inside !== null) {
      const empty = { name: '', comment: '', ranges: [], exclusions: [], reservations: [] }
      // `subnet6 2001:db8::/64`, or `subnet 10.0.0.0 netmask 255.255.255.0`.
      const [address = '', mask = third] = first.split('/')
      const subnetScope: Scope = { row, address, mask, gateway: null, ...empty }
      readConf(inside, subnetScope, rows)
      addScope(subnetScope, rows)
    } else if ((word === 'range' || word === 'range6') && scope !== null) {
      const [from = '', to = from] =
        first === 'dynamic-bootp' ? [second, third || second] : words.slice(1)
      scope.ranges.push({ row, first: from, last: to })
    } else if (word === 'option' && first === 'routers' && scope !== null) {
      scope.gateway = readAddress(second.replace(/,$/, ''))
      if (scope.gateway === null)
        rows.notes.push(`Row ${row}: router ${second} is a name and is left out.`)
    } else if (inside !== null) readConf(inside, scope, rows)
  }
}

function readHost(host: Statement, rows: RowEmitter): void {
  // Prefer `option host-name`; the name in the `host` declaration is then only a label.
  const named = host.inside?.find(({ words }) => words[1] === 'host-name')
  const name = named?.words.at(-1) ?? host.words[1] ?? null
  const { mac } = readMac(find(host, 'hardware')?.words[2] ?? '')
  const fixed = find(host, 'fixed-address') ?? find(host, 'fixed-address6')
  const addresses = fixed?.words.slice(1) ?? []
  if (addresses.length === 0)
    rows.leaveOut(host.row, 'address', name ?? '', 'it has no fixed address')
  for (const text of addresses.map(word => word.replace(/,$/, '')).filter(Boolean)) {
    const ip = readAddress(text)
    if (ip === null)
      rows.leaveOut(host.row, 'address', text, 'it is a name, and names are not looked up')
    else rows.address(host.row, { ip, hostname: name, mac, tags: ['status=reserved'] })
  }
}

function find({ inside }: Statement, word: string): Statement | null {
  return inside?.find(({ words }) => words[0] === word) ?? null
}

/** A quoted string is one word; comments start with #. @throws FileRefused */
function parse(text: string): Statement[] {
  const root: Statement[] = []
  const openBlocks = [root]
  let words: string[] = []
  let row = 1
  let statementRow = 1
  for (const [token] of text.matchAll(/"(?:\\.|[^"\\])*"|#[^\n]*|[{};]|\n|[^\s{};"]+/g)) {
    if (token === '\n') row++
    else if (token === '{') {
      const inside: Statement[] = []
      openBlocks.at(-1)?.push({ row: statementRow, words, inside })
      openBlocks.push(inside)
      words = []
      if (openBlocks.length > DEPTH_MAX)
        throw new FileRefused('file-not-readable', `Row ${row}: too many brackets are open.`)
    } else if (token === ';' || token === '}') {
      if (words.length > 0) openBlocks.at(-1)?.push({ row: statementRow, words, inside: null })
      if (token === '}' && openBlocks.length > 1) openBlocks.pop()
      words = []
    } else if (!token.startsWith('#')) {
      if (words.length === 0) statementRow = row
      words.push(token.replace(/^"(.*)"$/s, '$1'))
    }
  }
  return root
}
