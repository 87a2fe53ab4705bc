import { TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { call } from '../api/call'
import type { Api } from '../api/types'
import { FormButtons, textOf, useSubmit } from '../look/Form'
import { t } from '../look/i18n'
import { createNetwork } from './actions'
import { changedAttributes, isShownAtField, NetworkFields } from './NetworkFields'

type Props = { readonly onDone: () => void; readonly onCancel?: () => void }

/** An error is shown at the CIDR input, unless it concerns one of the `NetworkFields` (`isShownAtField`). */
export function NewNetworkForm({ onDone, onCancel }: Props): ReactNode {
  const { data: vrfs = [] } = useQuery({
    queryKey: ['networks', 'vrfs'],
    queryFn: ({ signal }) => call<Api.Vrf[]>('GET', 'api/v1/vrfs', undefined, { signal }),
  })
  const { refusal, isBusy, submit } = useSubmit(async data => {
    const vrf = textOf(data, 'vrf') || 'default'
    await createNetwork({ cidr: textOf(data, 'cidr'), vrf, ...changedAttributes(data) })
    onDone()
  })
  return (
    <form className="new-network" onSubmit={submit}>
      <TextInput
        label={t('network')}
        name="cidr"
        placeholder="10.0.0.0/8"
        error={!isShownAtField(refusal) && refusal?.message}
        required
        withAsterisk={false}
        autoFocus
        autoComplete="off"
        spellCheck={false}
        classNames={{ input: 'mono' }}
      />
      <NetworkFields refusal={refusal} />
      {vrfs.length > 1 && (
        <label>
          {t('vrf')}
          <select name="vrf">
            {vrfs.map(({ name }) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        </label>
      )}
      <FormButtons action={t('create')} isBusy={isBusy} onCancel={onCancel} />
    </form>
  )
}
