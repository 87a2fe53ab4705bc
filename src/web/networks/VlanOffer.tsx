// Suggests VLANs, and offers to link a network to the only VLAN that has the number in its form.
import type { ReactNode } from 'react'
import { CheckboxField } from '../parts/Form'
import { useSearchText } from '../parts/search-text'
import { t } from '../ui/i18n'
import { useVlans } from './choices'
import { vlanSearchOf, vlanText } from './form-values'
import { CHOICES_MAX } from './network-choices'

const VLAN_ID_MAX = 4094

type Props = { readonly typed: string; readonly stored: string }

/** It is ticked for a number that was just typed, so that editing another field links nothing. */
export function VlanOffer({ typed, stored }: Props): ReactNode {
  const vlans = useVlans(
    { value: Number(typed), limit: 2 },
    /^[1-9]\d*$/.test(typed) && Number(typed) <= VLAN_ID_MAX,
  )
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

type SuggestionsProps = {
  readonly id: string
  readonly typed: string
  readonly site: string | undefined
}

/** The VLANs of the network's site come first. */
export function VlanSuggestions({ id, typed, site: typedSite = '' }: SuggestionsProps): ReactNode {
  const site = useSearchText(typedSite)
  const query = { q: useSearchText(vlanSearchOf(typed)), limit: CHOICES_MAX }
  const found = [...useVlans({ ...query, site }, site !== undefined), ...useVlans(query)]
  const vlans = [...new Map(found.map(vlan => [vlan.id, vlan])).values()]
  return (
    <datalist id={id}>
      {vlans.map(vlan => (
        <option key={vlan.id} value={vlanText(vlan)} />
      ))}
    </datalist>
  )
}
