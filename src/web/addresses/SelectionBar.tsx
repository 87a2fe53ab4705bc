// Bulk actions for the selected address range. Each button shows how many addresses it affects.
import { Button, TextInput } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { useHasPermission } from '../api/session'
import { FormButtons, useSubmit } from '../look/Form'
import { t } from '../look/i18n'
import { formatAddress } from '../networks/cidr'
import type { Network } from '../networks/tree'
import { allocateSeveral, type Lease, releaseSeveral, renewSeveral } from './actions'
import { timeIn } from './durations'
import type { Range } from './GridRow'
import { RenewMenu } from './RenewMenu'
import { extend, reserve, unreserve } from './reservations'
import type { Occupant, TakenIndex } from './taken'

/** The most steps (here, one per address) that the node accepts in one bulk request. */
const STEPS_MAX = 400n

type Props = {
  readonly network: Network
  readonly range: Range
  readonly taken: TakenIndex
  readonly onDone: () => void
}

export function SelectionBar({ network, range, taken, onDone }: Props): ReactNode {
  const { id, version } = network
  const [mayAllocate, mayRelease] = [useHasPermission('allocate'), useHasPermission('release')]
  const [hostnameTemplate, setHostnameTemplate] = useState('')
  const isTooMany = range.last - range.first >= STEPS_MAX
  const freeIps = isTooMany
    ? []
    : freeIn(taken, range).map(address => formatAddress(version, address))
  // The occupants of the range: allocations, reservations, the gateway and child networks.
  const holders = taken.between(range.first, range.last)
  const allocationIds = isTooMany ? [] : holders.flatMap(({ record }) => record?.allocation ?? [])
  const leases = isTooMany ? [] : holders.flatMap(leaseOf)
  const reservations = isTooMany ? [] : holders.flatMap(reservationOf)

  const {
    refusal: error,
    isBusy,
    submit,
    run,
  } = useSubmit(async () => {
    await allocateSeveral(id, freeIps, hostnameTemplate.trim())
    onDone()
  })
  const actionButton = (text: string, action: () => Promise<void>): ReactNode => (
    <Button
      variant="default"
      disabled={isBusy}
      onClick={() => void run(async () => action().then(onDone))}
    >
      {text}
    </Button>
  )
  const reserveFree = (): Promise<void> => {
    // The host name input doubles as the reason for a reservation.
    const reason = hostnameTemplate.trim() || null
    return reserve(
      id,
      freeIps.map(ip => ({ ip, reason, until: null })),
    )
  }
  return (
    <form className="hot several-bar" onSubmit={submit}>
      <b className="mono">
        {formatAddress(version, range.first)}–
        {formatAddress(version, range.last).split(/[.:]/).at(-1)}
      </b>
      {isTooMany && <span className="quiet">{t('selectAtMost', { n: STEPS_MAX })}</span>}
      {mayAllocate && freeIps.length > 0 && (
        <>
          <TextInput
            aria-label={t('hostName')}
            placeholder="batch-{n}"
            value={hostnameTemplate}
            onChange={event => setHostnameTemplate(event.currentTarget.value)}
            spellCheck={false}
          />
          <FormButtons action={t('allocateN', { n: freeIps.length })} isBusy={isBusy}>
            {actionButton(t('reserveN', { n: freeIps.length }), reserveFree)}
          </FormButtons>
        </>
      )}
      {mayRelease &&
        allocationIds.length > 0 &&
        actionButton(t('releaseN', { n: allocationIds.length }), () =>
          releaseSeveral(id, allocationIds),
        )}
      {mayAllocate && leases.length > 0 && (
        <RenewMenu
          label={t('renewN', { n: leases.length })}
          isPrimary={false}
          onChoose={hours => renewSeveral(id, leases, hours).then(onDone)}
        />
      )}
      {mayAllocate &&
        reservations.length > 0 &&
        actionButton(t('unreserveN', { n: reservations.length }), () =>
          unreserve(id, reservations),
        )}
      {mayAllocate && reservations.length > 0 && (
        <RenewMenu
          label={t('extendN', { n: reservations.length })}
          isPrimary={false}
          onChoose={hours => extend(id, reservations, timeIn(hours)).then(onDone)}
        />
      )}
      {error && (
        <span className="wrong-word" role="alert">
          {error.message}
        </span>
      )}
    </form>
  )
}

/** Only allocations that expire need renewing. */
function leaseOf({ record }: Occupant): Lease[] {
  const { allocation: id, ends_at: ends = null } = record ?? {}
  return id === undefined || ends === null ? [] : [{ id, ends }]
}

/** Only reservations of a single address; reserved ranges are skipped. */
function reservationOf({ state, record }: Occupant) {
  if (!record || state !== 'reserved' || record.end_ip !== null) return []
  return [{ ip: record.ip, reason: record.description, until: record.ends_at }]
}

function freeIn(taken: TakenIndex, { first, last }: Range): bigint[] {
  const free: bigint[] = []
  for (let address = first; address <= last; address++)
    if (taken.at(address) === undefined) free.push(address)
  return free
}
