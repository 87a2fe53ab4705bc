// dnsmasq's configuration, and its dhcp-hostsdir files, which hold the values of dhcp-host options.
import { isIPv4 } from 'node:net'
import { parseIpv4 } from '../../../../ledger/index.js'
import { readAddress, readMask } from '../../../cells/address-cell.js'
import { cidrOf, contains } from '../../../cells/cidr-cell.js'
import { excerptOf } from '../../../cells/field-limits.js'
import { readMac } from '../../../cells/mac-cell.js'
import { clause, uncoded } from '../../../clauses/clause.js'
import { RowRefused } from '../../../refusal.js'
import type { RowEmitter } from '../../../row-emitter.js'
import { addressOfReverseName } from '../../dns/reverse-names.js'
import { addNames, type NameRecord } from '../../dns/zone-file.js'
import { firstLines, numberedLines, type TextFormat } from '../../format.js'
import { addDynamicRange, addReservation, emptyScope } from '../../scopes.js'
import { Site, type Subnet } from '../server-model.js'
import { harms, type Source } from '../settings.js'
import type { Entrance } from '../wires.js'
import { DnsmasqSettings, type Range } from './dnsmasq-settings.js'
import {
  isHostAddress,
  isHostName,
  type Line,
  lineOf,
  MAC,
  type MachineAddress,
  machineOf,
  valuesOf,
} from './dnsmasq-syntax.js'

type DnsmasqSubnet = Omit<Subnet, 'wire'> & {
  readonly ranges: Range[]
  wire?: Source | undefined
  readonly entrances: Entrance[]
}

const KNOWN_OPTION = /^[ \t]*(?:(?:dhcp-range|dhcp-host|host-record|ptr-record) ?=|address ?= ?\/)/m
const INCLUDE =
  /^(?:conf-(?:file|dir|script)|dhcp-(?:hosts|opts)(?:file|dir)|addn-hosts|read-ethers)$/
/** Each range looks at all. Further ones are listed as lost. */
const SHARED_NETWORKS_MAX = 1000
/** Each address of a line is paired with each of its names, so only one of the two lists may be longer. */
const PAIRED_MAX = 100
/** The values of a host or range are compared with each other. dnsmasq's own lines have no room for so many. */
const VALUES_MAX = 200
const MODE = /^(?:static|proxy|ra-\w+|slaac|off-link)$/

export const dnsmasqConf: TextFormat = {
  kind: 'dnsmasq',
  recognizes: text => KNOWN_OPTION.test(text),
  read: (text, rows) => new DnsmasqReader(linesOf(text, ''), rows).read(),
}

export const dnsmasqHosts: TextFormat = {
  kind: 'dnsmasq',
  recognizes(text) {
    const lines = firstLines(text).map(valuesOf)
    return lines.some(values => values.some(isAddress)) && lines.every(isHostLine)
  },
  read: (text, rows) => new DnsmasqReader(linesOf(text, 'dhcp-host='), rows).read(),
}

const hostKey = (ip: string, name: string): string => `${ip} ${name.toLowerCase()}`
const isAddress = (value: string) => readAddress(value) !== null

/** @throws FileRefused */
function linesOf(text: string, lead: string): Line[] {
  const lines = [...numberedLines(text)].flatMap(([row, line]) =>
    line === '' || line.startsWith('#') ? [] : lineOf(row, lead + line),
  )
  for (const { row, name, values } of lines)
    if (values.length > VALUES_MAX && /^dhcp-(?:host|range)$/.test(name))
      throw new RowRefused('file-too-large', row, `: ${name} has more than ${VALUES_MAX} values.`)
  return lines
}

/** Whether the line is a dhcp-host value. A CSV row may start with a MAC too, but has more than one text column. */
function isHostLine(values: readonly string[]): boolean {
  const [first = ''] = values
  const names = values.filter(isHostName)
  return (
    (MAC.test(first) || first.startsWith('id:')) && names.length <= 1 && !names[0]?.includes(' ')
  )
}

