// ISC DHCP configuration and lease files.
import { formatCidr, networkRange, parseAddress, parseCidr } from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import { readAddress } from '../address-cell.js'
import { cidrOf, contains } from '../cidr-cell.js'
import { clause, uncoded } from '../clauses/clause.js'
import { readMac } from '../mac-cell.js'
import { FileRefused } from '../refusal.js'
import type { RowEmitter } from '../row-emitter.js'
import { DhcpSettings, heldBy } from './dhcp-settings.js'
import { DhcpdSettings, isSetting } from './dhcpd-settings.js'
import type { TextFormat } from './format.js'
import {
  addDelegatedPrefix,
  addDynamicRange,
  addNetwork,
  addScope,
  DELEGATION,
  endsOfPool,
  type RawRange,
  type Scope,
} from './scopes.js'

export type Statement = {
  /** The line number in the file. */
  readonly row: number
  /** The first is in lower case, as dhcpd's keywords may be in any. */
  readonly words: readonly string[]
  /** The statement's block; null if it ends with a semicolon. */
  readonly inside: readonly Statement[] | null
  readonly endsInString?: boolean
}
/** What a block inherits: routers with the innermost first, and settings with the innermost last. */
type Around = {
  readonly routers: readonly string[]
  readonly settings: readonly Statement[]
  readonly reader: DhcpdSettings
}

const DEPTH_MAX = 32
/** Each subnet reads all that it inherits, so their number is limited. */
const SETTINGS_MAX = 500

