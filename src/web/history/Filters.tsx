// History filters. They are kept in the URL, so a filtered view can be shared.

import { TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useId, useState } from 'react'
import { call } from '../api/call'
import { withoutEmpty } from '../api/request'
import { useVrfs } from '../networks/choices'
import { parseBlock } from '../networks/cidr'
import { nameWithSite } from '../networks/network-choices'
import { matcherOf, networksIn } from '../networks/tree/tree'
import { aroundQuery, readTree, useTreeSearch } from '../networks/tree/tree-query'
import { SelectField } from '../parts/Form'
import { t } from '../ui/i18n'
import { navigate } from '../ui/route'
import { type Entry, kinds } from './entry'
import type { ActionQuery } from './useActions'
import { useUserHas } from './useUserHas'

/** Maps the page's URL parameters to API parameters. */
const apiParams = {
  person: 'user_id',
  kind: 'entity_type',
  from: 'start_date',
  to: 'end_date',
  network: 'network',
  vrf: 'vrf',
} as const satisfies Record<string, keyof ActionQuery>

/** @returns the query for the list of actions */
export function actionQueryOf(query: URLSearchParams): ActionQuery {
  const given = Object.entries(apiParams).map(([name, field]) => [field, query.get(name) ?? ''])
  return withoutEmpty(Object.fromEntries(given))
}

const kindsForReaders = new Set([
  'subnet',
  'ip',
  'range',
  'number',
  'number_pool',
  'vrf',
  'zone',
  'record',
  'zone_key',
  'cluster',
])

const DEFAULT_VRF = 'default'
/** Limits the suggestions, as there may be thousands of networks. Typing narrows them down. */
const NETWORKS_SHOWN = 30

type Props = {
  readonly query: URLSearchParams
  readonly entries: readonly Entry[]
}

export function Filters({ query, entries }: Props): ReactNode {
  const seesAll = useUserHas('update')
  const people = usePeople(entries)
  const vrfs = useVrfs().map(({ name }) => name)
  const listId = useId()
  const [networkText, setNetworkText] = useState('')
  const found = useTreeSearch(networkText, { limit: NETWORKS_SHOWN })
  const matching = networksIn(found).filter(matcherOf(networkText))
  const setParam = (
    name: string,
    value: string,
    extraParams: { readonly vrf?: string } = {},
  ): void => {
    const next = new URLSearchParams(query)
    // Closes the panel of the selected entry.
    next.delete('entry')
    for (const [field, newValue] of Object.entries({ [name]: value, ...extraParams }))
      if (newValue === '') next.delete(field)
      else next.set(field, newValue)
    navigate(`history?${next}`, { replace: true })
  }
  /** Also selects a VRF that has the network, preferring the default VRF. */
  const setNetwork = async (newValue: string): Promise<void> => {
    // If the lookup fails, the default VRF is selected and the history's own request reports the error.
    const block = parseBlock(newValue)
    const around = block && (await readTree(aroundQuery(undefined, block)).catch(() => undefined))
    const vrfsWithNetwork = networksIn(around)
      .filter(network => network.cidr === newValue)
      .map(({ vrf }) => vrf)
    const [vrf = DEFAULT_VRF] = vrfsWithNetwork.includes(DEFAULT_VRF) ? [] : vrfsWithNetwork
    setParam('network', newValue, { vrf: vrf === DEFAULT_VRF ? '' : vrf })
  }
  const cidr = query.get('network') ?? ''
  return (
    <search className="bar">
      <SelectField
        label={t('user')}
        value={query.get('person') ?? ''}
        options={[['', t('allUsers')], ...people]}
        onChange={value => setParam('person', value)}
      />
      <SelectField
        label={t('type')}
        value={query.get('kind') ?? ''}
        options={[
          ['', t('allTypes')],
          ...Object.entries(kinds)
            .filter(([type]) => seesAll || kindsForReaders.has(type))
            .map(([type, name]) => [type, t(name)] as const),
        ]}
        onChange={value => setParam('kind', value)}
      />
      <TextInput
        key={cidr}
        label={t('network')}
        placeholder="10.0.0.0/24"
        list={listId}
        defaultValue={cidr}
        onInput={event => setNetworkText(event.currentTarget.value)}
        onKeyDown={event => event.key === 'Enter' && setNetwork(event.currentTarget.value)}
        onBlur={({ currentTarget: { value } }) => value !== cidr && setNetwork(value)}
        classNames={{ input: 'mono' }}
      />
      <datalist id={listId}>
        {matching.slice(0, NETWORKS_SHOWN).map(network => (
          <option key={network.id} value={network.cidr}>
            {nameWithSite(network)}
            {network.vrf !== DEFAULT_VRF && ` ${network.vrf}`}
          </option>
        ))}
      </datalist>
      {cidr !== '' && vrfs.length > 1 && (
        <SelectField
          label={t('vrf')}
          value={query.get('vrf') ?? DEFAULT_VRF}
          options={vrfs.map(name => [name, name])}
          onChange={value => setParam('vrf', value)}
        />
      )}
      {(['from', 'to'] as const).map(name => (
        <TextInput
          key={name}
          type="date"
          label={t(name === 'from' ? 'fromDay' : 'toDay')}
          value={query.get(name) ?? ''}
          onChange={event => setParam(name, event.currentTarget.value)}
        />
      ))}
    </search>
  )
}

/** Admins can choose any user. Others can choose only users who appear in the loaded entries. */
function usePeople(entries: readonly Entry[]): (readonly [id: string, name: string])[] {
  const isAdmin = useUserHas('admin')
  const { data } = useQuery({
    queryKey: ['users'],
    queryFn: ({ signal }) => call({ method: 'GET', path: '/api/users' }, { signal }),
    enabled: isAdmin,
  })
  const namesById = new Map(data?.data.map(({ id, username }) => [String(id), username]))
  for (const { user_id: id, user_name: name } of entries) if (id) namesById.set(String(id), name)
  return [...namesById].sort(([, a], [, b]) => a.localeCompare(b))
}
