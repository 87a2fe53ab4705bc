// The side panel for one address: who has it, its allocation and expiry times, and the available actions.

import { ActionIcon, Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { useMay, useMayChange } from '../api/rights'
import type { Allocation } from '../api/types'
import { HostSection } from '../dhcp/HostSection'
import { makeStatic } from '../dhcp/scope'
import { useIsUnderScope, useScopes } from '../dhcp/scopes'
import { formatAddress } from '../networks/cidr'
import type { Network } from '../networks/tree/tree'
import { ActionButton } from '../parts/ActionButton'
import { Field, type FieldReader } from '../parts/Form'
import { HolderSection } from '../parts/Holders'
import { useData } from '../parts/useData'
import { SightingSection } from '../sightings/SightingActions'
import { copy } from '../ui/copy'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { showNotice } from '../ui/Notice'
import { Unbroken } from '../ui/Unbroken'
import { AddressFacts, Fact } from './AddressFacts'
import { AddressHistory } from './AddressHistory'
import { AskFirst } from './AskFirst'
import { allocate, allocationOf, rangeOf, release, releaseOf, renew } from './actions'
import { EditForm } from './EditForm'
import { MoveButton } from './MoveButton'
import { RelationFacts } from './Relations'
import { ReleaseButton } from './ReleaseButton'
import { RenewMenu } from './RenewMenu'
import { ReservationActions } from './ReservationActions'
import { linkToRange } from './ranges/RangeBar'
import { type NamedRange, nameOfRange, openingOf, openRun } from './ranges/ranges'
import { Swatch, stateNameOf } from './States'
import { endsSoon, type Occupant } from './taken'
import { usePanelFocus } from './usePanelFocus'

type Props = {
  readonly network: Network
  readonly address: bigint
  readonly isScanned: boolean
  /** What occupies the address; undefined if it is free. */
  readonly holder: Occupant | undefined
  readonly range: NamedRange | undefined
  /** undefined if the address cannot be allocated. */
  readonly onAllocate: (() => void) | undefined
  readonly onClose: () => void
}

export function AddressPanel(props: Props): ReactNode {
  const { network, address, isScanned, holder, range, onAllocate, onClose } = props
  const ip = formatAddress(network.version, address)
  const { allocation: allocationId, reservation: reservationId } = holder?.record ?? {}
  const id = allocationId ?? reservationId
  // Under the network's key, so that they are read again when somebody else changes it.
  const key = ['addresses', network.id, 'details', id]
  const path = allocationId ? '/api/v1/allocations/{id}' : '/api/v1/reservations/{id}'
  const row = useData(key, { path, params: { id: id ?? '' } }, id !== undefined)
  const allocation = row && 'allocated_at' in row ? row : undefined
  const reservation = row && 'reserved_by' in row ? row : undefined
  // The form stays open if its host is released meanwhile, so that it can say so.
  const [editedId, setEditedId] = useState<string>()
  const isEditing = editedId !== undefined
  const mayManage = useMay('manage', network)
  const isUnderScope = useIsUnderScope(network)
  const hasScopes = Boolean(useScopes({ any: true })?.length)
  const mac = holder?.record?.mac_address
  const panelRef = usePanelFocus(allocationId, isEditing)
  const state = holder?.state ?? 'free'
  const name = holder?.record?.hostname ?? holder?.record?.description
  const copyAddress = async (): Promise<void> => {
    if (await copy(ip)) showNotice(t('addressCopied', { ip }))
  }
  return (
    <aside ref={panelRef} className="panel" aria-label={ip} tabIndex={-1}>
      <header>
        <h2 className="mono">
          <Unbroken>{ip}</Unbroken>
        </h2>
        <ActionIcon aria-label={t('copy')} title={t('copy')} onClick={() => void copyAddress()}>
          <Icon name="copy" />
        </ActionIcon>
        <ActionIcon aria-label={t('close')} onClick={onClose}>
          <Icon name="cross" />
        </ActionIcon>
      </header>
      {name && (editedId ?? id) === id && <p className="panel-name">{name}</p>}
      {isEditing ? (
        <EditForm networkId={network.id} live={row} onClose={() => setEditedId(undefined)} />
      ) : (
        <>
          <dl>
            <dt>{t('state')}</dt>
            <dd>
              <Swatch state={state} /> {t(stateNameOf(holder))}
              {state !== 'gateway' && ip === network.gateway && ` · ${t('gateway')}`}
              {allocation?.shared && ` · ${t('sharedAddress')}`}
              {state === 'conflict' && endsSoon(holder?.record?.ends_at ?? null) && (
                <span className="soon-word"> · {t('endsSoon')}</span>
              )}
            </dd>
            <AddressFacts
              record={holder?.record}
              allocation={allocation}
              reservation={reservation}
            />
            <RelationFacts vrf={network.vrf} ip={ip} duplicates={allocation?.duplicate_mac} />
            <Fact name={t('dhcp')}>
              {mac && network.version === 4 && hasScopes && (
                <Link to={`dhcp/why?mac=${mac}`} className="other-view">
                  {t('dhcpWhyOfClient')}
                </Link>
              )}
            </Fact>
            <Fact name={t('range')}>
              {range && (
                <Link to={linkToRange(range)} className="other-view">
                  {nameOfRange(range.record)}
                </Link>
              )}
            </Fact>
          </dl>
          {state === 'held' && mac && <p className="quiet dhcp-note">{t('dhcpHeldForClient')}</p>}
          {holder?.record?.kept && (
            <p className="quiet dhcp-note">
              {t(holder.record.former_gateway ? 'formerGatewayWhy' : 'keptWhy')}
            </p>
          )}
          {isScanned && <SightingSection network={network} address={address} />}
          {allocation && !allocation.dhcp && (
            <HolderSection
              names={allocation.holders}
              id={allocation.id}
              value={rangeOf(allocation)}
              place={{ network_id: allocation.network_id, ip: allocation.ip }}
            />
          )}
          {onAllocate && (
            <div className="buttons">
              <Button onClick={onAllocate}>
                {t(state === 'gateway' ? 'nameGateway' : 'allocate')}
              </Button>
            </div>
          )}
          {allocation && (
            <Actions
              allocation={allocation}
              mayMakeRange={mayManage}
              mayForce={mayManage && (isUnderScope || allocation.dhcp)}
              onEdit={() => setEditedId(id)}
            />
          )}
          {reservation && (
            <ReservationActions
              networkId={network.id}
              reservation={reservation}
              onEdit={() => setEditedId(id)}
            />
          )}
          {allocation && (
            <HostSection key={allocation.id} network={network} allocation={allocation} />
          )}
          <AddressHistory network={network} ip={ip} />
        </>
      )}
    </aside>
  )
}

type ActionsProps = {
  readonly allocation: Allocation
  readonly mayMakeRange: boolean
  /** Whether a DHCP client may have the address, and the user may say that it is gone. */
  readonly mayForce: boolean
  readonly onEdit: () => void
}

function Actions({ allocation, mayMakeRange, mayForce, onEdit }: ActionsProps): ReactNode {
  if (!useMayChange(allocation.id)) return null
  const { network_id, ip, mac_address: mac } = allocation
  // The later of two expiries counts, and a holder without one would keep the address for ever.
  const lease = allocation.expires_at === null ? {} : { ttl_hours: 1 }
  const shareOf = (readField: FieldReader) => ({ holder: readField('holder'), ...lease })
  const isMany = allocation.end_ip !== null
  const addresses = rangeOf(allocation)
  const isPermanent = allocation.expires_at === null
  // The key keeps the focus on the button when a new expiry changes its place.
  const expiryMenu = !allocation.dhcp && (
    <RenewMenu
      key="expiry"
      label={t(isPermanent ? 'setExpiry' : 'renew')}
      isPrimary={!isPermanent}
      onChoose={hours => renew(allocation, hours)}
    />
  )
  return (
    <div className="buttons">
      {allocation.dhcp && (
        <ActionButton variant="filled" work={() => makeStatic(allocation)}>
          {t('dhcpMakeStatic')}
        </ActionButton>
      )}
      {!isPermanent && expiryMenu}
      <Button variant="default" onClick={onEdit}>
        {t('edit')}
      </Button>
      {!isMany && allocation.allocated_cidr === null && !allocation.dhcp && (
        <MoveButton allocation={allocation} />
      )}
      {isPermanent && expiryMenu}
      {allocation.shared && (
        <AskFirst
          label={t('addHolder')}
          question={t('askAddHolder', { ip })}
          preview={readField => allocationOf({ network_id, ip }, shareOf(readField))}
          work={readField => allocate({ network_id, ip }, shareOf(readField))}
        >
          <Field name="holder" label={t('holder')} required autoFocus />
        </AskFirst>
      )}
      {mayMakeRange && isMany && allocation.allocated_cidr === null && (
        <AskFirst
          label={t('openThisRange')}
          question={t('askOpenRange', { addresses })}
          preview={() => openingOf(allocation)}
          work={() => openRun(allocation)}
        />
      )}
      {isMany && (
        <AskFirst
          label={t('release')}
          question={t('askReleaseAll', { addresses })}
          preview={() => releaseOf(allocation)}
          work={() => release(allocation)}
        />
      )}
      {!isMany && <ReleaseButton allocation={allocation} />}
      {/* Force would also end the shares of several holders, which the question does not name. */}
      {!isMany && mayForce && mac && (allocation.holders?.length ?? 0) < 2 && (
        <AskFirst
          label={t('dhcpGone')}
          question={t('dhcpAskGone', { ip, mac })}
          preview={() => releaseOf(allocation, true)}
          work={() => release(allocation, true)}
        />
      )}
    </div>
  )
}
