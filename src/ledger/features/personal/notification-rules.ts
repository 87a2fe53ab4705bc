// Creates, updates and deletes notification rules. A rule notifies its user when a country or region reaches a
// utilization threshold.

import { because, isFailure } from '../../../lib/index.js'
import { checkLine, NAME_CHARACTERS_MAX } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { changesNothing } from '../../core/no-change.js'
import { findAsOwnerOrAdmin, findOwn, notSignedIn } from '../../core/ownership.js'
import { imageOf } from '../../declarations/record.js'
import { RULE_RESOURCES_MAX, RULES_MAX } from './commands.js'
import { NotificationRule } from './entities.js'
import { checkResource } from './resources.js'

/** 100 % in hundredths of a percent. */
const THRESHOLD_MAX = 10_000

type RuleChanges = Command<'rule.update'>['set']

export function createRule(context: CommandContext, command: Command<'rule.create'>): Decision {
  const { rows, origin, timeMs, revision } = context
  const { type: _, ...fields } = command
  const { userId } = origin
  if (userId === undefined) return notSignedIn()
  const refused = checkFields(fields) ?? checkResources(context, fields)
  if (refused !== null) return refused
  if (rows.personal.rules.count(userId) >= RULES_MAX)
    return refuse({ code: 'too-many-personal', noun: 'rules', max: RULES_MAX })
  const rule: NotificationRule = {
    id: rows.nextId('rule'),
    userId,
    ...fields,
    isActive: true,
    lastTriggeredMs: null,
    createdMs: timeMs,
    updatedMs: timeMs,
    revision,
  }
  rows.personal.rules.save(rule)
  context.record('rule.created', 'rule', rule.id, null, imageOf(NotificationRule, rule))
  return answer({ type: 'rule', rule })
}

export function updateRule(context: CommandContext, { id, set }: Command<'rule.update'>): Decision {
  const { rows, timeMs } = context
  const lookup = findOwn(context, { noun: 'rule', id, item: rows.personal.rules.byKey(id) })
  if (isFailure(lookup)) return lookup
  const old = lookup.found
  const rule = { ...old, ...set, updatedMs: timeMs }
  const refused = checkFields(rule) ?? (setsResources(set) ? checkResources(context, rule) : null)
  if (refused !== null) return refused
  if (changesNothing(context, old, rule)) return answer({ type: 'rule', rule: old })
  if (resetsCrossings(old, rule)) rows.personal.crossings.endAllOf(id)
  return answer({ type: 'rule', rule: replaceRule(context, old, rule) })
}

export function deleteRule(context: CommandContext, { id }: Command<'rule.delete'>): Decision {
  const { personal } = context.rows
  const lookup = findAsOwnerOrAdmin(context, { noun: 'rule', id, item: personal.rules.byKey(id) })
  if (isFailure(lookup)) return lookup
  personal.rules.delete(id)
  context.record('rule.deleted', 'rule', id, imageOf(NotificationRule, lookup.found), null)
  return done()
}

/** @returns the updated rule */
export function replaceRule(
  context: CommandContext,
  before: NotificationRule,
  after: NotificationRule,
): NotificationRule {
  const rule = { ...after, revision: context.revision }
  context.rows.personal.rules.save(rule)
  context.record(
    'rule.updated',
    'rule',
    rule.id,
    imageOf(NotificationRule, before),
    imageOf(NotificationRule, rule),
  )
  return rule
}

function setsResources({ resourceType, resourceIds }: RuleChanges): boolean {
  return resourceType !== undefined || resourceIds !== undefined
}

/**
 * Whether to forget which resources were already reported (the "crossings"), because the rule was re-enabled or its
 * threshold or resources changed.
 */
function resetsCrossings(old: NotificationRule, rule: NotificationRule): boolean {
  return (
    (rule.isActive && !old.isActive) ||
    rule.threshold !== old.threshold ||
    rule.resourceType !== old.resourceType ||
    rule.resourceIds.join() !== old.resourceIds.join()
  )
}

type RuleFields = Omit<Command<'rule.create'>, 'type'>

function checkFields({ name, threshold, channels, resourceIds, resourceType }: RuleFields) {
  const refused = checkLine('name', name, NAME_CHARACTERS_MAX)
  if (refused !== null) return refused
  if (!Number.isInteger(threshold) || threshold < 0 || threshold > THRESHOLD_MAX)
    return invalid(
      'threshold',
      threshold,
      because('whole-number-between', { min: 0, max: THRESHOLD_MAX }),
    )
  if (channels.join() !== 'in_app') return invalid('channels', channels, 'must be in_app alone')
  if (resourceIds.length > RULE_RESOURCES_MAX)
    return invalid(
      'resourceIds',
      resourceIds.length,
      because('count-max', { max: RULE_RESOURCES_MAX }),
    )
  if (new Set(resourceIds).size !== resourceIds.length)
    return invalid('resourceIds', resourceIds.length, 'must each be there once')
  return resourceIds.length > 0 && resourceType === null
    ? invalid('resourceType', resourceType, 'must be said of resources that are named')
    : null
}

/** Listed resources must exist now, but may be deleted later. */
function checkResources(
  context: CommandContext,
  { resourceType, resourceIds }: RuleFields,
): Refused | null {
  if (resourceType === null) return null
  for (const id of resourceIds) {
    const refused = checkResource(context, resourceType, id)
    if (refused !== null) return refused
  }
  return null
}
