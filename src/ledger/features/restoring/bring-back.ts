// Brings a stored object back. Every restore and undo passes what it is about to write through `bringBack`, because the
// plan may have changed since the object was stored: its site may have a new name, its VLAN id may belong to another
// VLAN, and the caller's grants may not allow such an object.

import { isFailure, tagValue } from '../../../lib/index.js'
import { type GrantCheckContext, refuseTouches, type Touches } from '../../core/access/touch.js'
import { type Moment, type TracedSite, traceSite } from '../../core/catalogue/site-changes.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import { oncePerCommand } from '../../core/read-budget.js'
import { RESTORE_VERSION, STALE_VALUE_VERSION } from '../../declarations/command-versions.js'
import { allocationTouches, networkTouches, reservationTouches } from './creation-grants.js'
import { withCheckedVlan, withoutLostVlan } from './former-vlans.js'
import { checkNotOverdue } from './overdue-steps.js'
import type { Stored, StoredKind, WithTags } from './stored.js'

export type RestoreWarning =
  | { readonly code: 'site-name-reused'; readonly site: string }
  | { readonly code: 'vlan-id-reused'; readonly cidr: string; readonly vlan: number }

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
    null
  if (refused !== null) return refused
  const relinked = (relink?.(context, stored, since) ?? stored) as (Value & WithTags) | Refused
  if (isFailure(relinked)) return relinked as Refused
  return checkSites(context, relinked, since) ?? withCurrentSite(context, relinked, since)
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

/** An object with the label of another site would enter that site's firewall lists, and be deleted with it. */
function checkSites(context: CommandContext, stored: WithTags, since: Moment): Refused | null {
  for (const tag of [stored, stored.details, stored.set].flatMap(part => part?.tags ?? [])) {
    const label = tagValue([tag], 'site')
    const traced = label === null ? null : currentSite(context, label, since)
    if (!traced?.isAnotherSite) continue
    const site = traced.name
    if (context.version >= STALE_VALUE_VERSION) return refuse({ code: 'site-name-taken', site })
    const isWarned = context.warnings?.some(
      one => one.code === 'site-name-reused' && one.site === site,
    )
    if (!isWarned) context.warn({ code: 'site-name-reused', site })
  }
  return null
}

function withCurrentSite<Value extends WithTags>(
  context: CommandContext,
  stored: Value,
  since: Moment,
): Value {
  const { tags, details, set } = stored
  return {
    ...stored,
    ...(tags && { tags: currentTags(context, tags, since) }),
    ...(details?.tags && { details: withCurrentSite(context, details, since) }),
    ...(set?.tags && { set: withCurrentSite(context, set, since) }),
  }
}

function currentTags(
  context: CommandContext,
  tags: readonly string[],
  since: Moment,
): readonly string[] {
  const current = tags.map(tag => {
    const label = tagValue([tag], 'site')
    return label === null ? tag : `site=${currentSite(context, label, since).name}`
  })
  // An object that was tagged with two names of one site would otherwise have the same tag twice.
  return [...new Set(current)]
}

/** The answer is kept for the whole command, so the site does not look reused once its first network is back. */
function currentSite(context: CommandContext, label: string, since: Moment): TracedSite {
  return oncePerCommand(context, `site ${since.revision} ${since.timeMs} ${label}`, () => {
    const changes = oncePerCommand(context, 'site changes', () => context.rows.siteChanges.all())
    return traceSite(context, changes, label, since)
  })
}
