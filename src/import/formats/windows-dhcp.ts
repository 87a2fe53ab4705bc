// The XML written by PowerShell's Export-DhcpServer.
import { readAddress } from '../address-cell.js'
import { uncoded } from '../clauses/clause.js'
import { readDateCell } from '../date-cell.js'
import { readMac } from '../mac-cell.js'
import type { RowEmitter } from '../row-emitter.js'
import type { TextFormat } from './format.js'
import { addScope, type RawRange } from './scopes.js'
import { type Element, parseXml } from './xml.js'

const ROUTER_OPTION_ID = '3'
const IPV6_SCOPE_LENGTH = '64'

export const windowsDhcp: TextFormat = {
  kind: 'windows-dhcp',
  recognizes: text => /^[\s\S]{0,2000}?<DHCPServer\b/.test(text),
  read(text, rows) {
    for (const scope of parseXml(text).below('Scope')) {
      // Policies and reservations have options and ranges too, which are not the scope's.
      const options = scope.all('OptionValues').flatMap(list => list.all('OptionValue'))
      const router = options.find(option => option.textOf('OptionId') === ROUTER_OPTION_ID)
      addScope(
        {
          row: scope.row,
          address: scope.textOf('ScopeId') || scope.textOf('Prefix'),
          mask: scope.textOf('Prefix') === '' ? scope.textOf('SubnetMask') : IPV6_SCOPE_LENGTH,
          name: scope.textOf('Name'),
          comment: scope.textOf('Description'),
          gateway: readAddress(router?.textOf('Value') ?? ''),
          ranges: scope.textOf('StartRange') === '' ? [] : [rangeOf(scope)],
          exclusions: scope
            .all('ExclusionRanges')
            .flatMap(list => list.all('IPRange').map(rangeOf)),
          reservations: [...scope.below('Reservation')].map(reservation => ({
            row: reservation.row,
            ip: reservation.textOf('IPAddress'),
            mac: readMac(reservation.textOf('ClientId')).mac,
            hostname: reservation.textOf('Name') || null,
            description: reservation.textOf('Description') || null,
          })),
        },
        rows,
      )
      for (const lease of scope.below('Lease')) readLease(lease, rows)
    }
  },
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
