// Decides when a notification rule fires. Shared by the ledger and the code that proposes checks to it.
import type { Crossing, NotificationRule } from './entities.js'

/** Whether the rule applies to the resource. Always false for a disabled rule. */
export function watches(
  {
    isActive,
    resourceType,
    resourceIds,
  }: Pick<NotificationRule, 'isActive' | 'resourceType' | 'resourceIds'>,
  type: Crossing['resourceType'],
  id: number,
): boolean {
  const isOfKind = resourceType === null || resourceType === type
  return isActive && isOfKind && (resourceIds.length === 0 || resourceIds.includes(id))
}

/** @param utilization in hundredths of a percent, rounded down so that a rule never fires early */
export function isCrossed(
  { threshold }: Pick<NotificationRule, 'threshold'>,
  utilization: number,
): boolean {
  return utilization >= threshold
}
