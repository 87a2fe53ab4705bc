// /ipam/notifications/rules: rules that notify a user when a country or region reaches a given utilization.

import type { Static } from '@sinclair/typebox'
import type { Command, NotificationRule } from '../../../../ledger/index.js'
import { omitUndefined } from '../../../../lib/index.js'
import { expectResult } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { timestamp } from '../../../answer/timestamps.js'
import type { Call } from '../../../call.js'
import { submit } from '../../../commands/submit.js'
import { defineRoute, type Route } from '../../../route.js'
import { callerIdOf, requireOwn, requirePathId } from '../ownership.js'
import { ipamPaths } from '../paths.js'
import { requireResourceId } from '../resource-ids.js'
import * as schemas from './rule-schemas.js'

const tag = 'Notification rules'
const paths = ipamPaths('/notifications/rules')
const itemPaths = ipamPaths('/notifications/rules/:id')

const createRule = defineRoute({
  method: 'POST',
  paths,
  id: 'createRule',
  tag,
  summary: 'Create a rule',
  description:
    'Notifies once when a country or region reaches the threshold, and again only after usage has dropped below it.',
  permission: 'read',
  body: schemas.NewRule,
  example: {
    rule_name: 'First hosts',
    conditions: { utilization_threshold: 1, resource_type: 'region' },
  },
  answers: { 201: { description: 'The rule.', schema: schemas.Rule.schema } },
  handle: async (call, { body }) => {
    await call.awaitLinearizableRead()
    const { result, headers } = await submit(call, commandOf(call, body), body)
    const { rule } = expectResult(result, 'rule')
    return { status: 201, body: schemas.Rule.toJson(rule, call), headers }
  },
})

const listRules = defineRoute({
  method: 'GET',
  paths,
  id: 'listRules',
  tag,
  summary: 'List your rules, newest first',
  permission: 'read',
  reads: true,
  answers: { 200: { description: 'Your rules.', schema: schemas.Rules } },
  handle: call => {
    const rules = call.view.reads.personal.rulesOf(callerIdOf(call))
    const body = JSON.stringify({ rules: rules.map(rule => schemas.Rule.toObject(rule, call)) })
    return { status: 200, body }
  },
})

const updateRule = defineRoute({
  method: 'PATCH',
  paths: itemPaths,
  id: 'updateRule',
  tag,
  summary: 'Change a rule',
  description: 'Omitted fields and conditions are unchanged.',
  permission: 'read',
  exampleId: uuid => uuid('rule', 1),
  body: schemas.RuleChange,
  example: { severity: 'critical' },
  // Reads the current rule, so that a client may send its read-only fields back unchanged.
  shown: {
    schema: schemas.Rule.schema,
    read: async call => {
      const id = requirePathId(call, 'Rule')
      await call.awaitLinearizableRead()
      const rule = requireOwn(call, 'Rule', call.view.reads.personal.rule(id))
      return schemas.Rule.toObject(rule, call)
    },
  },
  answers: { 200: { description: 'It is changed.', schema: schemas.RuleChanged } },
  handle: async (call, { body }) => {
    const id = requirePathId(call, 'Rule')
    await call.awaitLinearizableRead()
    const rule = call.view.reads.personal.rule(id)
    const set = changeOf(call, body, rule?.userId === callerIdOf(call) ? rule : null)
    const { result, headers } = await submit(call, { type: 'rule.update', id, set }, body)
    const updated_at = timestamp(expectResult(result, 'rule').rule.updatedMs)
    return { status: 200, body: JSON.stringify({ success: true, updated_at }), headers }
  },
})

const deleteRule = defineRoute({
  method: 'DELETE',
  paths: itemPaths,
  id: 'deleteRule',
  tag,
  summary: 'Delete a rule',
  description: 'Its notifications stay.',
  permission: 'read',
  answers: { 204: { description: 'Deleted.' } },
  handle: async call => {
    const id = requirePathId(call, 'Rule')
    const { headers } = await submit(call, { type: 'rule.delete', id }, null)
    return { status: 204, body: null, headers }
  },
})

function commandOf(call: Call, body: Static<typeof schemas.NewRule>): Command<'rule.create'> {
  const { conditions } = body
  const resourceType = conditions.resource_type ?? null
  return {
    type: 'rule.create',
    name: body.rule_name,
    threshold: toHundredthsOfPercent(conditions.utilization_threshold),
    resourceType,
    resourceIds: resolveResourceIds(call, resourceType, conditions.resource_ids ?? []),
    channels: body.notification_channels ?? ['in_app'],
    severity: body.severity ?? 'warning',
  }
}

/** @param rule null if the caller has no rule with that id, in which case the command will be refused */
function changeOf(
  call: Call,
  body: Static<typeof schemas.RuleChange>,
  rule: NotificationRule | null,
): Command<'rule.update'>['set'] {
  const { utilization_threshold: threshold, ...scope } = body.conditions ?? {}
  return {
    ...(body.rule_name === undefined ? {} : { name: body.rule_name }),
    ...(threshold === undefined ? {} : { threshold: toHundredthsOfPercent(threshold) }),
    ...scopeChanges(call, scope, rule),
    ...omitUndefined({
      channels: body.notification_channels,
      severity: body.severity,
      isActive: body.is_active,
    }),
  }
}

type RuleScope = Pick<
  NonNullable<Static<typeof schemas.RuleChange>['conditions']>,
  'resource_type' | 'resource_ids'
>

/** Changing the resource type requires new ids if the rule has any. @throws ApiError 400, 404 */
function scopeChanges(call: Call, scope: RuleScope, rule: NotificationRule | null) {
  const { resource_type: type, resource_ids: ids } = scope
  const resourceType = type === undefined ? (rule?.resourceType ?? null) : type
  if (ids !== undefined)
    return {
      ...(type === undefined ? {} : { resourceType }),
      resourceIds: resolveResourceIds(call, resourceType, ids ?? []),
    }
  if (type === undefined) return {}
  if (rule !== null && rule.resourceType !== type && rule.resourceIds.length > 0)
    throw invalidValueError(
      'conditions.resource_type',
      type,
      `the rule names resources of type ${rule.resourceType}; give resource_ids as well`,
    )
  return { resourceType }
}

/** @throws ApiError 400, 404 */
function resolveResourceIds(
  call: Call,
  type: NotificationRule['resourceType'],
  texts: readonly string[],
): number[] {
  if (texts.length === 0) return []
  if (type === null)
    throw invalidValueError(
      'conditions.resource_type',
      type,
      'it must be country or region when resource_ids is given',
    )
  return [...new Set(texts.map(text => requireResourceId(call, type, text)))]
}

function toHundredthsOfPercent(percent: number): number {
  return Math.round(percent * 100)
}

export const ruleRoutes: readonly Route[] = [createRule, listRules, updateRule, deleteRule]
