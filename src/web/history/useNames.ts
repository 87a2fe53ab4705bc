// History stores some things only by id: whom and what a grant is for, a number's pool, where an address went.
import { useQueries } from '@tanstack/react-query'
import { callPage } from '../api/call'
import { useNetworks } from '../networks/tree/tree-query'
import { readWholeList } from '../parts/useData'
import type { Entry, EntryGroup, Values } from './entry'

const lists = {
  user: '/api/users',
  team: '/api/v1/teams',
  vrf: '/api/v1/vrfs',
  zone: '/api/v1/zones',
  number_pool: '/api/v1/number-pools',
} as const
type Listed = keyof typeof lists

/** The thing as it is now, or as the loaded entries last show it; undefined if neither has it. */
export type LookUp = (type: Listed | 'subnet', id: unknown) => Values | undefined

export const scopeTypeOf = ({ scope_kind: kind }: Values): Listed =>
  kind === 'number-pool' ? 'number_pool' : kind === 'zone' ? 'zone' : 'vrf'

function listsFor({ entity_type: type, old_values: before, new_values: after }: Entry): Listed[] {
  const values = after ?? before ?? {}
  if (type === 'number') return ['number_pool']
  // Only those who may list users and teams get a grant's values.
  if (values.scope_kind) return [values.team_id ? 'team' : 'user', scopeTypeOf(values)]
  return before && after && before.vrf_id !== after.vrf_id ? ['vrf'] : []
}

const IDS_MAX = 200

/** The lists of pools and zones can be long, so only their rows that the entries mention are read. */
function idsFor(type: Listed, entries: readonly Entry[]): string | undefined {
  if (type !== 'zone' && type !== 'number_pool') return undefined
  const ids = new Set(
    entries
      .filter(entry => listsFor(entry).includes(type))
      .map(entry => {
        const values = entry.new_values ?? entry.old_values
        return `${type === 'zone' ? 'zone' : 'numpool'}-${values?.scope_id ?? values?.pool_id}`
      }),
  )
  return ids.size <= IDS_MAX ? [...ids].sort().join() : undefined
}

async function readNamed(
  type: Listed,
  ids: string | undefined,
  signal: AbortSignal,
): Promise<readonly Values[]> {
  if (type === 'zone')
    return (await callPage({ path: lists.zone, query: { ids } }, { signal })).rows.zones
  if (type === 'number_pool')
    return (await callPage({ path: lists.number_pool, query: { ids } }, { signal })).rows
  return readWholeList({ path: lists[type] }, signal)
}

/** Reads only the lists that these groups need. */
export function useNames(groups: readonly EntryGroup[]): LookUp {
  const entries = groups.flatMap(group => group.entries)
  const moves = entries.filter(({ action }) => action === 'MOVE')
  const networks = useNetworks(
    moves.map(entry => `net-${(entry.new_values ?? entry.old_values)?.subnet_id}`),
  )
  const types = [...new Set(entries.flatMap(listsFor))]
  const answers = useQueries({
    queries: types.map(type => {
      const ids = idsFor(type, entries)
      return {
        queryKey: ['names in history', type, ids],
        queryFn: ({ signal }: { signal: AbortSignal }) => readNamed(type, ids, signal),
        staleTime: 0,
      }
    }),
  })
  return (type, id) => {
    const network = type === 'subnet' && networks.get(`net-${id}`)?.cidr
    if (network) return { network }
    const rows = answers[types.indexOf(type as Listed)]?.data
    const row = rows?.find(each => String(each.id).split('-').at(-1) === String(id))
    if (row) return row
    const entry = entries.find(each => each.entity_type === type && each.entity_id === id)
    return entry?.new_values ?? entry?.old_values ?? undefined
  }
}
