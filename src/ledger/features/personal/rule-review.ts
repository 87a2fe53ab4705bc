// Evaluates notification rules for the resources listed in the command.
// A resource is reported once on reaching the threshold, and again only after dropping below it.
// A "crossing" is a (rule, resource) pair; it is stored while the resource is at or above the threshold.
import { mayActFor } from '../../core/access/lost-access.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, refuse } from '../../core/decision.js'
import { PROMISE_VERSION } from '../../declarations/command-versions.js'
import { CROSSINGS_PER_REVIEW_MAX } from './commands.js'
import type { Crossing, NotificationRule } from './entities.js'
import { replaceRule } from './notification-rules.js'
import { raiseNotification } from './notifications.js'
import { wantsInApp } from './preferences.js'
import { resourceName, utilizationOfResource } from './resources.js'
import { isThresholdReached, ruleAppliesTo } from './rule-matching.js'

type Resource = Pick<Crossing, 'resourceType' | 'resourceId'>

/**
 * Returns a 'slice', the result of one batch of background work. Its `rows` counts the history records written;
 * clearing a crossing writes none.
 */
export function reviewRules(
  context: CommandContext,
  { crossings }: Command<'rules.review'>,
): Decision {
  const count = crossings.length
  if (count > CROSSINGS_PER_REVIEW_MAX)
    return refuse({ code: 'too-many-rows', rows: count, rowsMax: CROSSINGS_PER_REVIEW_MAX })
  const utilizationOf = memoizedUtilization(context)
  for (const crossing of crossings) review(context, crossing, utilizationOf)
  return answer({ type: 'slice', rows: context.changesMade, more: false })
}

/** Memoized, since many rules may watch one country and each lookup scans all its regions. */
function memoizedUtilization(context: CommandContext): (resource: Resource) => number | null {
  const cache = new Map<string, number | null>()
  return ({ resourceType, resourceId }) => {
    const key = `${resourceType} ${resourceId}`
    const cached = cache.get(key)
    if (cached !== undefined) return cached
    const utilization = utilizationOfResource(context, resourceType, resourceId)
    cache.set(key, utilization)
    return utilization
  }
}

/** A disabled rule keeps its crossings. A deleted user's rule is left for the `personal.tidy` cleanup command. */
function review(
  context: CommandContext,
  crossing: Crossing,
  utilizationOf: (resource: Resource) => number | null,
): void {
  const { personal } = context.rows
  const { ruleId, resourceType, resourceId } = crossing
  const rule = personal.rules.byKey(ruleId)
  if (rule === null || !rule.isActive || !mayNotify(context, rule)) return
  const utilization = ruleAppliesTo(rule, resourceType, resourceId) ? utilizationOf(crossing) : null
  const isBelow = utilization === null || !isThresholdReached(rule, utilization)
  // Nothing to do if what is stored already matches: below and not stored, or crossed and stored.
  if (isBelow === !personal.crossings.has(crossing)) return
  if (isBelow) personal.crossings.end(crossing)
  else fire(context, rule, crossing, utilization)
}

function mayNotify(
  { identities, version, timeMs }: CommandContext,
  { userId }: NotificationRule,
): boolean {
  if (version < PROMISE_VERSION) return identities.user(userId) !== null
  return mayActFor(identities, userId, { right: 'read', timeMs })
}

function fire(
  context: CommandContext,
  rule: NotificationRule,
  crossing: Crossing,
  utilization: number,
): void {
  const { personal } = context.rows
  const { id: ruleId, userId, severity } = rule
  const { resourceType, resourceId } = crossing
  personal.crossings.add(crossing)
  if (wantsInApp(context.rows, userId)) {
    const resource = resourceName(context, resourceType, resourceId)
    const message = `${resource} is at ${percentage(utilization)}% capacity`
    const fields = { severity, message, resourceType, resourceId }
    raiseNotification(context, { userId, ruleId, type: 'capacity_warning', ...fields })
  }
  replaceRule(context, rule, { ...rule, lastTriggeredMs: context.timeMs })
}

/** Rounds half up to at most one decimal. @param utilization in hundredths of a percent */
function percentage(utilization: number): string {
  const tenths = Math.floor((utilization + 5) / 10)
  return tenths % 10 === 0 ? String(tenths / 10) : `${Math.floor(tenths / 10)}.${tenths % 10}`
}
