// The XML written by PowerShell's Export-DhcpServer.
import { readAddress } from '../../address-cell.js'
import { uncoded } from '../../clauses/clause.js'
import { readDateCell } from '../../date-cell.js'
import { readMac } from '../../mac-cell.js'
import type { RowEmitter } from '../../row-emitter.js'
import type { TextFormat } from '../format.js'
import { emptyScope, type RawRange } from '../scopes.js'
import { type Element, parseXml } from '../xml.js'
import { UNREADABLE } from './option-values.js'
import { type Harm, harms, lostSetting, type Setting, setting } from './settings.js'
import { WindowsServer } from './windows-server.js'

const IPV6_SCOPE_LENGTH = '64'
/** Read elsewhere, or without effect on an answer. */
const KNOWN =
  /^(?:Scopes|ScopeId|Name|Description|SubnetMask|(?:Start|End)Range|ExclusionRanges|Reservations|Leases|IPAddress|ClientId|SuperScopeName|OptionDefinitions|Classes|ActivatePolicies|MaxBootpClients|Delay|ConflictDetectionAttempts|Nap\w+|Nps\w+)$/

export const windowsDhcp: TextFormat = {
  kind: 'windows-dhcp',
  recognizes: text => /^[\s\S]{0,2000}?<DHCPServer\b/.test(text),
  read(text, rows) {
    const [root, server] = [parseXml(text), new WindowsServer(rows)]
    for (const ipv4 of root.below('IPv4')) {
      for (const definition of ipv4.below('OptionDefinition'))
        if (definition.textOf('VendorClass') === '')
          server.types.set(definition.textOf('OptionId'), definition.textOf('Type'))
      for (const one of settingsIn(ipv4, server)) server.settings.push(one)
    }
    for (const scope of root.below('Scope')) {
      readScope(scope, server)
      for (const lease of scope.below('Lease')) server.site.later(() => readLease(lease, rows))
    }
    server.finish()
  },
}

function readScope(scope: Element, server: WindowsServer): void {
  const prefix = scope.textOf('Prefix')
  const mask = prefix === '' ? scope.textOf('SubnetMask') : IPV6_SCOPE_LENGTH
  const reservations = [...scope.below('Reservation')]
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
    settings: settingsIn(scope, server),
    hostSettings: new Map(
      reservations.map(one => [one.textOf('IPAddress'), settingsIn(one, server)]),
    ),
    superscope: scope.textOf('SuperScopeName'),
  })
}

/** Of the server, a scope or a reservation. */
function settingsIn(parent: Element, server: WindowsServer): Setting[] {
  return parent.children.flatMap(element => {
    const { name, row } = element
    const text = element.text.trim()
    const source = { row, statement: `${name} ${text}`.trim() }
    const lost = (harm: Harm) => [lostSetting(harm, source)]
    if (KNOWN.test(name) || (text === '' && element.children.length === 0)) return []
    if (name === 'OptionValues') return optionsIn(element, '', server)
    if (name === 'LeaseDuration') return setting('lease', secondsOf(text) ?? UNREADABLE, source)
    if (name === 'State') return /^inactive$/i.test(text) ? setting('enabled', 'false', source) : []
    if (name === 'Type') return /^bootp$/i.test(text) ? lost(harms.restriction) : []
    if (name === 'Filters') return filtersIn(element)
    if (name !== 'Policies') return lost(/dns/i.test(name) ? harms.dnsUpdates : harms.unknown)
    if (/^false$/i.test(parent.textOf('ActivatePolicies'))) return []
    return element.all('Policy').flatMap(policy => policyOf(policy, server))
  })
}

function optionsIn(parent: Element, lead: string, server: WindowsServer): Setting[] {
  return [...parent.below('OptionValue')].flatMap(option => {
    const [code = '', vendor, user] = ['OptionId', 'VendorClass', 'UserClass'].map(name =>
      option.textOf(name),
    )
    const values = option.all('Value').map(({ text }) => text.trim())
    const statement = [lead, vendor, user, `option ${code} ${values.join(', ')}`]
      .filter(Boolean)
      .join(': ')
    return server.option(
      { code, values, vendor, user: user || lead },
      { row: option.row, statement },
    )
  })
}

function policyOf(policy: Element, server: WindowsServer): Setting[] {
  if (/^false$/i.test(policy.textOf('Enabled'))) return []
  const lead = `policy ${policy.textOf('Name')}`
  const ranges = [...policy.below('IPRange')]
    .map(rangeOf)
    .map(({ row, first, last }) =>
      lostSetting(harms.restriction, { row, statement: `${lead}: range ${first}-${last}` }),
    )
  const times = policy.all('LeaseDuration').flatMap(({ row, text }) => {
    const source = { row, statement: `${lead}: LeaseDuration ${text}` }
    return text ? { ...setting('lease', secondsOf(text), source), when: 'few' as const } : []
  })
  return [...ranges, ...times, ...optionsIn(policy, lead, server)]
}

function filtersIn(filters: Element): Setting[] {
  const isOn = (list: string) => /^true$/i.test(filters.textOf(list))
  const denied = [...filters.below('Filter')].filter(one => one.textOf('List') === 'Deny')
  return [
    ...(isOn('Allow') ? [{ row: filters.row, statement: 'Filters: Allow' }] : []),
    ...(isOn('Deny') ? denied : []).map(one => ({
      row: one.row,
      statement: `Filters: Deny ${one.textOf('MacAddress')}`,
    })),
  ].map(source => lostSetting(harms.restriction, source))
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
  const end = readDateCell(lease.textOf('LeaseExpiryTime'), 'month-first')
  if (/declined|expired/i.test(state))
    rows.leaveOut(lease.row, 'address', ip, uncoded(`a lease that is ${state.toLowerCase()}`))
  else
    rows.lease(lease.row, {
      ip,
      expiresMs: 'ms' in end ? end.ms : null,
      hostname: lease.textOf('HostName') || null,
      mac: readMac(lease.textOf('ClientId')).mac,
    })
}

function rangeOf(element: Element): RawRange {
  const { row } = element
  return { row, first: element.textOf('StartRange'), last: element.textOf('EndRange') }
}
