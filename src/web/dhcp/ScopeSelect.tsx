// Chooses a network that has a DHCP scope.
import { type ReactNode, useState } from 'react'
import { CHOICES_MAX, choiceText } from '../networks/network-choices'
import { matcherOf, networksIn } from '../networks/tree/tree'
import { useNetworks, useTreeSearch } from '../networks/tree/tree-query'
import { ChoiceSearch } from '../parts/ChoiceSearch'
import { SelectField } from '../parts/Form'
import { t } from '../ui/i18n'

type Props = {
  /** The text for choosing no network. */
  readonly none: string
  readonly value: string
  readonly onChange: (id: string) => void
  /** The ids of further networks to offer. */
  readonly others?: readonly string[]
}

export function ScopeSelect({ none, value, onChange, others = [] }: Props): ReactNode {
  const [text, setText] = useState('')
  const part = useTreeSearch(text, { has_dhcp: true, limit: CHOICES_MAX })
  const named = useNetworks([value, ...others])
  const matches = networksIn(part)
    .filter(({ id, hasDhcp }) => hasDhcp && !others.includes(id))
    .concat(others.flatMap(id => named.get(id) ?? []))
    .filter(matcherOf(part?.query.q ?? ''))
    .sort((a, b) => Number(a.start - b.start))
  const shown = matches.slice(0, CHOICES_MAX)
  const options = new Map(shown.map(network => [network.id, choiceText(network.cidr, network)]))
  // A link may name a network whose scope is gone, and the field must not then say that none is chosen.
  const current = named.get(value)
  if (value !== '' && !options.has(value))
    options.set(value, choiceText(current?.cidr ?? value, current))
  const total = Math.max(part?.total ?? 0, matches.length)
  return (
    <SelectField
      name="network_id"
      label={t('network')}
      options={[['', none], ...options]}
      value={value}
      onChange={onChange}
      search={<ChoiceSearch text={text} onChange={setText} shown={shown.length} total={total} />}
    />
  )
}
