// Bulk actions for the selected address range. Each button shows how many addresses it affects.

import { Button, TextInput } from '@mantine/core'
import { type ReactNode, useRef, useState } from 'react'
import { useChangeable, useMay } from '../api/rights'
import { releaseMany, releasesOf } from '../bulk/change'
import { OtherAddressesField, otherIdsOf } from '../bulk/OtherAddressesField'
import { formatAddress } from '../networks/cidr'
import type { Network } from '../networks/tree/tree'
import { CustomFields } from '../parts/CustomFields'
import { FormButtons, useSubmit } from '../ui/Form'
import { t } from '../ui/i18n'
import { customFieldsOf } from './AllocateForm'
import { AskFirst } from './AskFirst'
import {
  allocateSeveral,
  bulkOf,
  hostnameFor,
  releaseSeveral,
  releaseSteps,
  renewSeveral,
} from './actions'
import { timeIn } from './durations'
import type { Range } from './grid/GridRow'
import { MoveSeveralButton } from './MoveButton'
import { RenewMenu } from './RenewMenu'
import { NewRangeButton } from './ranges/RangeBar'
import { formatSpan } from './ranges/ranges'
import { renewReservations, reserve, unreserve, unreserveSteps } from './reservations'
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
  const [mayAllocate, mayEdit] = [useMay('allocate', network), useMay('manage', network)]
  const form = useRef<HTMLFormElement>(null)
  const [hostnameTemplate, setHostnameTemplate] = useState('')
  const isTooMany = range.last - range.first >= STEPS_MAX
  const freeIps = isTooMany
    ? []
    : freeIn(taken, range).map(address => formatAddress(version, address))
  // The occupants of the range: allocations, reservations, the gateway and child networks.
  const occupants = isTooMany ? [] : taken.between(range.first, range.last)
  const changeable = useChangeable(occupants.flatMap(idOf))
  const holders = occupants.filter(holder => idOf(holder).some(id => changeable.includes(id)))
  const allocationIds = holders.flatMap(({ record }) => record?.allocation ?? [])
  const leaseIds = holders.flatMap(leaseIdOf)
  const reservations = holders.flatMap(reservationOf)
  const reservedIps = reservations.map(({ ip }) => ip)

  const {
    refusal: error,
    isBusy,
    submit,
    run,
  } = useSubmit(async () => {
    await allocateSeveral(
      id,
      freeIps,
      hostnameTemplate.trim(),
      customFieldsOf(form.current as HTMLFormElement),
    )
    onDone()
  })
  const reserveFree = async (): Promise<void> => {
    if (!form.current?.reportValidity()) return
    const fields = customFieldsOf(form.current)
    const named = freeIps.map((ip, index) => {
      const hostname = hostnameFor(hostnameTemplate.trim(), index)
      return { ip, ...fields, ...(hostname && { hostname }) }
    })
    await reserve(id, named)
    onDone()
  }
  const addresses = formatSpan(network, range)
  return (
    <div className="hot several-bar">
      <b className="mono">{addresses}</b>
      {isTooMany && <span className="quiet">{t('selectAtMost', { n: STEPS_MAX })}</span>}
      {mayAllocate && freeIps.length > 0 && (
        <form ref={form} onSubmit={submit}>
          <TextInput
            aria-label={t('hostName')}
            placeholder="batch-{n}"
            value={hostnameTemplate}
            onChange={event => setHostnameTemplate(event.currentTarget.value)}
            spellCheck={false}
          />
          <CustomFields of="ip" values={undefined} onlyRequired />
          <FormButtons action={t('allocateN', { n: freeIps.length })} isBusy={isBusy}>
            <Button variant="default" disabled={isBusy} onClick={() => void run(reserveFree)}>
              {t('reserveN', { n: freeIps.length })}
            </Button>
          </FormButtons>
        </form>
      )}
      {mayEdit && <NewRangeButton network={network} span={range} onDone={onDone} />}
      <MoveSeveralButton ids={holders.flatMap(movableIdOf)} onDone={onDone} />
      {allocationIds.length > 0 && (
        <AskFirst
          label={t('releaseN', { n: allocationIds.length })}
          question={t('askReleaseAllocations', { n: allocationIds.length, addresses })}
          option={<OtherAddressesField ids={allocationIds} />}
          preview={readField => {
            const otherIds = otherIdsOf(readField)
            return otherIds.length === 0
              ? bulkOf(releaseSteps(allocationIds))
              : releasesOf([...allocationIds, ...otherIds])
          }}
          work={async readField => {
            const otherIds = otherIdsOf(readField)
            if (otherIds.length === 0) await releaseSeveral(id, allocationIds)
            else await releaseMany([...allocationIds, ...otherIds])
            onDone()
          }}
        />
      )}
      {leaseIds.length > 0 && (
        <RenewMenu
          label={t('renewN', { n: leaseIds.length })}
          isPrimary={false}
          onChoose={hours => renewSeveral(id, leaseIds, hours).then(onDone)}
        />
      )}
      {reservations.length > 0 && (
        <AskFirst
          label={t('unreserveN', { n: reservations.length })}
          question={t('askUnreserve', { n: reservations.length, addresses })}
          preview={() => bulkOf(unreserveSteps(id, reservedIps))}
          work={() => unreserve(id, reservedIps).then(onDone)}
        />
      )}
      {reservations.length > 0 && (
        <RenewMenu
          label={t('extendN', { n: reservations.length })}
          isPrimary={false}
          onChoose={hours => renewReservations(id, reservations, timeIn(hours)).then(onDone)}
        />
      )}
      {error && (
        <span className="wrong-word" role="alert">
          {error.message}
        </span>
      )}
    </div>
  )
}

function idOf({ record }: Occupant): string[] {
  const id = record?.allocation ?? record?.reservation
  return id ? [id] : []
}

/** Only single addresses move, and no DHCP lease. */
function movableIdOf({ record }: Occupant): string[] {
  return record?.allocation && record.end_ip === null && !record.dhcp ? [record.allocation] : []
}

/** Only allocations that expire need renewing, and a DHCP client renews its own. */
function leaseIdOf({ record }: Occupant): string[] {
  const { allocation: id, ends_at: ends = null } = record ?? {}
  return id === undefined || ends === null || record?.dhcp ? [] : [id]
}

/** Only reservations of a single address; reserved ranges are skipped. */
function reservationOf({ record }: Occupant) {
  if (!record?.reservation || record.end_ip !== null) return []
  return [{ id: record.reservation, ip: record.ip }]
}

function freeIn(taken: TakenIndex, { first, last }: Range): bigint[] {
  const free: bigint[] = []
  for (let address = first; address <= last; address++)
    if (taken.at(address) === undefined) free.push(address)
  return free
}
