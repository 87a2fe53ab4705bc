import type { ReactNode } from 'react'
import type { AuditEntry } from '../api/types'
import { type TextKey, t } from '../look/i18n'
import { Link } from '../look/Link'

/** The translation key for each action's verb. */
const verbs: { readonly [action: string]: TextKey } = {
  allocated: 'didAllocate',
  cancelled: 'didRelease',
  converted: 'didAllocate',
  created: 'didCreate',
  deleted: 'didDelete',
  dismissed: 'didDismiss',
  expired: 'didEnd',
  hold_ended: 'didFree',
  moved: 'didMove',
  released: 'didRelease',
  renewed: 'didRenew',
  restored: 'didRestore',
  updated: 'didChange',
}

/** The verb for an action. Action names are the entity followed by the verb, as in "ip_hold_ended". */
function verbOf({ action }: AuditEntry): TextKey {
  if (action === 'reservation_created') return 'didReserve'
  return (
    verbs[
      action.replace(
        /^(?:ip|network|number_pool|number|pool|range|reservation|vrf|zone|record)_/,
        '',
      )
    ] ?? 'didChange'
  )
}

/** DHCP and scans have no actions of their own, so their changes are known by the server's sentence. */
const sentenceWords: readonly (readonly [RegExp, ...TextKey[]])[] = [
  [/^Switched DHCP on /, 'didSwitchOn', 'kindScope'],
  [/^Switched DHCP off /, 'didSwitchOff', 'kindScope'],
  [/^Deleted the DHCP /, 'didDelete', 'kindScope'],
  [/^Changed the DHCP /, 'didChange', 'kindScope'],
  [/^Leased /, 'didLease'],
  [/^Reserved \S+ for an unknown device/, 'didDiscover'],
  [/^Made \S+ static /, 'didMakeStatic'],
  [/^Made \S+ a DHCP lease /, 'didTakeOver', 'kindLease'],
  [/^Released the lease /, 'didRelease', 'kindLease'],
  [/ declined \S+, as another device uses it/, 'didDecline', 'kindLease'],
  [/^The lease of /, 'didEnd', 'kindLease'],
]

function wordsOf(entry: AuditEntry): string {
  const [, ...keys] = sentenceWords.find(([start]) => start.test(entry.details)) ?? [
    null,
    verbOf(entry),
  ]
  return keys.map(key => t(key)).join(' ')
}

/** Describes an audit entry; shown after the name of the user who acted. The address or network links to its page. */
export function ChangeSummary({ entry }: { readonly entry: AuditEntry }): ReactNode {
  const { subject, hostname, network_id: network, details } = entry
  // Membership and clock events have no subject, so use the text that the server provides.
  if (subject === null) return details.charAt(0).toLowerCase() + details.slice(1)
  // The subject is an address, a range ("first-last"), a CIDR or a name.
  const [ip = ''] = subject.split('-')
  const isAddress = /^[\d.]+$|:/.test(ip) && !ip.includes('/')
  return (
    <>
      {wordsOf(entry)}{' '}
      {network ? (
        <Link to={`networks/${network}${isAddress ? `?a=${ip}` : ''}`} className="mono">
          {subject}
        </Link>
      ) : (
        <span className={isAddress || subject.includes('/') ? 'mono' : ''}>{subject}</span>
      )}{' '}
      {hostname && <span className="quiet">{hostname}</span>}
    </>
  )
}
