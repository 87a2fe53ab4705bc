// Maps the audit log's action and entity names back to those used in history.
import type { ChangeAction, EntityKind } from '../../../ledger/index.js'
import { actions, officeEntities } from '../../history/actions.js'

export const actionWords: readonly string[] = [
  ...new Set(Object.values(actions).map(({ office }) => office)),
]
export const entityWords: readonly string[] = [...new Set(Object.values(officeEntities))]

/** @returns all actions with this name (case-insensitive); empty if it is unknown */
export function actionsCalled(word: string): ChangeAction[] {
  const normalized = word.toUpperCase()
  return [normalized, ...(alsoMatches[normalized] ?? [])].flatMap(officeName =>
    (Object.keys(actions) as ChangeAction[]).filter(name => actions[name].office === officeName),
  )
}

/** Filtering by CREATE or DELETE also matches these more specific actions. */
const alsoMatches: { readonly [word: string]: readonly string[] } = {
  CREATE: ['ALLOCATE', 'RESERVE'],
  DELETE: ['RELEASE', 'REVOKE'],
}

export function entitiesCalled(word: string): EntityKind[] {
  const normalized = word.toLowerCase()
  return (Object.keys(officeEntities) as EntityKind[]).filter(
    kind => officeEntities[kind] === normalized,
  )
}