class DnsmasqReader {
  readonly #site: Site<DnsmasqSubnet>
  readonly #settings: DnsmasqSettings
  readonly #subnets = new Map<string, DnsmasqSubnet>()
  readonly #names: readonly NameRecord[]
  /** Of `host-record`, which gives a `dhcp-host` with that name its address. */
  readonly #addressOfName = new Map<string, string>()
  /** The other way round: a `dhcp-host` without a name gets that of its address. */
  readonly #nameOfAddress = new Map<string, string>()
  /** Address and name of each `dhcp-host`. */
  readonly #hostNames = new Set<string>()
  /** Then a host may have its address from there, and the ledger stands in for that file. */
  readonly #readsEtcHosts: boolean
  readonly #machine: readonly MachineAddress[]
  readonly #sharedNetworks: readonly Line[]

  constructor(
    readonly lines: readonly Line[],
    readonly rows: RowEmitter,
  ) {
    this.#site = new Site(rows)
    this.#settings = new DnsmasqSettings(lines, this.#site)
    const has = (wanted: string) => lines.some(({ name }) => name === wanted)
    this.#readsEtcHosts = !has('no-hosts') || has('addn-hosts')
    this.#machine = machineOf(rows.choices.oldServer)
    this.#sharedNetworks = lines
      .filter(({ name, values }) => name === 'shared-network' && isIPv4(values[1] ?? ''))
      .slice(0, SHARED_NETWORKS_MAX)
    this.#names = lines.flatMap(namesOf)
    for (const { name, ip } of lines.filter(line => line.name === 'host-record').flatMap(namesOf)) {
      if (!isIPv4(ip)) continue
      this.#addressOfName.set(name.toLowerCase(), ip)
      if (!this.#nameOfAddress.has(ip)) this.#nameOfAddress.set(ip, name)
    }
  }

  read(): void {
    const servesDhcp = this.lines.some(({ name }) => name.startsWith('dhcp-'))
    for (const line of this.lines) {
      const { row, name, values } = line
      if (name === 'dhcp-range') this.#readRange(line)
      else if (name === 'dhcp-host') this.#readHost(line)
      else if (name === 'shared-network' && this.#sharedNetworks.includes(line)) continue
      else if (INCLUDE.test(name)) {
        this.rows.noteInclude(row, values[0] ?? '/etc/ethers')
        if (servesDhcp && name !== 'addn-hosts') this.#site.losses.within(null)(line, harms.include)
      } else if (servesDhcp && namesOf(line).length === 0) this.#settings.account(line)
    }
    const others = this.#names.filter(({ ip, name }) => !this.#hostNames.has(hostKey(ip, name)))
    this.#site.later(() => addNames(others, this.rows))
    this.#joinWires()
    this.#site.finish()
  }

  /** The subnets of one interface share a wire, and so do those that `shared-network` adds to it. */
  #joinWires(): void {
    const site = this.#site
    const join = (ips: readonly string[], source: Source, added: DnsmasqSubnet | null) => {
      const subnets = [...ips.map(ip => site.subnetAt(ip)), added].filter(one => one !== null)
      const wire = subnets.find(one => one.wire)?.wire ?? source
      if (ips.length === 0 || subnets.some(one => (one.wire ?? wire) !== wire))
        return site.losses.within(null)(source, harms.wire)
      for (const subnet of subnets) subnet.wire = wire
      subnets.at(-1)?.entrances.push(...ips.map(ip => ({ ip, source })))
    }
    for (const name of new Set(this.#machine.flatMap(({ name }) => name ?? [])))
      join(this.#addressesOn(name), { row: null, statement: `interface ${name}` }, null)
    for (const line of this.#sharedNetworks) {
      const [place = '', ip = ''] = line.values
      const added = site.subnetAt(ip)
      join(added === null ? [] : this.#addressesOn(place), line, added)
      // dnsmasq shares in one direction.
      const [own] = added?.wire ? added.ranges : []
      if (own) site.losses.within(own.cidr)(line, harms.wholeWire, 'some')
    }
  }

  /** @param place an interface's name, or an address */
  #addressesOn(place: string): string[] {
    if (isIPv4(place)) return [place]
    return this.#machine.filter(({ name }) => name === place).map(({ ip }) => ip)
  }

  /** The old server's address on the wire to which `shared-network` adds the subnet. */
  #sharing(cidr: string): Partial<MachineAddress> | undefined {
    const line = this.#sharedNetworks.find(({ values }) => contains(cidr, values[1] ?? ''))
    const [place] = line?.values ?? []
    return line && (this.#machine.find(({ name, ip }) => name === place || ip === place) ?? {})
  }

  /** `[tags,]start[,end or mode][,mask[,broadcast]][,lease time]`. Without a mask, that of the interface counts. */
  #readRange(line: Line): void {
    const [{ row, values }, { rows }, site] = [line, this, this.#site]
    // The tags end at the first value that looks like an IPv4 or IPv6 address.
    const start = values.findIndex(value =>
      /^[\d.]{7}|^[0-9a-f]{0,4}:[0-9a-f]{0,4}(?::|$)/i.test(value),
    )
    const [first = '', ...others] = values.slice(start)
    const leaveOut = (why: string) =>
      site.later(() => rows.leaveOut(row, 'range', first, uncoded(why)))
    if (values.some(value => value.startsWith('constructor:'))) {
      leaveOut('its prefix comes from an interface, and is not in the file')
      return
    }
    const [isIpv6, [last = '']] = [first.includes(':'), others]
    const own = this.#machine.find(({ ip, length }) =>
      contains(cidrOf(`${ip}/${length}`) ?? '', first),
    )
    const mask =
      others.find(
        value => (isIpv6 ? /^\d+$/ : /^255\./).test(value) && readMask(value, first) !== null,
      ) ?? (isIpv6 ? '64' : (own?.length ?? ''))
    const cidr = cidrOf(`${first}/${mask}`)
    const isReversed = isIPv4(first) && isIPv4(last) && parseIpv4(first) > parseIpv4(last)
    const ends = isReversed ? { row, first: last, last: first } : { row, first, last }
    const pool = MODE.test(last) || (isIpv6 && !last.includes(':')) ? null : ends
    if (cidr !== null && !isIpv6 && last !== 'proxy') {
      const subnet = this.#subnetOf(cidr, line)
      const shared = own ? undefined : this.#sharing(cidr)
      const { ip: self, name: via } = own ?? shared ?? {}
      subnet.ranges.push({
        ...{ line, cidr, pool, self, via, isShared: shared !== undefined },
        broadcast: others.slice(2).find(value => isIPv4(value)),
        tags: values.slice(0, start),
      })
      if (pool !== null) subnet.scope.ranges.push(pool)
      return
    }
    if (cidr !== null) site.later(() => rows.network(row, { cidr }))
    if (pool !== null) site.later(() => addDynamicRange(pool, rows))
    else if (cidr === null) leaveOut('it has neither an end nor a mask')
    if (isIpv6) return
    const lose = site.losses.within(isIPv4(first) ? `${first}/32` : null)
    if (last === 'proxy') lose(line, { ...harms.feature, parts: ['boot'] })
    else this.#settings.loseAll(line, lose)
  }

  #subnetOf(cidr: string, line: Line): DnsmasqSubnet {
    const known = this.#subnets.get(cidr)
    if (known !== undefined) return known
    const [address = '', mask = ''] = cidr.split('/')
    const ranges: Range[] = []
    const subnet: DnsmasqSubnet = {
      scope: emptyScope(line.row, address, mask),
      source: line,
      ranges,
      entrances: [],
      settings: () => this.#settings.of(ranges),
      // dnsmasq tries the ranges for certain tags first, and among equals the last of the file.
      pools: () =>
        ranges
          .toSorted((a, b) => Number(this.#settings.isKept(a)) - Number(this.#settings.isKept(b)))
          .reverse()
          .flatMap(range =>
            range.pool ? { ranges: [range.pool], settings: this.#settings.ofPool(range) } : [],
          ),
    }
    this.#subnets.set(cidr, subnet)
    this.#site.addSubnet(subnet)
    return subnet
  }

  #readHost(line: Line): void {
    const [{ row, values }, { rows }, site] = [line, this, this.#site]
    const written = values.filter(isHostAddress)
    const ownName = values.find(isHostName)
    const name = ownName ?? written.map(ip => this.#nameOfAddress.get(ip)).find(Boolean) ?? null
    // dnsmasq sends only the first label of a name from a hosts file.
    const named =
      ownName || !name ? line : { ...line, values: [...values, name.replace(/\..*/, '')] }
    const [mac = null, ...otherMacs] = values
      .filter(value => MAC.test(value))
      .map(text => readMac(text).mac)
    const addresses = written.length > 0 || name === null ? written : this.#addressesOf(name)
    const isByMac = mac !== null && !values.some(value => /^(?:id:[^*]|tag:)/.test(value))
    const add = (mac: string | null, ip: string | null) =>
      site.addHost({
        ...{ name, mac, ip, source: line },
        identity: isByMac && mac !== null ? undefined : this.#settings.tags.identityOf(line),
        settings: subnet => this.#settings.ofHost(named, { ip, mac }, subnet?.ranges ?? []),
      })
    if (addresses.length === 0) {
      for (const each of [mac, ...otherMacs]) add(each, null)
      if (name !== null && this.#readsEtcHosts) {
        const effect = clause('row-loss-unknown-name', { name: excerptOf(name) })
        site.losses.within(null)(line, { effect, parts: ['address'] }, { name, mac, ip: null })
      }
      site.later(() =>
        rows.leaveOut(row, 'address', excerptOf(name ?? mac ?? ''), clause('row-no-fixed-address')),
      )
    }
    // It is known to DHCPv4 too.
    if (addresses.length > 0 && addresses.every(ip => ip.includes(':')))
      for (const each of [mac, ...otherMacs]) add(each, null)
    for (const ip of addresses) {
      if (name !== null) this.#hostNames.add(hostKey(ip, name))
      for (const each of [mac, ...otherMacs]) add(each, readAddress(ip) ?? ip)
      site.later(() =>
        ip.startsWith('[::')
          ? rows.leaveOut(row, 'address', excerptOf(ip), uncoded('its prefix is not in the file'))
          : addReservation({ row, ip, mac, hostname: name, description: null }, rows),
      )
    }
  }

  #addressesOf(name: string): readonly string[] {
    const own = this.#addressOfName.get(name.toLowerCase())
    if (own !== undefined) return [own]
    return this.#readsEtcHosts ? this.rows.addressesOf(name).slice(0, 1) : []
  }
}

/** @throws FileRefused */
function namesOf({ row, name: option, values: all }: Line): NameRecord[] {
  if (!/^(?:address|host-record|ptr-record)$/.test(option)) return []
  const values = option === 'address' ? (all[0]?.split('/') ?? []) : all
  const addressIn = (value: string) => readAddress(value) ?? addressOfReverseName(value)
  const names = values.filter(
    value => value !== '' && addressIn(value) === null && isHostName(value),
  )
  const addresses = values
    .flatMap(value => addressIn(value) ?? [])
    .filter(ip => !/^(?:0\.0\.0\.0$|127\.|::1?$)/.test(ip))
  if (Math.min(addresses.length, names.length) > PAIRED_MAX) {
    const lists = `more than ${PAIRED_MAX} addresses and more than ${PAIRED_MAX} names`
    throw new RowRefused('file-too-large', row, ` has ${lists}; split it.`)
  }
  return addresses.flatMap(ip => names.map(name => ({ row, ip, name })))
}
