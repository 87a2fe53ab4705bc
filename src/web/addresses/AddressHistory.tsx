// An address's history: who changed it, when, and the previous values. The latest change can be undone.

import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { call, indexing } from '../api/call'
import { useHasPermission } from '../api/session'
import type { Change, CustomValues, FieldSnapshot } from '../api/types'
import { isDeclined, isHostField } from '../dhcp/scope'
import { Line } from '../history/Differences'
import { differencesOf } from '../history/entry'
import { blockOfAddress } from '../networks/cidr'
import type { Network } from '../networks/tree/tree'
import { useNetworkAround } from '../networks/tree/tree-query'
import { PREFIX } from '../parts/customValues'
import { useData } from '../parts/useData'
import { exactTime, formatRelativeTime, type TextKey, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Unbroken } from '../ui/Unbroken'
import { undoAction } from '../undo/undo-action'
import { WhoHadIt } from './WhoHadIt'

const LINES_MAX = 50
const actionLabels: { readonly [action: string]: TextKey } = {
  ip_allocated: 'allocatedIt',
  ip_updated: 'changedIt',
  ip_renewed: 'renewedIt',
  ip_moved: 'movedIt',
  ip_released: 'releasedIt',
  ip_restored: 'restoredIt',
  ip_expired: 'endedItsLease',
  ip_hold_ended: 'freedItAfterHold',
  reservation_created: 'reservedIt',
  reservation_updated: 'changedIt',
  reservation_renewed: 'renewedIt',
  reservation_moved: 'movedIt',
  reservation_expired: 'endedItsLease',
  reservation_cancelled: 'releasedIt',
  reservation_converted: 'allocatedReservation',
}
/** The fields to show, and the translation keys of their labels. The hostname needs no label. */
const fields: { readonly [field: string]: TextKey | null } = {
  hostname: null,
  mac_address: 'mac',
  expires_at: 'until',
  allocated_to: 'owner',
  device_type: 'type',
  location: 'place',
  description: 'description',
  reason: 'description',
  tags: 'tags',
}

type Props = { readonly network: Network; readonly ip: string }

export function AddressHistory({ network, ip }: Props): ReactNode {
  // History comes from the node's search index, which may still be being built.
  const isIndexing = indexing.use()
  const {
    data: changes = [],
    isPending,
    error,
  } = useQuery({
    queryKey: ['history', ip, network.vrf],
    queryFn: async ({ signal }) => {
      const answer = await call(
        {
          method: 'GET',
          path: '/api/v1/addresses/{ip}/history',
          params: { ip },
          query: { limit: LINES_MAX, vrf: network.vrf },
        },
        { signal },
      )
      // Only a request with `at` gets a tenure.
      return answer as readonly Change[]
    },
  })
  if (isPending && isIndexing) return <p className="quiet">{t('indexing')}</p>
  return (
    <section className="history" aria-label={t('history')}>
      <h3>{t('history')}</h3>
      <WhoHadIt vrf={network.vrf} ip={ip} />
      {error && <p className="wrong-word">{error.message}</p>}
      <ol>
        {changes
          .filter((change, index) => !endsMacCorrection(change, changes[index + 1]))
          .map((change, index) => (
            <li key={`${change.revision} ${change.n}`}>
              <b>{change.user}</b> {t(labelOf(change))}
              <OtherEnd change={change} vrf={network.vrf} />
              {index === 0 && <UndoButton change={change} />}
              <time className="quiet small" dateTime={change.time} title={exactTime(change.time)}>
                {formatRelativeTime(change.time)}
              </time>
              <Differences change={change} />
              {change.action.startsWith('ip_') && <HostDifferences change={change} />}
            </li>
          ))}
      </ol>
    </section>
  )
}

/** A MAC address is corrected in two steps, of which the second only clears the conflict that the first leaves. */
function endsMacCorrection(
  { action, revision, before, after }: Change,
  earlier: Change | undefined,
): boolean {
  const followsNewMac =
    earlier?.revision === revision && earlier.before?.mac_address !== earlier.after?.mac_address
  const hasFormerMacs = (image: FieldSnapshot | null): boolean =>
    formatValue(image?.former_macs) !== ''
  return action === 'ip_updated' && followsNewMac && hasFormerMacs(before) && !hasFormerMacs(after)
}

/** Where the host went or came from, if the change is half of a move. */
function otherEndOf({ action, after }: Change): string | undefined {
  const ip =
    action === 'ip_released' ? after?.moved_to : action === 'ip_allocated' && after?.moved_from
  return typeof ip === 'string' ? ip : undefined
}