export const dhcpdConf: TextFormat = {
  kind: 'dhcpd-conf',
  recognizes: text =>
    /^(?:[^#\n]*[;{}])?[ \t]*(?:subnet6?\s+[\da-f.:/ ]+\s*(?:netmask\s+[\d.]+\s*)?|(?:shared-network|host)\s+(?:"[^"\n]*"|[^\s{]+)\s*)(?:#.*\s*)?\{/im.test(
      text,
    ),
  read(text, rows) {
    const [statements, reader] = [parse(text), new DhcpdSettings(new DhcpSettings(rows))]
    readConf(statements, null, { routers: [], settings: [], reader }, rows)
    reader.reportRest(statements)
    reader.settings.finish()
  },
}

export const dhcpdLeases: TextFormat = {
  kind: 'dhcpd-leases',
  recognizes: text => /^[ \t]*(?:lease|iaaddr|iaprefix)\s+[\da-f.:/]+\s*\{/m.test(text),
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
    for (const host of hosts.values()) if (find(host, 'deleted') === null) readHost(host, rows)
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
    hostname: find(lease, 'client-hostname')?.words[1] ?? null,
    mac: readMac(find(lease, 'hardware')?.words[2] ?? '').mac,
  }
  if (ip.includes('/')) addDelegatedPrefix(lease.row, ip, facts, rows)
  else rows.lease(lease.row, { ip, ...facts, ...heldBy(clientIdOf(find(lease, 'uid')), facts) })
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

function readConf(
  statements: readonly Statement[],
  scope: Scope | null,
  { routers, settings: outer, reader }: Around,
  rows: RowEmitter,
): void {
  const own = routerIn(statements, rows)
  const inherited = own === null ? routers : [own, ...routers]
  const settings = [...outer, ...statements.filter(isSetting)].slice(-SETTINGS_MAX)
  if (scope !== null) scope.gateway ??= own
  for (const statement of statements) {
    const { row, words, inside } = statement
    const [word, first = '', second = '', third = ''] = words
    if (word === 'include') rows.noteInclude(row, first)
    else if (word === 'host') readHost(statement, rows)
    else if (word === 'prefix6') readPrefixes(statement, rows)
    else if ((word === 'subnet' || word === 'subnet6') && inside !== null) {
      const empty = { name: '', comment: '', ranges: [], exclusions: [], reservations: [] }
      // `subnet6 2001:db8::/64`, or `subnet 10.0.0.0 netmask 255.255.255.0`.
      const [address = '', mask = third] = first.split('/')
      const subnetScope: Scope = { row, address, mask, gateway: null, ...empty }
      readConf(inside, subnetScope, { routers: [], settings: [], reader }, rows)
      const cidr = cidrOf(`${address}/${mask}`) ?? ''
      subnetScope.gateway ??= inherited.find(ip => contains(cidr, ip)) ?? null
      const all = word === 'subnet' ? [...settings, ...inside.filter(isSetting)] : []
      addScope({ ...subnetScope, customFields: reader.fieldsOf(all) }, rows)
    } else if (word === 'range' || word === 'range6') {
      const ends = /^dynamic-bootp$/i.test(first) ? [second, third] : [first, second]
      // A pool of a shared network stands outside its subnets.
      if (scope === null) addDynamicRange(rangeOf(row, ends, null), rows)
      else scope.ranges.push(rangeOf(row, ends, scope))
    } else if (inside !== null)
      readConf(inside, scope, { routers: inherited, settings, reader }, rows)
  }
}

function routerIn(statements: readonly Statement[], rows: RowEmitter): string | null {
  const option = statements.findLast(({ words }) => /^option routers /i.test(words.join(' ')))
  const ip = readAddress(option?.words[2] ?? '')
  if (option !== undefined && ip === null)
    rows.note(uncoded(`Row ${option.row}: router ${option.words[2]} is a name and is left out.`))
  return ip
}

/** One address, two in either order, a prefix, or `ADDRESS temporary`, which is a /64. */
function rangeOf(row: number, [first = '', second]: string[], scope: Scope | null): RawRange {
  if (first.includes('/') || /^temporary$/i.test(second ?? '')) {
    const pool = first.includes('/') ? first : `${first}/64`
    return endsOfPool(row, pool, scope === null ? pool : `${scope.address}/${scope.mask}`)
  }
  const last = second || first
  const isReversed = (parseAddress(first)?.value ?? 0n) > (parseAddress(last)?.value ?? Infinity)
  return isReversed ? { row, first: last, last: first } : { row, first, last }
}

/** `prefix6 LOW HIGH/LENGTH` becomes the fewest networks that hold those prefixes. */
function readPrefixes({ row, words }: Statement, rows: RowEmitter): void {
  const [low, high] = [parseAddress(words[1] ?? ''), parseCidr(words[2] ?? '')]
  if (low?.family !== 6 || isFailure(high) || high.first < low.value) {
    rows.refuse(
      row,
      'network',
      words.slice(1).join('-'),
      uncoded('its start and end do not form a range'),
    )
    return
  }
  rows.irrelevant(words.join(' '))
  const { last } = networkRange(high)
  for (let first = low.value, size = 1n << 128n, prefixLength = 0; first <= last; ) {
    if (first % size !== 0n || first + size - 1n > last)
      [size, prefixLength] = [size / 2n, prefixLength + 1]
    else {
      rows.network(row, {
        cidr: formatCidr({ family: 6, first, prefixLength }),
        description: DELEGATION,
      })
      ;[first, size, prefixLength] = [first + size, 1n << 128n, 0]
    }
  }
}

function readHost(host: Statement, rows: RowEmitter): void {
  // Prefer `option host-name`; the name in the `host` declaration is then only a label.
  const named = host.inside?.find(({ words }) => words[1] === 'host-name')
  const name = named?.words.at(-1) ?? host.words[1] ?? null
  const { mac } = readMac(find(host, 'hardware')?.words[2] ?? '')
  const valuesOf = (keyword: RegExp) =>
    (host.inside ?? []).flatMap(({ words: [word = '', ...values] }) =>
      keyword.test(word) ? values : [],
    )
  const [addresses, prefixes] = [valuesOf(/^fixed-address6?$/), valuesOf(/^fixed-prefix6$/)]
  if (addresses.length + prefixes.length === 0)
    rows.leaveOut(host.row, 'address', name ?? '', clause('row-no-fixed-address'))
  for (const prefix of prefixes)
    addNetwork(host.row, prefix, { description: name, tags: ['status=reserved'] }, rows)
  for (const text of addresses) {
    const ip = readAddress(text)
    if (ip === null) rows.leaveOut(host.row, 'address', text, clause('row-name'))
    else rows.address(host.row, { ip, hostname: name, mac, tags: ['status=reserved'] })
  }
}

function find({ inside }: Statement, word: string): Statement | null {
  return inside?.find(({ words }) => words[0] === word) ?? null
}

/** A quoted string is one word, and so is a prefix with its length; commas separate words; comments start with #. @throws FileRefused */
function parse(text: string): Statement[] {
  const root: Statement[] = []
  const openBlocks = [root]
  let words: string[] = []
  let row = 1
  let statementRow = 1
  let endsInString = false
  for (const [token] of text.matchAll(/"(?:\\.|[^"\\])*"|#[^\n]*|[{};]|\n|[^\s{};",#]+/g)) {
    if (token === '\n') row++
    else if (token === '{') {
      const inside: Statement[] = []
      openBlocks.at(-1)?.push({ row: statementRow, words, inside })
      openBlocks.push(inside)
      words = []
      if (openBlocks.length > DEPTH_MAX)
        throw new FileRefused('file-not-readable', `Row ${row}: too many brackets are open.`)
    } else if (token === ';' || token === '}') {
      if (words.length > 0)
        openBlocks.at(-1)?.push({ row: statementRow, words, inside: null, endsInString })
      if (token === '}' && openBlocks.length > 1) openBlocks.pop()
      words = []
    } else if (!token.startsWith('#')) {
      if (words.length === 0) statementRow = row
      const word = token.replace(/^"(.*)"$/s, '$1')
      endsInString = word !== token
      if (words.length === 0) words.push(word.toLowerCase())
      else if (token.startsWith('/') || words.at(-1)?.endsWith('/')) words.push(words.pop() + word)
      else words.push(word)
    }
  }
  return root
}
