import { TextInput } from '@mantine/core'
import { type ReactNode, useRef, useState } from 'react'
import { FormButtons, textOf, useSubmit } from '../look/Form'
import { t } from '../look/i18n'
import { useScreen } from '../look/screen'
import { CustomFields } from '../parts/CustomFields'
import { changedValues } from '../parts/customValues'
import { createNetwork, creationOf } from './actions'
import { Effects } from './Effects'
import { firstBlockCidr, type Gap, lengthChoices } from './gaps'
import { adoptsAddresses, useDryRun } from './useDryRun'

type Props = { readonly gap: Gap; readonly onClose: () => void }

/** An inline form that creates a network in a free range (`gap`), from a prefix length and a name. */
export function CreateInGapForm({ gap, onClose }: Props): ReactNode {
  const { parent } = gap
  const isPhone = useScreen('phone')
  const [prefixLength, setPrefixLength] = useState(gap.length)
  const form = useRef<HTMLFormElement>(null)
  const dryRun = useDryRun()
  const cidr = firstBlockCidr(gap, prefixLength)
  const {
    refusal: error,
    isBusy,
    submit,
  } = useSubmit(async data => {
    const custom_fields = form.current ? changedValues(form.current) : {}
    const body = { cidr, vrf: parent.vrf, description: textOf(data, 'name') || null, custom_fields }
    // Somebody may have taken an address of the block since it was shown.
    const effects = await dryRun.confirms(creationOf(body), adoptsAddresses)
    if (!effects) return
    await createNetwork(body, effects)
    onClose()
  })
  return (
    <form
      ref={form}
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
        {lengthChoices(gap).map(choice => (
          <option key={choice} value={choice}>
            /{choice}
          </option>
        ))}
      </select>
      <TextInput name="name" aria-label={t('name')} placeholder={t('name')} autoFocus />
      <CustomFields of="subnet" values={undefined} onlyRequired />
      {dryRun.effects && <Effects effects={dryRun.effects} />}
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
