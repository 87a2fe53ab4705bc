// A change of a grant has only the ids of its holder and its scope. This finds their names for the panel of an action.
import { useQueries } from '@tanstack/react-query'
import { callPage } from '../api/call'
import { readWholeList } from '../parts/useData'
import { asText, type Entry, type Values } from './entry'
import { type Sentence, sentenceOf } from './sentence'

const lists = {
  user: '/api/users',
  team: '/api/v1/teams',
  vrf: '/api/v1/vrfs',
  zone: '/api/v1/zones',
  pool: '/api/v1/number-pools',
} as const
type Listed = keyof typeof lists

const IDS_MAX = 200

const valuesOf = (change: Entry): Values => change.new_values ?? change.old_values ?? {}
const holderTypeOf = ({ team_id: teamId }: Values): Listed => (teamId ? 'team' : 'user')
const scopeTypeOf = ({ scope_kind: kind }: Values): Listed =>
  kind === 'number-pool' ? 'pool' : kind === 'zone' ? 'zone' : 'vrf'

/** The lists of pools and zones can be long, so only the rows that the grants mention are read. */
function idsFor(type: Listed, grants: readonly Values[]): string | undefined {
  if (type !== 'zone' && type !== 'pool') return undefined
  const ids = new Set(
    grants
      .filter(grant => scopeTypeOf(grant) === type)
      .map(grant => `${type === 'zone' ? 'zone' : 'numpool'}-${grant.scope_id}`),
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
  if (type === 'pool')
    return (await callPage({ path: lists.pool, query: { ids } }, { signal })).rows
  return readWholeList({ path: lists[type] }, signal)
}

/** Returns a function that words a change of a grant, and gives undefined for any other change. */
export function useGrantSentences(
  changes: readonly Entry[],
): (change: Entry) => Sentence | undefined {
  // Only those who may list users and teams get a grant's values.
  const grants = changes.map(valuesOf).filter(values => values.scope_kind)
  const types = [...new Set(grants.flatMap(grant => [holderTypeOf(grant), scopeTypeOf(grant)]))]
  const answers = useQueries({
    queries: types.map(type => {
      const ids = idsFor(type, grants)
      return {
        queryKey: ['names in history', type, ids],
        queryFn: ({ signal }: { signal: AbortSignal }) => readNamed(type, ids, signal),
        staleTime: 0,
      }
    }),
  })
  const nameOf = (type: Listed, id: unknown): string => {
    const rows = answers[types.indexOf(type)]?.data
    const row = rows?.find(each => String(each.id).split('-').at(-1) === String(id))
    // An action that deletes a user or a zone also deletes the grants, and then it has the name itself.
    const deleted = changes.find(each => each.entity_type === type && each.entity_id === id)
    const values = row ?? deleted?.old_values
    return asText(values?.username ?? values?.name) || `#${id}`
  }
  return change => {
    const grant = valuesOf(change)
    if (!grant.scope_kind) return undefined
    const holderType = holderTypeOf(grant)
    const scopeType = scopeTypeOf(grant)
    const fields = {
      level: asText(grant.level),
      cidr: asText(grant.scope_cidr),
      [holderType]: nameOf(holderType, grant.team_id ?? grant.user_id),
      [scopeType]: nameOf(scopeType, grant.scope_id),
    }
    return sentenceOf({ code: change.new_values ? 'grant-given' : 'grant-revoked', fields })
  }
}
