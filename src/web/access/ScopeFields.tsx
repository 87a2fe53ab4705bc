// The fields for a scope and a level, of a grant or a narrowed token.
import { type ReactNode, useState } from 'react'
import type { Level, Scope } from '../api/types'
import { useZones } from '../dns/zones'
import { useVrfs } from '../networks/choices'
import { ChoiceSearch } from '../parts/ChoiceSearch'
import { Field, type FieldReader, SelectField } from '../parts/Form'
import { hasWords, useSearchText } from '../parts/search-text'
import { useNumberPools } from '../pools/useNumberPools'
import { t } from '../ui/i18n'
import { scopeText } from './grants'

const levelMeanings = {
  view: 'meansView',
  allocate: 'meansAllocate',
  manage: 'meansManage',
} as const
/** Nothing is allocated from a zone. */
const zoneLevelMeanings = { view: 'meansView', manage: 'meansManageZone' } as const

type Props = {
  readonly vrf?: string | null
  readonly cidr?: string | null
  /** The words for having no scope, which is then the first choice. */
  readonly everywhere?: string
  /** More fields, for the chosen VRF, CIDR, pool or zone. */
  readonly limits?: (scope: Scope, level: Level) => ReactNode
}

export function ScopeFields({ vrf, cidr, everywhere, limits }: Props): ReactNode {
  const [text, setText] = useState('')
  const q = useSearchText(text)
  const vrfs = useVrfs().filter(({ name }) => hasWords([name], q))
  const { pools = [], total: poolCount } = useNumberPools({ q })
  const { zones = [], total: zoneCount } = useZones(q)
  const scopes: Scope[] = [
    ...vrfs.map(({ name }) => ({ vrf: name })),
    ...pools.map(({ name }) => ({ pool: name })),
    ...zones.map(({ name }) => ({ zone: name })),
  ]
  const [place, setPlace] = useState(everywhere ? '' : JSON.stringify({ vrf: vrf ?? 'default' }))
  const [chosenLevel, setLevel] = useState<Level>('allocate')
  const [within, setWithin] = useState(cidr ?? '')
  const scope: Scope | null = place ? JSON.parse(place) : null
  const level = scope?.zone && chosenLevel === 'allocate' ? 'manage' : chosenLevel
  const meanings = scope?.zone ? zoneLevelMeanings : levelMeanings
  const options = scopes.map(each => [JSON.stringify(each), scopeText(each)] as const)
  // The chosen scope stays in the list whatever is searched for.
  if (scope && !options.some(([value]) => value === place))
    options.unshift([place, scopeText(scope)])
  return (
    <>
      <SelectField
        name="place"
        label={t('scope')}
        value={place}
        onChange={setPlace}
        search={
          <ChoiceSearch
            text={text}
            onChange={setText}
            shown={scopes.length}
            total={vrfs.length + poolCount + zoneCount}
          />
        }
        options={everywhere ? [['', everywhere], ...options] : options}
      />
      {scope?.vrf && (
        <Field
          name="cidr"
          label={t('onlyWithin')}
          placeholder={t('wholeVrf')}
          value={within}
          onChange={event => setWithin(event.currentTarget.value)}
          classNames={{ input: 'mono' }}
        />
      )}
      {scope && (
        <SelectField
          name="level"
          label={t('level')}
          value={level}
          onChange={chosen => setLevel(chosen as Level)}
          options={Object.entries(meanings).map(([name, meaning]) => [name, t(meaning)])}
        />
      )}
      {scope && limits?.(scope.vrf ? { ...scope, cidr: within.trim() } : scope, level)}
    </>
  )
}

/** null if no scope was chosen. */
export function readScope(readField: FieldReader): { scope: Scope; level: Level } | null {
  const [place, cidr] = [readField('place'), readField('cidr')]
  if (place === '') return null
  return {
    scope: { ...JSON.parse(place), ...(cidr && { cidr }) },
    level: readField('level') as Level,
  }
}
