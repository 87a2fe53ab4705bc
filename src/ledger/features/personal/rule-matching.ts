// Decides when a notification rule fires. Used both by the ledger and by the leader's job that looks for crossed
// thresholds, so that the two agree.
import type { Crossing, NotificationRule } from './entities.js'

/** Whether the rule applies to the resource. A null type or an empty id list matches any. False if disabled. */
export function ruleAppliesTo(
  {
    isActive,
    resourceType,
    resourceIds,
  }: Pick<NotificationRule, 'isActive' | 'resourceType' | 'resourceIds'>,
  type: Crossing['resourceType'],
  id: number,
): boolean {
  const matchesType = resourceType === null || resourceType === type
  return isActive && matchesType && (resourceIds.length === 0 || resourceIds.includes(id))
}

/** @param utilization in hundredths of a percent, rounded down so that a rule never fires early */
export function isThresholdReached(
  { threshold }: Pick<NotificationRule, 'threshold'>,
  utilization: number,
): boolean {
  return utilization >= threshold
}
