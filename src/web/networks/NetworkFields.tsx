// The fields shared by the create and edit forms: the usual ones, and the rest under "More".

import { type ReactNode, useId, useState } from 'react'
import type { CustomValues } from '../api/types'
import { CustomFields } from '../parts/CustomFields'
import { CheckboxField, Field, openIfWrong, SelectField } from '../parts/Form'
import { type TextKey, t } from '../ui/i18n'
import type { Texts } from './form-values'
import { LabelSuggestions } from './LabelSuggestions'
import { namedLabelKeys, statuses, statusText } from './labels'
import { VlanOffer, VlanSuggestions } from './VlanOffer'

const rareFields = [
  { name: 'gateway_name', label: 'gatewayName' },
  { name: 'location', label: 'place' },
  { name: 'tenant', label: 'tenant' },
  { name: 'role', label: 'role' },
  { name: 'hold_hours', label: 'holdHours' },
  { name: 'tags', label: 'tags' },
] as const satisfies readonly { name: keyof Texts; label: TextKey }[]

type Props = {
  readonly texts: Texts
  readonly customValues?: CustomValues | undefined
  readonly inheritedSite: string | undefined
  readonly hasFocus?: boolean
}

export function NetworkFields({
  texts,
  inheritedSite,
  customValues,
  hasFocus = false,
}: Props): ReactNode {
  const id = useId()
  const [typedSite, setTypedSite] = useState(texts.site)
  const [typedVlan, setTypedVlan] = useState(texts.vlan_id)
  const statusChoices = [...new Set([...statuses, texts.status || 'active'])]
  const input = (name: keyof Texts) => ({
    name,
    defaultValue: texts[name],
    list: namedLabelKeys.some(key => key === name) ? `${id}${name}` : undefined,
  })
  return (
    <>
      <div className="pairs">
        <Field {...input('description')} label={t('name')} className="wide" autoFocus={hasFocus} />
        <Field
          {...input('vlan_id')}
          label={t('vlan')}
          placeholder={t('numberOrName')}
          list={`${id}vlans`}
          onChange={event => setTypedVlan(event.currentTarget.value.trim())}
        />
        <Field {...input('gateway')} label={t('gateway')} placeholder={t('gatewayEnds')} />
        <VlanOffer typed={typedVlan} stored={texts.vlan_id} />
        <Field
          {...input('site')}
          label={t('site')}
          onChange={event => setTypedSite(event.currentTarget.value)}
          className="wide"
        />
      </div>
      <CustomFields of="subnet" values={customValues} onlyRequired />
      <details ref={openIfWrong} className="rare-fields" open={hasRareValues(texts, customValues)}>
        <summary>{t('more')}</summary>
        <div className="pairs">
          {rareFields.map(({ name, label }) => (
            <Field
              key={name}
              {...input(name)}
              label={t(label)}
              inputMode={name === 'hold_hours' ? 'numeric' : undefined}
            />
          ))}
          <SelectField
            name="status"
            label={t('networkStatus')}
            defaultValue={texts.status}
            options={statusChoices.map(name => [name === 'active' ? '' : name, statusText(name)])}
          />
          <div className="wide">
            <CheckboxField
              name="all_usable"
              label={t('allUsable')}
              isOn={texts.all_usable !== ''}
            />
          </div>
          <CustomFields of="subnet" values={customValues} onlyOptional />
        </div>
      </details>
      <VlanSuggestions id={`${id}vlans`} typed={typedVlan} site={typedSite || inheritedSite} />
      {namedLabelKeys.map(key => (
        <LabelSuggestions key={key} id={`${id}${key}`} label={key} />
      ))}
    </>
  )
}

/** What a network has already is not folded away. */
function hasRareValues(texts: Texts, customValues: CustomValues = {}): boolean {
  const rare = [...rareFields.map(({ name }) => texts[name]), texts.status, texts.all_usable]
  return rare.some(Boolean) || Object.keys(customValues).length > 0
}
