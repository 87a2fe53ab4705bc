// Allocates a free address: type a name and press Enter. Other fields and actions are under "More".
import { ActionIcon, Button, TextInput } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { FormButtons, textOf, useSubmit } from '../look/Form'
import { Icon } from '../look/Icon'
import { type TextKey, t } from '../look/i18n'
import { formatAddress } from '../networks/cidr'
import type { Network } from '../networks/tree'
import { AddressHistory } from './AddressHistory'
import { allocate } from './actions'
import { durations, timeIn } from './durations'
import { reserve } from './reservations'
import type { TakenIndex } from './taken'

const extraFields = [
  { name: 'mac_address', label: 'mac' },
  { name: 'assigned_to', label: 'owner' },
  { name: 'description', label: 'description' },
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
  const [name, setName] = useState('')
  // How long the allocation or reservation lasts; null means forever.
  const [hours, setHours] = useState<number | null>(null)
  const [isExpanded, setExpanded] = useState(false)
  const {
    refusal: error,
    isBusy,
    submit,
    run,
  } = useSubmit(async data => {
    const entries = extraFields.map(({ name: field }) => [field, textOf(data, field)] as const)
    await allocate(target, {
      ...(name.trim() && { hostname: name.trim() }),
      ...Object.fromEntries(entries.filter(([, text]) => text !== '')),
      ...(hours !== null && { ttl_hours: hours }),
    })
    onClose()
  })
  // 409 means that the address was taken in the meantime.
  const fallbackAddress = error?.status === 409 ? taken.nextFree(address + 1n, end) : undefined
  const target = { network_id: id, ip: formatAddress(version, fallbackAddress ?? address) }
  const reserveAddress = async (): Promise<void> => {
    await reserve(id, [{ ip: target.ip, reason: name.trim() || null, until: timeIn(hours) }])
    onClose()
  }
  const isExtraFieldError = extraFields.some(({ name: field }) => field === error?.field)
  return (
    <form className="give-out" onSubmit={submit}>
      <header>
        <b className="mono">{formatAddress(version, address)}</b>
        <ActionIcon size="sm" aria-label={t('close')} onClick={onClose}>
          <Icon name="cross" size={14} />
        </ActionIcon>
      </header>
      <TextInput
        label={t('hostName')}
        name="hostname"
        value={name}
        onChange={event => setName(event.currentTarget.value)}
        error={!isExtraFieldError && error?.message}
        autoFocus
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
      />
      {isExpanded && (
        <>
          {extraFields.map(({ name: field, label }) => (
            <TextInput
              key={field}
              name={field}
              label={t(label)}
              error={error?.field === field && error.message}
              autoComplete="off"
              spellCheck={false}
            />
          ))}
          <label>
            {t('until')}
            <select
              value={String(hours)}
              onChange={({ currentTarget: { value } }) =>
                setHours(value === 'null' ? null : Number(value))
              }
            >
              {durations.toReversed().map(({ hours: choice, name: label }) => (
                <option key={label} value={String(choice)}>
                  {t(label)}
                </option>
              ))}
            </select>
          </label>
        </>
      )}
      <FormButtons
        action={
          fallbackAddress === undefined ? t('allocate') : t('allocateInstead', { ip: target.ip })
        }
        icon={<Icon name="enter" size={13} />}
        isBusy={isBusy}
      >
        {isExpanded ? (
          <Button variant="default" disabled={isBusy} onClick={() => void run(reserveAddress)}>
            {t('reserve')}
          </Button>
        ) : (
          <Button variant="subtle" onClick={() => setExpanded(true)}>
            {t('more')}
          </Button>
        )}
      </FormButtons>
      {isExpanded && <AddressHistory network={network} ip={formatAddress(version, address)} />}
    </form>
  )
}
