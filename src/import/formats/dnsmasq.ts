// dnsmasq's configuration, and its dhcp-hostsdir files, which hold the values of dhcp-host options.
import { readAddress, readMask } from '../address-cell.js'
import { cidrOf, contains } from '../cidr-cell.js'
import { clause, uncoded } from '../clauses/clause.js'
import { excerptOf } from '../fitting.js'
import { readMac } from '../mac-cell.js'
import type { RowEmitter } from '../row-emitter.js'
import type { Fields } from '../rows.js'
import { DhcpSettings, type Setting } from './dhcp-settings.js'
import { firstLines, numberedLines, type TextFormat } from './format.js'
import { addDynamicRange, addReservation } from './scopes.js'
import { addNames, addressOfReverseName, type NameRecord } from './zone-file.js'

type Option = { readonly row: number; readonly name: string; readonly values: readonly string[] }

const KNOWN_OPTION = /^(?:dhcp-range|dhcp-host|host-record|ptr-record) ?=|^address ?= ?\//m
const MAC = /^(?:\d\d-)?(?:[0-9a-f*]{1,2}[:-]){5}[0-9a-f*]{1,2}$/i
/** Tags, client ids, lease times and keywords: the values that are neither an address nor a name. */
const SETTING = /^(?:(?:set|tag|net|id|constructor):|\d+[smhdw]?$|infinite$|ignore$)/i
/** Looks like an address: IPv6 in brackets, or only digits and dots. */
const NUMERIC = /^\[|^[\d.]+$/
/** Each gateway is compared with each network, so their number is limited. */
const GATEWAYS_MAX = 1000

export const dnsmasqConf: TextFormat = {
  kind: 'dnsmasq',
  recognizes: text => KNOWN_OPTION.test(text),
  read(text, rows) {
    const options = [...numberedLines(text)].map(([row, line]) => optionOf(row, line))
    const gateways = options.flatMap(gatewayOf).slice(0, GATEWAYS_MAX)
    const settings = new DhcpSettings(rows)
    const common = options.flatMap(settingsOf).slice(0, GATEWAYS_MAX)
    const fieldsOf = (range: Option) => settings.fieldsOf([...common, ...leaseTimeOf(range)])
    for (const option of options) {
      const { row, name, values } = option
      if (name === 'dhcp-range') readRange(option, gateways, fieldsOf, rows)
      else if (name === 'dhcp-host') readHost(row, values, rows)
      else if (/^(?:conf-(?:file|dir)|dhcp-hosts(?:file|dir)|addn-hosts)$/.test(name))
        rows.noteInclude(row, values[0] ?? '')
    }
    addNames(options.flatMap(namesOf), rows)
    settings.finish()
  },
}

export const dnsmasqHosts: TextFormat = {
  kind: 'dnsmasq',
  recognizes(text) {
    const lines = firstLines(text).map(valuesOf)
    return lines.some(values => values.some(isAddress)) && lines.every(isHostLine)
  },
  read(text, rows) {
    for (const [row, line] of numberedLines(text))
      if (line !== '' && !line.startsWith('#')) readHost(row, valuesOf(line), rows)
  },
}

const isAddress = (value: string) => readAddress(value) !== null
const isName = (value: string) => !MAC.test(value) && !SETTING.test(value) && !NUMERIC.test(value)

/** Whether the line is a dhcp-host value. A CSV row may start with a MAC too, but has more than one text column. */
function isHostLine(values: readonly string[]): boolean {
  const [first = ''] = values
  const names = values.filter(isName)
  return (
    (MAC.test(first) || first.startsWith('id:')) && names.length <= 1 && !names[0]?.includes(' ')
  )
}

function optionOf(row: number, line: string): Option {
  const at = line.indexOf('=')
  return { row, name: line.slice(0, Math.max(at, 0)).trim(), values: valuesOf(line.slice(at + 1)) }
}

function valuesOf(text: string): string[] {
  // Drop a trailing comment.
  const [content = ''] = text.split(/\s#/, 1)
  return content
    .split(',')
    .map(value => value.trim())
    .filter(value => value !== '')
}

/** The address in a `dhcp-option` line for option 3 (router), as a list of zero or one. */
function gatewayOf({ name, values }: Option): string[] {
  if (!name.startsWith('dhcp-option')) return []
  const at = values.findIndex(value => /^(?:option:|\d+$)/.test(value))
  const ip = /^(?:3|option:router)$/.test(values[at] ?? '')
    ? readAddress(values[at + 1] ?? '')
    : null
  return ip === null ? [] : [ip]
}

/** What depends on a tag is named with it, and so is reported. */
function settingsOf(option: Option): Setting[] {
  const { name, values } = option
  const [first = '', ...others] = values.map(value => value.replaceAll('"', ''))
  if (name === 'domain' && others.length === 0) return [{ name: 'domain-name', values: [first] }]
  if (!/^dhcp-(?:option(?:-force)?|boot)$/.test(name) || gatewayOf(option).length > 0) return []
  if (name !== 'dhcp-boot' && /^(?:option:|\d+$)/.test(first))
    return [{ name: first.replace('option:', ''), values: others }]
  if (name !== 'dhcp-boot' || /^(?:tag|net):/.test(first))
    return [{ name: `${name}=${first},${others[0]}`, values: [] }]
  const server = values.slice(1).filter(isAddress)
  const file = { name: 'filename', values: [first] }
  return server.length === 0 ? [file] : [file, { name: 'next-server', values: server }]
}

function leaseTimeOf({ values }: Option): Setting[] {
  const [, count, unit = ''] = /^(\d+)([smhdw]?)$/i.exec(values.at(-1) ?? '') ?? []
  const seconds =
    Number(count) * ({ m: 60, h: 3600, d: 86_400, w: 604_800 }[unit.toLowerCase()] ?? 1)
  return count === undefined ? [] : [{ name: 'lease-time', values: [String(seconds)] }]
}

/** `[tags,]start[,end or mode][,mask[,broadcast]][,lease time]`; without a mask, the network is unknown. */
function readRange(
  range: Option,
  gateways: readonly string[],
  fieldsOf: (range: Option) => Fields,
  rows: RowEmitter,
): void {
  const { row, values } = range
  const [first = '', ...others] = values.slice(
    // Skip the leading tags: start at the first value that looks like an IPv4 or IPv6 address.
    values.findIndex(value => /^[\d.]{7}|^[0-9a-f]{0,4}:[0-9a-f]{0,4}(?::|$)/i.test(value)),
  )
  if (values.some(value => value.startsWith('constructor:'))) {
    rows.leaveOut(
      row,
      'range',
      first,
      uncoded('its prefix comes from an interface, and is not in the file'),
    )
    return
  }
  const isIpv6 = first.includes(':')
  const mask = others.find(
    value => (isIpv6 ? /^\d+$/ : /^255\./).test(value) && readMask(value, first) !== null,
  )
  const cidr = cidrOf(`${first}/${mask ?? (isIpv6 ? 64 : '')}`)
  if (cidr !== null)
    rows.network(row, {
      cidr,
      gateway: gateways.find(ip => contains(cidr, ip)) ?? null,
      customFields: isIpv6 ? {} : fieldsOf(range),
    })
  const [last = ''] = others
  if (!/^(?:static|proxy|ra-\w+|slaac|off-link)$/.test(last) && (!isIpv6 || last.includes(':')))
    addDynamicRange({ row, first, last }, rows)
  else if (cidr === null)
    rows.leaveOut(row, 'range', first, uncoded('it has neither an end nor a mask'))
}

function readHost(row: number, values: readonly string[], rows: RowEmitter): void {
  const hostname = values.find(isName) ?? null
  const { mac } = readMac(values.find(value => MAC.test(value)) ?? '')
  const addresses = values.filter(value => NUMERIC.test(value) && !SETTING.test(value))
  if (addresses.length === 0)
    rows.leaveOut(row, 'address', excerptOf(hostname ?? mac ?? ''), clause('row-no-fixed-address'))
  for (const ip of addresses) {
    if (ip.startsWith('[::'))
      rows.leaveOut(row, 'address', excerptOf(ip), uncoded('its prefix is not in the file'))
    else addReservation({ row, ip, mac, hostname, description: null }, rows)
  }
}

function namesOf({ row, name: option, values: all }: Option): NameRecord[] {
  if (!/^(?:address|host-record|ptr-record)$/.test(option)) return []
  const values = option === 'address' ? (all[0]?.split('/') ?? []) : all
  const addressIn = (value: string) => readAddress(value) ?? addressOfReverseName(value)
  const names = values.filter(value => value !== '' && addressIn(value) === null && isName(value))
  return values
    .flatMap(value => addressIn(value) ?? [])
    .filter(ip => !/^(?:0\.0\.0\.0$|127\.|::1?$)/.test(ip))
    .flatMap(ip => names.map(name => ({ row, ip, name })))
}
