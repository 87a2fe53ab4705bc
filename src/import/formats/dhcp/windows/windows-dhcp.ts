// The XML written by PowerShell's Export-DhcpServer.
import { readAddress } from '../../../cells/address-cell.js'
import { readDateCell } from '../../../cells/date-cell.js'
import { readMac } from '../../../cells/mac-cell.js'
import { uncoded } from '../../../clauses/clause.js'
import type { RowEmitter } from '../../../row-emitter.js'
import type { TextFormat } from '../../format.js'
import { addWithExpiry } from '../../lease-expiry.js'
import { emptyScope, type RawRange } from '../../scopes.js'
import { type Element, parseXml } from '../../xml.js'
import type { Condition } from '../conditions.js'
import { hexOf, UNREADABLE } from '../option-values.js'
import { type Harm, harms, lostSetting, type Setting, setting } from '../settings.js'
import { conditionOfPolicy } from './windows-policies.js'
import { bytesPatternOf, WindowsServer } from './windows-server.js'

type Policy = { readonly element: Element; readonly lead: string; readonly when: Condition }

const IPV6_SCOPE_LENGTH = '64'
/** Read elsewhere, or without effect on an answer. */
const KNOWN =
  /^(?:Scopes|ScopeId|Name|Description|SubnetMask|(?:Start|End)Range|ExclusionRanges|Reservations|Leases|IPAddress|ClientId|SuperScopeName|OptionDefinitions|Classes|Policies|ActivatePolicies|MaxBootpClients|Delay|ConflictDetectionAttempts|Nap\w+|Nps\w+)$/

export const windowsDhcp: TextFormat = {
  kind: 'windows-dhcp',
  recognizes: text => /^[\s\S]{0,2000}?<DHCPServer\b/.test(text),
  read(text, rows) {
    const [root, server] = [parseXml(text), new WindowsServer(rows)]
    for (const ipv4 of root.below('IPv4')) {
      for (const definition of ipv4.below('OptionDefinition'))
        server.types.set(
          `${definition.textOf('VendorClass')} ${definition.textOf('OptionId')}`,
          definition.textOf('Type'),
        )
      for (const one of ipv4.below('Class')) {
        const data = one.textOf('Data')
        const hex = (/^0x/i.test(data) && bytesPatternOf(data)) || hexOf(data)
        server.classes.set(one.textOf('Name'), hex)
      }
      for (const one of settingsIn(ipv4, server, policiesIn(ipv4, server)))
        server.settings.push(one)
    }
    for (const scope of root.below('Scope')) {
      readScope(scope, server)
      for (const lease of scope.below('Lease')) server.site.later(() => readLease(lease, rows))
    }
    server.site.finish()
  },
}

function readScope(scope: Element, server: WindowsServer): void {
  const prefix = scope.textOf('Prefix')
  const mask = prefix === '' ? scope.textOf('SubnetMask') : IPV6_SCOPE_LENGTH
  const reservations = [...scope.below('Reservation')]
  const policies = policiesIn(scope, server)
  server.addScope({
    ...emptyScope(scope.row, scope.textOf('ScopeId') || prefix, mask),
    name: scope.textOf('Name'),
    comment: scope.textOf('Description'),
    ranges: scope.textOf('StartRange') === '' ? [] : [rangeOf(scope)],
    exclusions: scope.all('ExclusionRanges').flatMap(list => list.all('IPRange').map(rangeOf)),
    reservations: reservations.map(reservation => ({
      row: reservation.row,
      ip: reservation.textOf('IPAddress'),
      mac: readMac(reservation.textOf('ClientId')).mac,
      hostname: reservation.textOf('Name') || null,
      description: reservation.textOf('Description') || null,
    })),
    settings: settingsIn(scope, server, policies),
    kept: policies.flatMap(({ element, lead, when }) =>
      [...element.below('IPRange')].map(rangeOf).map(range => ({
        ...{ range, when },
        source: { row: range.row, statement: `${lead}: range ${range.first}-${range.last}` },
      })),
    ),
    hostSettings: new Map(
      reservations.map(one => [one.textOf('IPAddress'), settingsIn(one, server)]),
    ),
    superscope: scope.textOf('SuperScopeName'),
  })
}