/** Links to the other address of a move. */
function OtherEnd({ change, vrf }: { readonly change: Change; readonly vrf: string }): ReactNode {
  const ip = otherEndOf(change)
  const block = blockOfAddress(ip ?? '')
  const around = useNetworkAround(vrf, block)
  if (!block) return null
  const { action, after } = change
  const otherVrfId = action === 'ip_released' ? after?.moved_to_vrf_id : after?.moved_from_vrf_id
  // Only the id of another VRF is known here, so the table finds the address.
  const network = otherVrfId === after?.vrf_id && around
  return (
    <span className="relation">
      {' '}
      <Link to={network ? `networks/${network.id}?a=${ip}` : `addresses?q=${ip}`} className="mono">
        <Unbroken>{ip}</Unbroken>
      </Link>
    </span>
  )
}

function labelOf(change: Change): TextKey {
  const { action, before, after } = change
  if (otherEndOf(change) !== undefined)
    return action === 'ip_released' ? 'movedHostTo' : 'movedHostFrom'
  // A split or merge puts the address into another network, but the host stays where it is.
  if (action.endsWith('_moved') && before?.ip === after?.ip) return 'keptAddressInNewNetwork'
  if (action === 'reservation_created' && after?.discovered) return 'discoveredIt'
  if (action === 'ip_allocated' && after?.dhcp) return 'dhcpLeasedIt'
  if (action === 'ip_released' && isDeclined(after)) return 'dhcpDeclinedIt'
  if (before?.dhcp === true && after && !after.dhcp) return 'dhcpMadeItStatic'
  if (before && !before.missing_since && after?.missing_since) return 'markedItMissing'
  // The only actions without a label are changes of the gateway.
  return actionLabels[action] ?? 'madeItGateway'
}

/** The node undoes the whole action, so the button says if that has more changes than this one. */
function UndoButton({ change: { revision } }: { readonly change: Change }): ReactNode {
  const isAllowed = useHasPermission('allocate')
  const read = { path: '/api/v1/actions/{revision}', params: { revision } } as const
  const action = useData(['action', revision], read, isAllowed)
  if (!action?.can_undo) return null
  const count = `${action.change_count}${action.change_count_is_minimum ? '+' : ''}`
  return (
    <button type="button" className="undo" onClick={() => void undoAction(revision)}>
      {action.change_count > 1 ? t('undoWholeAction', { count }) : t('undo')}
    </button>
  )
}

/** The fields that a change added, modified or removed. */
function Differences({ change }: { readonly change: Change }): ReactNode {
  const [before, after] = [withCustomFields(change.before), withCustomFields(change.after)]
  const custom = Object.keys({ ...before, ...after }).filter(name => name.startsWith(PREFIX))
  return [...Object.keys(fields), ...custom].map(name => {
    const [oldValue, newValue] = [formatValue(before[name]), formatValue(after[name])]
    if (oldValue === newValue) return null
    const title = fields[name]
    return (
      <p key={name}>
        {title !== null && (
          <span className="quiet">{title ? t(title) : name.slice(PREFIX.length)} </span>
        )}
        {oldValue && (
          <del>
            <Unbroken>{oldValue}</Unbroken>
          </del>
        )}{' '}
        {newValue && (
          <ins>
            <Unbroken>{newValue}</Unbroken>
          </ins>
        )}
      </p>
    )
  })
}

function HostDifferences({ change }: { readonly change: Change }): ReactNode {
  return differencesOf({ old_values: change.before, new_values: change.after })
    .filter(({ field }) => isHostField(field))
    .map(difference => (
      <p key={difference.field}>
        <Line {...difference} />
      </p>
    ))
}

/** Flattens custom fields into the top level, with `PREFIX` (`custom_fields.`) before their names. */
function withCustomFields(snapshot: FieldSnapshot | null): FieldSnapshot {
  const custom = Object.entries((snapshot?.custom_fields as CustomValues | undefined) ?? {})
  return {
    ...snapshot,
    ...Object.fromEntries(custom.map(([name, value]) => [PREFIX + name, value])),
  }
}

function formatValue(value: unknown): string {
  if (value === null || value === undefined) return ''
  if (typeof value === 'string' && /^\d{4}-\d\d-\d\dT/.test(value)) return formatRelativeTime(value)
  return Array.isArray(value) ? value.join(', ') : String(value)
}
