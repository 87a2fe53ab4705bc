// The side panel for one address: who has it, its allocation and expiry times, and the available actions.
import { ActionIcon, Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useState } from 'react'
import { call } from '../api/call'
import { useHasPermission } from '../api/session'
import type { Allocation, TakenAddress } from '../api/types'
import { copy } from '../look/copy'
import { Icon } from '../look/Icon'
import { t } from '../look/i18n'
import { showError, showNotice } from '../look/Notice'
import { formatAddress } from '../networks/cidr'
import type { Network } from '../networks/tree'
import { AddressFacts } from './AddressFacts'
import { AddressHistory } from './AddressHistory'
import { release, renew } from './actions'
import { timeIn } from './durations'
import { EditForm } from './EditForm'
import { RenewMenu } from './RenewMenu'
import { extend, unreserve } from './reservations'
import { Swatch, stateNames } from './States'
import { endsSoon, type Occupant } from './taken'
import { usePanelFocus } from './usePanelFocus'

type Props = {
  readonly network: Network
  readonly address: bigint
  /** What occupies the address; undefined if it is free. */
  readonly holder: Occupant | undefined
  /** undefined if the address cannot be allocated. */
  readonly onAllocate: (() => void) | undefined
  readonly onClose: () => void
}

export function AddressPanel(props: Props): ReactNode {
  const { network, address, holder, onAllocate, onClose } = props
  const ip = formatAddress(network.version, address)
  const allocationId = holder?.record?.allocation
  const { data: allocation } = useQuery({
    queryKey: ['allocation', allocationId],
    queryFn: ({ signal }) =>
      call<Allocation>('GET', `api/v1/allocations/${allocationId}`, undefined, { signal }),
    enabled: allocationId !== undefined,
  })
  const [isEditing, setEditing] = useState(false)
  const panelRef = usePanelFocus(allocationId, isEditing)
  const state = holder?.state ?? 'free'
  const name = holder?.record?.hostname ?? holder?.record?.description
  const copyAddress = async (): Promise<void> => {
    if (await copy(ip)) showNotice(t('addressCopied', { ip }))
  }
  return (
    <aside ref={panelRef} className="panel" aria-label={ip} tabIndex={-1}>
      <header>
        <h2 className="mono">{ip}</h2>
        <ActionIcon aria-label={t('copy')} title={t('copy')} onClick={() => void copyAddress()}>
          <Icon name="copy" />
        </ActionIcon>
        <ActionIcon aria-label={t('close')} onClick={onClose}>
          <Icon name="cross" />
        </ActionIcon>
      </header>
      {name && <p className="panel-name">{name}</p>}
      {isEditing && allocation ? (
        <EditForm allocation={allocation} onClose={() => setEditing(false)} />
      ) : (
        <>
          <dl>
            <dt>{t('state')}</dt>
            <dd>
              <Swatch state={state} /> {t(stateNames[state])}
              {state === 'conflict' && endsSoon(holder?.record?.ends_at ?? null) && (
                <span className="soon-word"> · {t('endsSoon')}</span>
              )}
            </dd>
            <AddressFacts record={holder?.record} allocation={allocation} />
          </dl>
          {onAllocate && (
            <div className="buttons">
              <Button onClick={onAllocate}>{t('allocate')}</Button>
            </div>
          )}
          {allocation && <Actions allocation={allocation} onEdit={() => setEditing(true)} />}
          {holder?.record && state === 'reserved' && (
            <ReservationActions network={network} record={holder.record} />
          )}
          <AddressHistory network={network} ip={ip} />
        </>
      )}
    </aside>
  )
}

type ActionsProps = { readonly allocation: Allocation; readonly onEdit: () => void }

/** Shows only the actions that the user has permission for. */
function Actions({ allocation, onEdit }: ActionsProps): ReactNode {
  const [mayRenew, mayEdit] = [useHasPermission('allocate'), useHasPermission('update')]
  return (
    <div className="buttons">
      {mayRenew && (
        <RenewMenu
          label={t('renew')}
          isPrimary={allocation.expires_at !== null}
          onChoose={hours => renew(allocation, hours)}
        />
      )}
      {mayEdit && (
        <Button variant="default" onClick={onEdit}>
          {t('edit')}
        </Button>
      )}
      <ReleaseButton onRelease={() => release(allocation)} />
    </div>
  )
}

type ReservationProps = { readonly network: Network; readonly record: TakenAddress }

function ReservationActions({ network, record }: ReservationProps): ReactNode {
  const mayReserve = useHasPermission('allocate')
  // A reserved range cannot be extended or cancelled from the panel of one of its addresses.
  if (!mayReserve || record.end_ip !== null) return null
  const { ip, description: reason, ends_at: expiresAt } = record
  const reservation = { ip, reason, until: expiresAt }
  return (
    <div className="buttons">
      <RenewMenu
        label={t('extend')}
        isPrimary={expiresAt !== null}
        onChoose={hours => extend(network.id, [reservation], timeIn(hours))}
      />
      <ReleaseButton onRelease={() => unreserve(network.id, [reservation])} />
    </div>
  )
}

function ReleaseButton({ onRelease }: { readonly onRelease: () => Promise<void> }): ReactNode {
  const mayRelease = useHasPermission('release')
  const [isBusy, setBusy] = useState(false)
  if (!mayRelease) return null
  const runRelease = async (): Promise<void> => {
    setBusy(true)
    await onRelease()
      .catch(error => showError((error as Error).message))
      .finally(() => setBusy(false))
  }
  return (
    <Button variant="default" disabled={isBusy} onClick={() => void runRelease()}>
      {t('release')}
    </Button>
  )
}
