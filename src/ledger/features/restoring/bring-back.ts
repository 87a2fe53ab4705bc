// Brings a stored object back. Every restore and undo passes what it is about to write through `bringBack`, because the
// plan may have changed since the object was stored: its site may have a new name, a value such as a route target may
// belong to somebody else, and the caller's grants may not allow such an object.

import { isFailure } from '../../../lib/index.js'
import { refuseUngranted } from '../../core/access/command-scopes.js'
import { type GrantCheckContext, refuseTouches, type Touches } from '../../core/access/touch.js'
import type { Moment } from '../../core/catalogue/site-changes.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import type { Refused } from '../../core/decision.js'
import { OLD_REFERENCE_VERSION, RESTORE_VERSION } from '../../declarations/command-versions.js'
import { checkReferences } from './check-references.js'
import { allocationTouches, networkTouches, reservationTouches } from './creation-grants.js'
import { checkTags, withCurrentTags } from './former-tags.js'
import { withCheckedVlan, withoutLostVlan } from './former-vlans.js'
import { checkNotOverdue } from './overdue-steps.js'
import type { Stored, StoredKind, WithTags } from './stored.js'
import { subjectOf } from './subjects.js'

export type RestoreWarning =
  | { readonly code: 'site-name-reused'; readonly site: string }
  | { readonly code: 'vlan-id-reused'; readonly cidr: string; readonly vlan: number }
  | { readonly code: 'custom-value-outdated'; readonly field: string; readonly value: string }

type KindRules<Value> = {
  /** What creating the object needs besides a grant at its place, which the command's own grant check covers. */
  readonly touches?: (context: GrantCheckContext, stored: Value) => Touches
  /** Refuses former values that would do harm now. */
  readonly check?: (context: CommandContext, stored: Value) => Refused | null
  /** Refuses the references that now mean something else, and drops those that cannot be written. */
  readonly relink?: (context: CommandContext, stored: Value, since: Moment) => Value | Refused
}

/** A step needs no touches, because it is checked like the command that it is. */
const rulesByKind: { readonly [Kind in StoredKind]: KindRules<Stored[Kind]> } = {
  allocation: { touches: allocationTouches },
  reservation: { touches: reservationTouches },
  network: { touches: networkTouches, relink: withCheckedVlan },
  'absorbed-network': { touches: networkTouches, relink: withCheckedVlan },
  range: {},
  number: {},
  'number-pool': {},
  step: { check: checkNotOverdue, relink: withoutLostVlan },
}

/**
 * @param since when the object last had this form
 * @returns the object as it must be written now, or why this caller may not bring it back
 */
export function bringBack<Kind extends StoredKind, Value extends Stored[Kind]>(
  context: CommandContext,
  kind: Kind,
  stored: Value,
  since: Moment,
): Value | Refused {
  if (context.version < RESTORE_VERSION) return stored
  const { touches, check, relink }: KindRules<Stored[Kind]> = rulesByKind[kind]
  const guarded = context.rights === null ? null : (context as GrantCheckContext)
  const refused =
    (guarded && touches ? refuseTouches(guarded, 'manage', touches(guarded, stored)) : null) ??
    check?.(context, stored) ??
    checkOldValues(context, kind, stored, since)
  if (refused !== null) return refused
  const relinked = (relink?.(context, stored, since) ?? stored) as (Value & WithTags) | Refused
  if (isFailure(relinked)) return relinked as Refused
  return checkTags(context, relinked, since) ?? withCurrentTags(context, relinked, since)
}

/** Stops at the first refusal. */
export function bringBackAll<Kind extends StoredKind, Value extends Stored[Kind]>(
  context: CommandContext,
  kind: Kind,
  stored: readonly Value[],
  since: Moment,
): readonly Value[] | Refused {
  const restored: Value[] = []
  for (const one of stored) {
    const back = bringBack(context, kind, one, since)
    if (isFailure(back)) return back as Refused
    restored.push(back as Value)
  }
  return restored
}

/** A step that the caller may not take gets the refusal of its grant check, which reveals nothing about its target. */
function checkOldValues(
  context: CommandContext,
  kind: StoredKind,
  stored: Stored[StoredKind],
  since: Moment,
): Refused | null {
  const subject = context.version < OLD_REFERENCE_VERSION ? null : subjectOf(context, kind, stored)
  const refused = subject && checkReferences(context, subject, since)
  if (refused === null || kind !== 'step') return refused
  return refuseUngranted(context, stored as Command) ?? refused
}
