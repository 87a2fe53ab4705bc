// Maps the action and entity names in the audit log of /api (the "office" API) back to those stored in the history.
import type { ChangeAction, EntityKind } from '../../../ledger/index.js'
import { actions, officeEntities } from '../../history/actions.js'

/** All action names that the audit log shows. `actions[name].office` is the one for a stored action. */
export const actionWords: readonly string[] = [
  ...new Set(Object.values(actions).map(({ office }) => office)),
]
export const entityWords: readonly string[] = [...new Set(Object.values(officeEntities))]

/** @returns all actions with this name (case-insensitive); empty if it is unknown */
export function actionsCalled(auditName: string): ChangeAction[] {
  const normalized = auditName.toUpperCase()
  return [normalized, ...(alsoMatches[normalized] ?? [])].flatMap(officeName =>
    (Object.keys(actions) as ChangeAction[]).filter(name => actions[name].office === officeName),
  )
}

/** Filtering by CREATE or DELETE also matches these more specific actions. */
const alsoMatches: { readonly [word: string]: readonly string[] } = {
  CREATE: ['ALLOCATE', 'RESERVE'],
  DELETE: ['RELEASE', 'REVOKE'],
}

export function entitiesCalled(auditName: string): EntityKind[] {
  const normalized = auditName.toLowerCase()
  return (Object.keys(officeEntities) as EntityKind[]).filter(
    kind => officeEntities[kind] === normalized,
  )
}
