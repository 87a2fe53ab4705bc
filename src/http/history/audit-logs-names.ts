// Maps the action and entity names in the audit log of /api (the Subnet API) back to those stored in the history.
import type { ChangeAction, EntityKind } from '../../ledger/index.js'
import { actionNames, officeEntityNames } from './actions.js'

/** All action names that the audit log shows. `actions[name].office` is the one for a stored action. */
export const auditActionNames: readonly string[] = [
  ...new Set(Object.values(actionNames).map(({ office }) => office)),
]
export const auditEntityNames: readonly string[] = [...new Set(Object.values(officeEntityNames))]

/** @returns all actions with this name (case-insensitive); empty if it is unknown */
export function actionsForAuditName(auditName: string): ChangeAction[] {
  const normalized = auditName.toUpperCase()
  return [normalized, ...(alsoMatches[normalized] ?? [])].flatMap(officeName =>
    (Object.keys(actionNames) as ChangeAction[]).filter(
      name => actionNames[name].office === officeName,
    ),
  )
}

/** Filtering by CREATE or DELETE also matches these more specific actions. */
const alsoMatches: { readonly [word: string]: readonly string[] } = {
  CREATE: ['ALLOCATE', 'RESERVE'],
  DELETE: ['RELEASE', 'REVOKE'],
}

export function entitiesForAuditName(auditName: string): EntityKind[] {
  const normalized = auditName.toLowerCase()
  return (Object.keys(officeEntityNames) as EntityKind[]).filter(
    kind => officeEntityNames[kind] === normalized,
  )
}
