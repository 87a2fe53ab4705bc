// The configuration of ISC dhcpd: its subnets, pools, classes and hosts, and what each of them inherits.
import { formatCidr, networkRange, parseAddress, parseCidr } from '../../../../ledger/index.js'
import { isFailure } from '../../../../lib/index.js'
import { readAddress } from '../../../cells/address-cell.js'
import { readMac } from '../../../cells/mac-cell.js'
import { clause, uncoded } from '../../../clauses/clause.js'
import type { RowEmitter } from '../../../row-emitter.js'
import type { TextFormat } from '../../format.js'
import {
  addDynamicRange,
  addNetwork,
  DELEGATION,
  emptyScope,
  endsOfPool,
  type RawRange,
  type Scope,
} from '../../scopes.js'
import { allOf, anyOf, type Condition, macTest, not } from '../conditions.js'
import { hexOf } from '../option-values.js'
import { Site, type Subnet } from '../server-model.js'
import { harms, lostSetting, type Setting, type Source, setting } from '../settings.js'
import { DhcpdClasses, isPermit } from './dhcpd-classes.js'
import {
  CLIENT_ID,
  DECLARED_NAMES,
  DhcpdStatements,
  dhcpdDefaults,
  UNKNOWN_CLIENTS,
} from './dhcpd-statements.js'
import { find, parse, quoted, type Statement, tokensOf } from './dhcpd-syntax.js'

/** A block's own settings hold for all that is declared in it, also above them. */
type Block = { readonly kind: string; readonly source: Source; readonly settings: Setting[] }
/** The blocks around something, the outermost first. */
type Path = readonly Block[]
type DhcpdSubnet = Subnet & { readonly path: Path; readonly poolRanges: Map<Path, RawRange[]> }
type ClassBlock = { readonly path: Path; readonly members: () => Condition }
type Place = {
  readonly path: Path
  readonly subnet: DhcpdSubnet | null
  readonly when: Condition
  /** The class or conditions around a statement, to quote before it. */
  readonly lead: string
}