/** Of the server, a scope or a reservation. */
function settingsIn(parent: Element, server: WindowsServer, policies: Policy[] = []): Setting[] {
  const own = parent.children.flatMap(element => {
    const { name, row } = element
    const text = element.text.trim()
    const source = { row, statement: `${name} ${text}`.trim() }
    const lost = (harm: Harm) => [lostSetting(harm, source)]
    if (KNOWN.test(name) || (text === '' && element.children.length === 0)) return []
    if (name === 'OptionValues') return optionsIn({ element, lead: '', when: true }, server)
    if (name === 'LeaseDuration') return setting('lease', secondsOf(text) ?? UNREADABLE, source)
    if (name === 'State') return /^inactive$/i.test(text) ? setting('enabled', 'false', source) : []
    if (name === 'Type') return /^bootp$/i.test(text) ? lost(harms.restriction) : []
    if (name === 'Filters') return filtersIn(element, server)
    return lost(/dns/i.test(name) ? harms.dnsUpdates : harms.unknown)
  })
  return [...own, ...policies.toReversed().flatMap(policy => settingsOfPolicy(policy, server))]
}

function optionsIn({ element, lead, when }: Policy, server: WindowsServer): Setting[] {
  return [...element.below('OptionValue')].flatMap(option => {
    const [code = '', vendor, user] = ['OptionId', 'VendorClass', 'UserClass'].map(name =>
      option.textOf(name),
    )
    const values = option.all('Value').map(({ text }) => text.trim())
    const statement = [lead, vendor, user, `option ${code} ${values.join(', ')}`]
      .filter(Boolean)
      .join(': ')
    return server.option(
      { code, values, vendor, user, policy: when },
      { row: option.row, statement },
    )
  })
}

/** Those that are in force, the strongest first. */
function policiesIn(parent: Element, server: WindowsServer): Policy[] {
  if (/^false$/i.test(parent.textOf('ActivatePolicies'))) return []
  const orderOf = (policy: Element) => Number(policy.textOf('ProcessingOrder')) || 0
  return parent
    .all('Policies')
    .flatMap(list => list.all('Policy'))
    .filter(policy => !/^false$/i.test(policy.textOf('Enabled')))
    .sort((one, other) => orderOf(one) - orderOf(other))
    .map(element => ({
      element,
      lead: `policy ${element.textOf('Name')}`,
      when: conditionOfPolicy(element, server),
    }))
}

function settingsOfPolicy(policy: Policy, server: WindowsServer): Setting[] {
  const { element, lead, when } = policy
  const times = element.all('LeaseDuration').flatMap(({ row, text }) => {
    const source = { row, statement: `${lead}: LeaseDuration ${text}` }
    return text ? { ...setting('lease', secondsOf(text) ?? UNREADABLE, source), when } : []
  })
  return [...times, ...optionsIn(policy, server)]
}

function filtersIn(filters: Element, server: WindowsServer): Setting[] {
  const listOf = (list: string) => {
    const entries = [...filters.below('Filter')].filter(one => one.textOf('List') === list)
    const source = { row: filters.row, statement: `Filters: ${list}` }
    const macs = entries.map(one => one.textOf('MacAddress'))
    return /^true$/i.test(filters.textOf(list)) ? { source, macs } : null
  }
  return server.filter(listOf('Allow'), listOf('Deny'))
}

/** Of `8.00:00:00`. */
function secondsOf(text: string): string | null {
  const [, days = 0, hours, minutes, seconds] = /^(?:(\d+)\.)?(\d+):(\d+):(\d+)/.exec(text) ?? []
  const sum = ((Number(days) * 24 + Number(hours)) * 60 + Number(minutes)) * 60 + Number(seconds)
  return Number.isNaN(sum) ? null : String(sum)
}

/** Skips leases that belong to reservations, which are imported separately. */
function readLease(lease: Element, rows: RowEmitter): void {
  const ip = readAddress(lease.textOf('IPAddress'))
  const state = lease.textOf('AddressState')
  if (ip === null || /reserv/i.test(state)) return
  const { row } = lease
  const end = lease.textOf('LeaseExpiryTime')
  const expiry = end === '' ? { ms: null } : readDateCell(end, 'month-first')
  if (/declined|expired/i.test(state))
    rows.leaveFree(row, ip, uncoded(`a lease that is ${state.toLowerCase()}`))
  else
    addWithExpiry({ row, ip, expiry }, rows, expiresMs =>
      rows.lease(row, {
        ip,
        expiresMs,
        hostname: lease.textOf('HostName') || null,
        mac: readMac(lease.textOf('ClientId')).mac,
      }),
    )
}

function rangeOf(element: Element): RawRange {
  const { row } = element
  return { row, first: element.textOf('StartRange'), last: element.textOf('EndRange') }
}
