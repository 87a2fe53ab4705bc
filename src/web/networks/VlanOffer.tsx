// Suggests VLANs, and offers to link a network to the only VLAN that has the number in its form.
import type { ReactNode } from 'react'
import { t } from '../look/i18n'
import { CheckboxField } from '../parts/Form'
import type { Vlan } from './choices'
import { vlanText } from './form-values'

type Props = { readonly vlans: readonly Vlan[]; readonly typed: string; readonly stored: string }

/** It is ticked for a number that was just typed, so that editing another field links nothing. */
export function VlanOffer({ vlans, typed, stored }: Props): ReactNode {
  const [name, another] = vlans.filter(({ value }) => value === typed).map(vlanText)
  if (name === undefined || another !== undefined) return null
  return (
    <div className="wide">
      <CheckboxField
        key={name}
        name="offered_vlan"
        value={name}
        label={t('vlanLink', { name })}
        isOn={typed !== stored}
      />
    </div>
  )
}

type SuggestionsProps = { readonly id: string; readonly vlans: readonly Vlan[] }

export function VlanSuggestions({ id, vlans }: SuggestionsProps): ReactNode {
  return (
    <datalist id={id}>
      {vlans.map(vlan => (
        <option key={vlan.id} value={vlanText(vlan)} />
      ))}
    </datalist>
  )
}
