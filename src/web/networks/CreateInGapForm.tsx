import { TextInput } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { FormButtons, textOf, useSubmit } from '../look/Form'
import { t } from '../look/i18n'
import { useScreen } from '../look/screen'
import { createNetwork } from './actions'
import { firstBlockCidr, fittingPrefixLengths } from './lengths'
import type { Gap } from './tree'

type Props = { readonly gap: Gap; readonly onClose: () => void }

/** An inline form that creates a network in a free range (`gap`), from a prefix length and a name. */
export function CreateInGapForm({ gap, onClose }: Props): ReactNode {
  const { parent, start, end } = gap
  const isPhone = useScreen('phone')
  const [prefixLength, setPrefixLength] = useState(gap.length)
  const cidr = firstBlockCidr(parent.version, start, end, prefixLength)
  const {
    refusal: error,
    isBusy,
    submit,
  } = useSubmit(async data => {
    await createNetwork({ cidr, vrf: parent.vrf, description: textOf(data, 'name') || null })
    onClose()
  })
  return (
    <form
      className="take-form"
      onSubmit={submit}
      onKeyDown={event => {
        if (event.key !== 'Escape') return
        event.stopPropagation()
        onClose()
      }}
    >
      <b className="mono">{cidr.split('/')[0]}</b>
      <select
        aria-label={t('size')}
        value={prefixLength}
        onChange={event => setPrefixLength(Number(event.currentTarget.value))}
      >
        {fittingPrefixLengths(parent.version, start, end).map(choice => (
          <option key={choice} value={choice}>
            /{choice}
          </option>
        ))}
      </select>
      <TextInput name="name" aria-label={t('name')} placeholder={t('name')} autoFocus />
      <FormButtons
        action={t('takeLength', { length: String(prefixLength) })}
        isBusy={isBusy}
        onCancel={onClose}
        isCompact={isPhone}
      />
      {error && (
        <span className="wrong-word" role="alert">
          {error.message}
        </span>
      )}
    </form>
  )
}