/** Neighboring parts must not match the same blanks, or a long run of them would take cubic time. */
const BLOCK_START =
  /^(?:[^#\n]*[;{}])?[ \t]*(?:subnet6?\s+[\da-f.:/](?:[\da-f.:/ ]*[\da-f.:/])?\s*(?:netmask\s+[\d.]+\s*)?|(?:shared-network|host)\s+(?:"[^"\n]*"|[^\s{#]+)\s*)(?:#.*(?:\n\s*)?)?\{/im
const DECLARATION = /^(?:subnet6?|shared-network|group|pool6?|host|(?:sub|vendor-|user-)?class)$/
const CASE_LABEL = /(?:case ("[^"]*"|[\da-f]+(?::[\da-f]{1,2}\b)+|[^:]+)|default) ?: ?/giy
const BRANCH = /^(?:if|elsif|else)\b/

export const dhcpdConf: TextFormat = {
  kind: 'dhcpd-conf',
  recognizes: text => BLOCK_START.test(text),
  read: (text, rows) => readDeclarations(parse(text), rows),
}

export function readDeclarations(statements: readonly Statement[], rows: RowEmitter): void {
  const file = { kind: 'file', source: { row: null, statement: '' }, settings: [] }
  const reader = new DhcpdReader(rows)
  reader.read(statements, { path: [file], subnet: null, when: true, lead: '' })
  reader.finish()
}

class DhcpdReader {
  readonly #site: Site<DhcpdSubnet>
  readonly #statements: DhcpdStatements
  readonly #classes: DhcpdClasses
  /** By the name of a class: its own block, and then those of its subclasses, which win. */
  readonly #classBlocks = new Map<string, ClassBlock[]>()
  #settingClasses: readonly ClassBlock[] | undefined
  /** A pool of a shared network stands outside its subnets. */
  readonly #looseRanges = new Map<RawRange, Path>()
  /** How many subnets are declared in each block, or are that block. */
  readonly #subnetCounts = new Map<Block, number>()
  readonly #classSettings = new Map<DhcpdSubnet, Setting[]>()
  /** The zones that it updated. A site may have hundreds, and they are listed as one. */
  readonly #zones: Source[] = []
  /** What needs all classes. */
  readonly #deferred: (() => void)[] = []

  constructor(readonly rows: RowEmitter) {
    this.#site = new Site(rows)
    this.#statements = new DhcpdStatements(this.#site)
    this.#classes = new DhcpdClasses(this.#statements.tests)
  }

  read(statements: readonly Statement[], place: Place): void {
    const block = place.path.at(-1) as Block
    let earlier: Condition = false
    for (const statement of statements) {
      const { row, words, inside } = statement
      const [word = '', first = ''] = words
      const source = { row, statement: place.lead + quoted(statement) }
      if (word === 'include') {
        this.rows.noteInclude(row, first)
        this.#site.losses.within(null)(
          source,
          /\.key$/.test(first) ? harms.dnsUpdates : harms.include,
        )
      } else if (word === 'zone') this.#zones.push(source)
      else if (word === 'prefix6') this.#site.later(() => readPrefixes(statement, this.rows))
      else if (word === 'range' || word === 'range6') this.#readRange(statement, place)
      else if (DECLARATION.test(word)) this.#declare(statement, source, place)
      else if (/^switch\b/.test(word)) this.#readSwitch(statement, place)
      else if (inside !== null && BRANCH.test(word)) {
        if (!word.startsWith('els')) earlier = false
        const tokens = tokensOf(statement).filter(
          (token, at) => at > 1 || !/^(?:if|elsif|else)$/i.test(token),
        )
        const test = tokens.length === 0 || this.#statements.tests.conditionOf(tokens)
        const when = allOf([place.when, not(earlier), test])
        this.read(inside, { ...place, when, lead: `${source.statement}: ` })
        earlier = anyOf([earlier, test])
      } else
        for (const one of this.#statements.settingsOf(statement, source))
          block.settings.push({ ...one, when: allOf([place.when, one.when]) })
    }
  }

  finish(): void {
    for (const [range, path] of this.#looseRanges) {
      const subnet = this.#site.subnetAt(range.first)
      if (subnet === null) this.#site.later(() => addDynamicRange(range, this.rows))
      else addRange(subnet, path, range)
    }
    for (const step of this.#deferred) step()
    const [zone, ...others] = this.#zones
    if (zone !== undefined) {
      const more = others.length === 0 ? '' : ` (and ${others.length} more)`
      const source = { ...zone, statement: zone.statement + more }
      this.#site.losses.within(null)(source, harms.dnsUpdates)
    }
    this.#site.finish()
  }

  #readSwitch(statement: Statement, place: Place): void {
    const subject = tokensOf(statement).slice(2, -1).join(' ')
    let running: Condition = false
    let earlier: Condition = false
    let lead = ''
    for (const inner of statement.inside ?? []) {
      const labels = [...quoted(inner).matchAll(CASE_LABEL)]
      for (const [, text] of labels) {
        const test = text
          ? this.#statements.tests.equals(subject, [tokensOf({ text }).join(' ')])
          : not(earlier)
        running = anyOf([running, test])
        earlier = anyOf([earlier, test])
      }
      lead = labels.map(([label]) => label).join('') || lead
      // A stray quote in a label splits the rest into several statements. The block must still be read only once.
      const rest = parse(`${quoted(inner).replace(CASE_LABEL, '')};`).map((one, at, all) => ({
        ...one,
        row: inner.row,
        inside: at === all.length - 1 ? inner.inside : null,
      }))
      if (rest[0]?.words[0] === 'break') running = false
      else this.read(rest, { ...place, lead, when: allOf([place.when, running]) })
    }
  }

  #declare(statement: Statement, source: Source, place: Place): void {
    const [kind = '', name = '', , netmask = ''] = statement.words
    const inside = statement.inside ?? []
    const block: Block = { kind, source, settings: [] }
    const path = [...place.path, block]
    if (kind === 'subnet' || kind === 'subnet6') {
      // `subnet6 2001:db8::/64`, or `subnet 10.0.0.0 netmask 255.255.255.0`.
      const [address = '', mask = netmask] = name.split('/')
      const subnet: DhcpdSubnet = {
        scope: emptyScope(statement.row, address, mask),
        ...{ source, path, poolRanges: new Map() },
        wire: path.find(({ kind }) => kind === 'shared-network')?.source,
        isBare: inside.every(({ words }) => /^(?:not|deny|ignore)$/.test(words[0] ?? '')),
        settings: () => this.#settingsIn(subnet, []),
        pools: () =>
          [...subnet.poolRanges].map(([pool, ranges]) => ({
            ranges,
            settings: this.#settingsIn(subnet, pool),
          })),
      }
      this.read(inside, { ...place, path, subnet })
      this.#site.addSubnet(subnet)
      for (const one of path) this.#subnetCounts.set(one, 1 + (this.#subnetCounts.get(one) ?? 0))
      return
    }
    const range = kind === 'pool' ? find(statement, 'range') : null
    const head = range ? `pool ${range.words.slice(1).slice(-2).join('-')}` : source.statement
    const isClass = kind.endsWith('class')
    const lead = isClass || range ? `${head}: ` : place.lead
    const permits = new Set(kind === 'pool' ? inside.filter(isPermit) : [])
    this.read(
      inside.filter(one => !permits.has(one)),
      { ...place, path, lead },
    )
    if (permits.size > 0)
      this.#deferred.push(() => {
        for (const bar of this.#classes.barsOf([...permits], lead)) block.settings.push(bar)
      })
    const members = isClass && this.#classes.declare(statement)
    if (
      members &&
      statement.inside !== null &&
      !this.#classBlocks.get(name)?.push({ path, members })
    )
      this.#classBlocks.set(name, [{ path, members }])
    if (kind === 'host') this.#readHost(statement, source, path)
  }

  #readRange({ row, words }: Statement, { subnet, path }: Place): void {
    const ends = words.slice(/^dynamic-bootp$/i.test(words[1] ?? '') ? 2 : 1).map(end => {
      const found = this.#site.addresses(end)
      return 'text' in found ? end : found.join()
    })
    const range = rangeOf(row, ends, subnet?.scope ?? null)
    if (subnet === null) this.#looseRanges.set(range, path)
    else addRange(subnet, path, range)
  }

  /** A class or host brings the settings of the blocks around it along, even those of another subnet. */
  #settingsIn(subnet: DhcpdSubnet, pool: Path, host: Path = []): Setting[] {
    const beyond = (path: Path) =>
      path.flatMap(block => (subnet.path.includes(block) ? [] : block.settings))
    const ofClasses =
      this.#classSettings.get(subnet) ??
      this.#classesWithSettings().flatMap(({ path, members }) => {
        const when = members()
        return beyond(path).map(one => ({ ...one, when: allOf([when, one.when]) }))
      })
    this.#classSettings.set(subnet, ofClasses)
    const own = subnet.path.flatMap(({ settings }) => settings)
    const all = [...dhcpdDefaults, ...own, ...beyond(pool), ...ofClasses, ...beyond(host)]
    // Without a range, strangers get nothing here either.
    return subnet.poolRanges.size > 0 ? all : all.filter(({ key }) => key !== UNKNOWN_CLIENTS)
  }

  /** The weakest first. Call it only when the whole file is read. */
  #classesWithSettings(): readonly ClassBlock[] {
    this.#settingClasses ??= [...this.#classBlocks.values()]
      .reverse()
      .flat()
      .filter(({ path }) => path.slice(1).some(({ settings }) => settings.length > 0))
    this.#site.spend(this.#settingClasses.length)
    return this.#settingClasses
  }

  #readHost(host: Statement, source: Source, path: Path): void {
    const [{ row }, { rows }, site] = [host, this, this.#site]
    // Prefer `option host-name`; the name in the `host` declaration is then only a label.
    const named = host.inside?.find(({ words }) => words[1] === 'host-name')
    const name = named?.words.at(-1) ?? host.words[1] ?? null
    const { mac } = readMac(find(host, 'hardware')?.words[2] ?? '')
    const valuesOf = (keyword: RegExp) =>
      (host.inside ?? []).flatMap(({ words: [word = '', ...values] }) =>
        keyword.test(word) ? values : [],
      )
    const [addresses, prefixes] = [valuesOf(/^fixed-address6?$/), valuesOf(/^fixed-prefix6$/)]
    const id = this.#idOf(host)
    const hardware = mac === null ? find(host, 'hardware') !== null && 'few' : macTest([mac])
    const identity = id === false && mac !== null ? undefined : anyOf([id, hardware])
    // Only a static address is known by nothing but its MAC.
    const settings = (subnet: DhcpdSubnet | null) =>
      this.#settingsOfHost(subnet, path, String(name)).filter(
        ({ lost }) => lost?.effect !== CLIENT_ID.effect || (mac !== null && addresses.length > 0),
      )
    if (addresses.length + prefixes.length === 0) {
      site.addHost({ name, mac, ip: null, source, settings, identity })
      site.later(() => rows.leaveOut(row, 'address', name ?? '', clause('row-no-fixed-address')))
    }
    const tags = ['status=reserved']
    for (const prefix of prefixes)
      site.later(() => addNetwork(row, prefix, { description: name, tags }, rows))
    for (const text of addresses) {
      const written = readAddress(text)
      const found = written === null ? site.addresses(text) : [written]
      if ('text' in found) {
        site.losses.within(null)(
          source,
          { effect: found, parts: ['address'] },
          { name, mac, ip: null },
        )
        site.later(() => rows.leaveOut(row, 'address', text, found))
        site.addHost({ name, mac, ip: null, source, settings: () => [], identity })
        continue
      }
      const isLookedUp = written === null
      for (const ip of found) {
        site.addHost({ name, mac, ip, source, settings, isLookedUp, identity })
        site.later(() => rows.address(row, { ip, hostname: isLookedUp ? null : name, mac, tags }))
      }
    }
  }

  /** By what the host is known besides its MAC. */
  #idOf({ inside }: Statement): Condition {
    const tests = (inside ?? []).map(statement => {
      const tokens = tokensOf(statement)
      const [first, second] = statement.words
      if (first === 'uid') tokens.splice(0, 1, 'option', 'dhcp-client-identifier')
      else if (first === 'host-identifier') tokens.shift()
      else if (first !== 'option' || second !== 'dhcp-client-identifier') return false
      const value = tokens.slice(2).filter(token => token !== '=')
      return this.#statements.tests.equals(tokens.slice(0, 2).join(' '), [value.join(' ')])
    })
    return anyOf(tests)
  }

  #settingsOfHost(subnet: DhcpdSubnet | null, path: Path, name: string): Setting[] {
    const countIn = (block?: Block) => (block && this.#subnetCounts.get(block)) ?? 0
    const all = subnet
      ? this.#settingsIn(subnet, [], path)
      : path.flatMap(block =>
          block.settings.filter(({ key }) => countIn(block) === 0 || key === DECLARED_NAMES),
        )
    const home = path.findLast(block => countIn(block) > 0)
    if (home && !subnet && countIn(home) < countIn(path[0])) {
      const statement = `${home.source.statement}: its hosts take its settings to other networks`
      const parts = home.settings.flatMap(one => one.parts)
      all.push(
        lostSetting({ effect: clause('row-loss-host'), parts }, { ...home.source, statement }),
      )
    }
    const naming = all.findLast(({ key }) => key === DECLARED_NAMES)
    const own = subnet ? all : all.filter(({ key }) => key !== DECLARED_NAMES)
    return naming?.parts.length ? [setting(12, hexOf(name), naming.source), ...own] : own
  }
}

function addRange({ scope, poolRanges }: DhcpdSubnet, path: Path, range: RawRange): void {
  scope.ranges.push(range)
  if (!poolRanges.get(path)?.push(range)) poolRanges.set(path, [range])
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
  if (low?.family !== 6 || isFailure(high) || high.family !== 6 || high.first < low.value) {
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
  for (let first = low.value, size = 1n << 128n, prefixLength = 0; first <= last;) {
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
