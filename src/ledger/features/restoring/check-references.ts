// Checks what each old value means now, for all the fields that `storedReferences` declares.
import type { Moment } from '../../core/catalogue/site-changes.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Refused } from '../../core/decision.js'
import { type ReferenceKind, storedReferences } from '../../core/references/stored-references.js'
import { addresses, segments, servers } from './former-addresses.js'
import { customValues } from './former-custom-values.js'
import { dnsNames, hostNames, macs, recordTargets } from './former-names.js'
import { poolNames, poolNumbers, routeDistinguishers, routeTargets } from './former-numbers.js'
import type { Fields, Subject } from './subjects.js'
import type { ReferenceCheck } from './taken-value.js'

/** `ReferenceKind` says why the first three need no check. `bringBack` handles the next two, as it may rewrite them. */
const checks: Record<ReferenceKind, ReferenceCheck | null> = {
  id: null,
  unique: null,
  pending: null,
  tags: null,
  vlan: null,
  'custom-fields': customValues,
  address: addresses,
  servers,
  segment: segments,
  'host-name': hostNames,
  mac: macs,
  'dns-name': dnsNames,
  'record-target': recordTargets,
  'route-target': routeTargets,
  'route-distinguisher': routeDistinguishers,
  'pool-number': poolNumbers,
  'pool-name': poolNames,
}

type CheckedField = readonly [field: string, check: ReferenceCheck]

/** Remembered, because an undo may bring back thousands of hosts in one command. */
const checkedFields = new Map<Subject['entity'], readonly CheckedField[]>()

function checkedFieldsOf(entity: Subject['entity']): readonly CheckedField[] {
  return checkedFields.getOrInsertComputed(entity, () =>
    Object.entries(storedReferences[entity]).flatMap(([field, kind]): CheckedField[] => {
      const check = checks[kind]
      return check === null ? [] : [[field, check]]
    }),
  )
}

/** A value that the object still has is not checked, because writing it changes nothing. */
export function checkReferences(
  context: CommandContext,
  subject: Subject,
  since: Moment,
): Refused | null {
  for (const [field, reference] of checkedFieldsOf(subject.entity)) {
    if (subject.old[field] == null) continue
    const valuesIn = (fields: Fields): readonly string[] =>
      fields[field] == null ? [] : reference.read(fields[field], field, fields)
    const kept = valuesIn(subject.current)
    for (const value of new Set(valuesIn(subject.old))) {
      const refused = kept.includes(value) ? null : reference.check(context, value, subject, since)
      if (refused !== null) return refused
    }
  }
  return null
}
