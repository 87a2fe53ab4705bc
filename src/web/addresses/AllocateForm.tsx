// Allocates a free address: type a name and press Enter. Other fields and actions are under "More".

import { ActionIcon, Button, Checkbox, TextInput } from '@mantine/core'
import { type ReactNode, useRef, useState } from 'react'
import { useMay } from '../api/rights'
import { formatAddress } from '../networks/cidr'
import type { Network } from '../networks/tree/tree'
import { CustomFields } from '../parts/CustomFields'
import { changedValues } from '../parts/customValues'
import { FormButtons, splitList, textOf, useSubmit } from '../ui/Form'
import { Icon } from '../ui/Icon'
import { type TextKey, t } from '../ui/i18n'
import { Unbroken } from '../ui/Unbroken'
import { AddressHistory } from './AddressHistory'
import { type AllocationFields, allocate, allocateBoth } from './actions'
import { timeIn } from './durations'
import { chosenHours, ExpiryField } from './ExpiryField'
import { OtherFamilyField } from './OtherFamilyField'
import { ReferencesNote } from './Relations'
import { reserve } from './reservations'
import type { TakenIndex } from './taken'

const extraFields = [
  { name: 'mac_address', label: 'mac' },
  { name: 'assigned_to', label: 'owner' },
  { name: 'description', label: 'description' },
  { name: 'tags', label: 'tags' },
] as const satisfies readonly { name: string; label: TextKey }[]

type Props = {
  readonly network: Network
  readonly address: bigint
  /** The network's addresses that are not free. */
  readonly taken: TakenIndex
  readonly onClose: () => void
}

/** If someone else takes the address first, pressing Enter again allocates the next free one. */
export function AllocateForm({ network, address, taken, onClose }: Props): ReactNode {
  const { id, version, end } = network
  const form = useRef<HTMLFormElement>(null)
  const [isExpanded, setExpanded] = useState(false)
  const [holder, setHolder] = useState('')
  const [shared, setShared] = useState(false)
  const [otherNetworkId, setOtherNetworkId] = useState('')
  const mayForce = useMay('manage', network)
  const send = async (force?: true): Promise<void> => {
    const element = form.current as HTMLFormElement
    const holding = { ...(holder.trim() && { holder: holder.trim() }), ...(shared && { shared }) }
    const fields = { ...detailsOf(element), ...holding, ttl_hours: chosenHours(element), force }
    await (otherNetworkId ? allocateBoth(target, otherNetworkId, fields) : allocate(target, fields))
    onClose()
  }
  const { refusal, isBusy, submit, run } = useSubmit(() => send())
  const [error, otherError] = refusal?.step === 1 ? [undefined, refusal] : [refusal, undefined]
  const isGateway = taken.at(address)?.state === 'gateway'
  // In a request with steps, fields are named like "steps[0].reserve.tags".
  const errorField = error?.field?.replace(/^steps\[0\]\.\w+\./, '')
  const isHolderError = errorField === 'holder'
  const fallbackAddress =
    error?.code === 'address-taken' && !isGateway && !error.isHeldForClient
      ? taken.nextFree(address + 1n, end, taken.rangeAt(address))
      : undefined
  const target = { network_id: id, ip: formatAddress(version, fallbackAddress ?? address) }
  const reserveAddress = async (): Promise<void> => {
    const element = form.current
    if (!element?.reportValidity()) return
    await reserve(id, [
      { ip: target.ip, until: timeIn(chosenHours(element)), ...detailsOf(element) },
    ])
    onClose()
  }
  const isExtraFieldError = extraFields.some(({ name: field }) => field === errorField)
  return (
    <form ref={form} className="give-out" onSubmit={submit}>
      <header>
        <b className="mono">
          <Unbroken>{formatAddress(version, address)}</Unbroken>
        </b>
        <ActionIcon size="sm" aria-label={t('close')} onClick={onClose}>
          <Icon name="cross" size={14} />
        </ActionIcon>
      </header>
      <TextInput
        label={t('hostName')}
        name="hostname"
        error={!isExtraFieldError && !isHolderError && error?.message}
        autoFocus
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
      />
      <ReferencesNote vrf={network.vrf} ip={target.ip} />
      {isExpanded && (
        <>
          <OtherFamilyField
            network={network}
            value={otherNetworkId}
            onChange={setOtherNetworkId}
            error={otherError?.message}
          />
          {extraFields.map(({ name: field, label }) => (
            <TextInput
              key={field}
              name={field}
              label={t(label)}
              error={errorField === field && error?.message}
              autoComplete="off"
              spellCheck={false}
            />
          ))}
          <ExpiryField />
          <TextInput
            label={t('holder')}
            value={holder}
            onChange={event => setHolder(event.currentTarget.value)}
            error={isHolderError && error?.message}
            autoComplete="off"
            autoCapitalize="none"
            spellCheck={false}
          />
          <Checkbox
            label={t('sharedByHolders')}
            checked={shared}
            onChange={event => setShared(event.currentTarget.checked)}
          />
        </>
      )}
      <CustomFields of="ip" values={undefined} onlyRequired={!isExpanded} />
      <FormButtons
        action={
          fallbackAddress === undefined ? t('allocate') : t('allocateInstead', { ip: target.ip })
        }
        icon={<Icon name="enter" size={13} />}
        isBusy={isBusy}
      >
        {isExpanded ? (
          <Button
            variant="default"
            disabled={isBusy || isGateway || holder !== '' || shared || otherNetworkId !== ''}
            onClick={() => void run(reserveAddress)}
          >
            {t('reserve')}
          </Button>
        ) : (
          <Button variant="subtle" onClick={() => setExpanded(true)}>
            {t('more')}
          </Button>
        )}
      </FormButtons>
      {error?.isHeldForClient && mayForce && (
        <Button variant="default" disabled={isBusy} onClick={() => void run(() => send(true))}>
          {t('dhcpGoneAllocate')}
        </Button>
      )}
      {isExpanded && <AddressHistory network={network} ip={formatAddress(version, address)} />}
    </form>
  )
}

/** What was filled in. An allocation and a reservation keep the same details. */
function detailsOf(form: HTMLFormElement): Omit<AllocationFields, 'ttl_hours'> {
  const data = new FormData(form)
  const entries = ['hostname', ...extraFields.map(({ name }) => name)]
    .filter(name => textOf(data, name) !== '')
    .map(name => [name, name === 'tags' ? splitList(textOf(data, name)) : textOf(data, name)])
  return { ...Object.fromEntries(entries), ...customFieldsOf(form) }
}

/** Left out if none is filled in. */
export function customFieldsOf(form: HTMLFormElement): Pick<AllocationFields, 'custom_fields'> {
  const values = changedValues(form)
  return Object.keys(values).length > 0 ? { custom_fields: values } : {}
}
