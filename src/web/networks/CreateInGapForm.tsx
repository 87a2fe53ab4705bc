import { TextInput, type TextInputProps } from '@mantine/core'
import { type ReactNode, useId, useRef, useState } from 'react'
import { Refusal } from '../api/call'
import { CustomFields } from '../parts/CustomFields'
import { changedValues } from '../parts/customValues'
import { fieldErrorOf } from '../parts/field-error'
import { FormButtons, useSubmit } from '../ui/Form'
import { type TextKey, t } from '../ui/i18n'
import { createNetwork, creationOf } from './actions'
import { Effects } from './Effects'
import { changesBetween, readForm, textsOf } from './form-values'
import { LabelSuggestions } from './LabelSuggestions'
import { firstBlockAddress, type Gap, isBlockOf, lengthChoices } from './tree/gaps'
import { adoptsAddresses, useDryRun } from './useDryRun'
import { VlanOffer, VlanSuggestions } from './VlanOffer'

type Props = { readonly gap: Gap; readonly onClose: () => void }

/** An inline form that creates a network in a free range (`gap`). */
export function CreateInGapForm({ gap, onClose }: Props): ReactNode {
  const [prefixLength, setPrefixLength] = useState(gap.length)
  // Until one is typed, the address follows the size.
  const [typedAddress, setTypedAddress] = useState<string>()
  const [typedVlan, setTypedVlan] = useState('')
  const [typedSite, setTypedSite] = useState('')
  const form = useRef<HTMLFormElement>(null)
  const vlansId = useId()
  const sitesId = useId()
  const dryRun = useDryRun()
  const address = typedAddress ?? firstBlockAddress(gap, prefixLength)
  const {
    refusal: error,
    isBusy,
    submit,
  } = useSubmit(async data => {
    const cidr = `${address.trim()}/${prefixLength}`
    if (!isBlockOf(gap, cidr)) throw new Refusal(400, t('notInFreeBlock', { cidr }), 'cidr')
    const { texts, vlans } = await readForm(data, () => gap.parent.labels.site)
    const body = {
      cidr,
      vrf: gap.parent.vrf,
      ...changesBetween(textsOf(), texts, vlans),
      custom_fields: form.current ? changedValues(form.current) : {},
    }
    // Somebody may have taken an address of the block since it was shown.
    const effects = await dryRun.confirms(creationOf(body), adoptsAddresses)
    if (!effects) return
    await createNetwork(body)
    onClose()
  })
  const wrongField = fieldErrorOf(error, form.current)?.field
  // The row has no room for labels, nor for a sentence below each field.
  const input = (name: string, label: TextKey): TextInputProps & { 'data-shows-error': true } => ({
    name,
    'aria-label': t(label),
    placeholder: t(label),
    error: name === wrongField,
    'data-shows-error': true,
    autoComplete: 'off',
    spellCheck: false,
  })
  return (
    <form
      ref={form}
      className="take-form"
      onSubmit={submit}
      onChange={dryRun.forget}
      onKeyDown={event => {
        if (event.key !== 'Escape') return
        event.stopPropagation()
        onClose()
      }}
    >
      <span className="take-block">
        <TextInput
          {...input('cidr', 'address')}
          value={address}
          onChange={event => setTypedAddress(event.currentTarget.value)}
          classNames={{ input: 'mono' }}
          required
        />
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
      </span>
      <TextInput {...input('description', 'name')} autoFocus />
      <TextInput
        {...input('vlan_id', 'vlan')}
        list={vlansId}
        onChange={event => setTypedVlan(event.currentTarget.value.trim())}
      />
      <TextInput {...input('gateway', 'gateway')} />
      <TextInput
        {...input('site', 'site')}
        placeholder={[t('site'), gap.parent.labelNames.site].filter(Boolean).join(': ')}
        list={sitesId}
        onChange={event => setTypedSite(event.currentTarget.value.trim())}
      />
      <LabelSuggestions id={sitesId} label="site" />
      <VlanSuggestions id={vlansId} typed={typedVlan} site={typedSite || gap.parent.labels.site} />
      <CustomFields of="subnet" values={undefined} onlyRequired />
      <VlanOffer typed={typedVlan} stored="" />
      {dryRun.effects && <Effects effects={dryRun.effects} />}
      <FormButtons
        action={t('takeLength', { length: String(prefixLength) })}
        isBusy={isBusy}
        onCancel={onClose}
      />
      {error && (
        <p className="wrong-word" role="alert">
          {error.message}
        </p>
      )}
    </form>
  )
}
