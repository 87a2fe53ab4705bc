// The fields shared by the create and edit forms.

import { Fragment, type ReactNode, useId, useState } from 'react'
import { type TextKey, t } from '../look/i18n'
import { CheckboxField, Field, SelectField } from '../parts/Form'
import { useKnownLabels, useVlans } from './choices'
import { type Texts, vlanText } from './form-values'
import { statuses, statusText } from './labels'
import { VlanOffer } from './VlanOffer'

const fields = [
  { name: 'description', label: 'name' },
  { name: 'gateway', label: 'gateway' },
  { name: 'gateway_name', label: 'gatewayName' },
  { name: 'vlan_id', label: 'vlan' },
  { name: 'location', label: 'place' },
  { name: 'tenant', label: 'tenant' },
  { name: 'site', label: 'site' },
  { name: 'role', label: 'role' },
  { name: 'hold_hours', label: 'holdHours' },
  { name: 'tags', label: 'tags' },
] as const satisfies readonly { name: keyof Texts; label: TextKey }[]

type Props = {
  readonly texts: Texts
  readonly hasFocus?: boolean
}

export function NetworkFields({ texts, hasFocus = false }: Props): ReactNode {
  const id = useId()
  const { tenant = [], site = [], role = [] } = useKnownLabels() ?? {}
  const vlans = useVlans()
  const [typedVlan, setTypedVlan] = useState(texts.vlan_id)
  const vlanChoices = vlans.map(vlan => ({ slug: vlanText(vlan), name: undefined }))
  const suggestions = { tenant, site, role, vlan_id: vlanChoices }
  const statusChoices = [...new Set([...statuses, texts.status || 'active'])]
  return (
    <div className="pairs">
      {fields.map(({ name, label }) => (
        <Fragment key={name}>
          <Field
            name={name}
            label={t(label)}
            className={name === 'description' ? 'wide' : ''}
            defaultValue={texts[name]}
            placeholder={name === 'vlan_id' ? t('numberOrName') : undefined}
            list={name in suggestions ? `${id}${name}` : undefined}
            inputMode={name === 'hold_hours' ? 'numeric' : undefined}
            autoFocus={hasFocus && name === 'description'}
            onChange={event => name === 'vlan_id' && setTypedVlan(event.currentTarget.value.trim())}
          />
          {/* The place ends the VLAN's row. */}
          {name === 'location' && (
            <VlanOffer vlans={vlans} typed={typedVlan} stored={texts.vlan_id} />
          )}
        </Fragment>
      ))}
      <SelectField
        name="status"
        label={t('networkStatus')}
        defaultValue={texts.status}
        options={statusChoices.map(name => [name === 'active' ? '' : name, statusText(name)])}
      />
      <div className="wide">
        <CheckboxField name="all_usable" label={t('allUsable')} isOn={texts.all_usable !== ''} />
      </div>
      {Object.entries(suggestions).map(([field, options]) => (
        <datalist key={field} id={`${id}${field}`}>
          {options.map(({ slug, name }) => (
            <option key={`${slug} ${name}`} value={slug} label={name} />
          ))}
        </datalist>
      ))}
    </div>
  )
}
