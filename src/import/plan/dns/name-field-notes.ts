// Tells a row that its `dns_ttl` or `dns_only` will not count as written. An import's steps run in the background, so
// the ledger's own warnings reach nobody.
import {
  type CustomFieldChanges,
  dnsTtlOf,
  isMeaningless,
  NAME_FIELDS,
  type Publisher,
} from '../../../ledger/index.js'
import { addressFrom } from '../../address-from.js'
import { clause } from '../../clauses/clause.js'
import type { AddressItem } from '../../rows.js'
import { fieldsWrittenBy } from '../required-fields.js'
import type { PlanningState } from '../types.js'
import { type Verdict, withNote } from '../verdict.js'

/** @param hostOf gives the host as it will be; absent for what is no host */
export function withNameFieldNotes(
  state: PlanningState,
  verdict: Verdict,
  hostOf?: () => Publisher,
): Verdict {
  const command = verdict.step?.command
  const set: CustomFieldChanges | undefined =
    command?.type === 'reservation.update'
      ? command.set.customFields
      : fieldsWrittenBy(verdict)?.set
  if (set === undefined) return verdict
  let noted = verdict
  for (const field of NAME_FIELDS)
    if (isMeaningless(field, set[field]))
      noted = withNote(noted, clause('row-dns-field-ignored', { field }))
  const ttl = dnsTtlOf({ details: { customFields: { dns_ttl: set.dns_ttl ?? '' } } })
  const isCapped = ttl !== undefined && hostOf !== undefined && state.wouldCapTtl(hostOf(), ttl)
  return isCapped ? withNote(noted, clause('row-dns-ttl-capped')) : noted
}

export function plannedHost(state: PlanningState, vrf: string, item: AddressItem): Publisher {
  const { family, value: first } = addressFrom(item.ip)
  // A VRF that is yet to be made has no zones.
  const vrfId = state.vrfIdOf(vrf) ?? -1
  return { vrfId, family, first, kind: 'address', status: 'allocated', hostname: item.hostname }
}
