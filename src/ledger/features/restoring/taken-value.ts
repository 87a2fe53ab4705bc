// The refusal of an old value that now belongs to somebody else, and what the checks of references have in common.
import type { Moment } from '../../core/catalogue/site-changes.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import type { Owner } from './later-owners.js'
import type { Fields, Subject } from './subjects.js'

export type TakenKind =
  | 'address'
  | 'network'
  | 'host-name'
  | 'mac'
  | 'route-target'
  | 'route-distinguisher'
  | 'pool'
  | 'tag'

type TakenValue = { readonly kind: TakenKind; readonly value: string }

export type RestoreRefusal =
  | ({
      readonly code: 'value-reassigned'
      readonly ownerType: Owner['entity']
      readonly owner: string
    } & TakenValue)
  /** The caller may not see the new owner. */
  | ({ readonly code: 'value-reassigned-hidden' } & TakenValue)

/** How one kind of reference is checked. */
export type ReferenceCheck = {
  /** The values in one field. `fields` are the object's other fields. */
  readonly read: (stored: unknown, field: string, fields: Fields) => readonly string[]
  /** Refuses the value if it has passed to somebody else since that moment. */
  readonly check: (
    context: CommandContext,
    value: string,
    subject: Subject,
    since: Moment,
  ) => Refused | null
}

export function refuseTaken(
  kind: TakenKind,
  value: string,
  { entity: ownerType, name: owner }: Pick<Owner, 'entity' | 'name'>,
): Refused {
  return owner === null
    ? refuse({ code: 'value-reassigned-hidden', kind, value })
    : refuse({ code: 'value-reassigned', kind, value, ownerType, owner })
}

/** Reads a field that has one text or a list of them. */
export function textsIn(stored: unknown): string[] {
  return [stored].flat().filter(one => typeof one === 'string')
}
