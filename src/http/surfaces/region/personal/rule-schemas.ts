// Request and response schemas for notification rules, which fire when a country or region reaches a given utilization.
import { type TSchema, Type } from '@sinclair/typebox'
import {
  type NotificationRule,
  notificationChannels,
  RULE_RESOURCES_MAX,
  watchedTypes,
} from '../../../../ledger/index.js'
import { enumSchemaOf, noExtraFields, timestampOptions } from '../../../answer/schema-parts.js'
import { nullableTimestampField, timestampField, view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { uuidOf } from '../../../request/uuids.js'
import { ERROR_CLAUSE } from '../../../request/validation.js'
import { publicResourceId, resourceId } from '../resource-ids.js'
import { between, nonBlankLine } from '../shared-schemas.js'
import { severity } from './notifications.js'

const NAME_CHARS_MAX = 100

const name = Type.String(nonBlankLine(NAME_CHARS_MAX))
const threshold = Type.Number({
  ...between(0, 100),
  description: 'Percent, to two decimals.',
})
/** An enum of what a rule can watch: country or region. */
const watchedType = enumSchemaOf(watchedTypes)
/** Uses a pattern, as a nullable enum would have to list null among its values. */
const watchedTypeOrNull = Type.Unsafe<NotificationRule['resourceType']>(
  Type.String({
    pattern: '^(?:country|region)$',
    [ERROR_CLAUSE]: 'it must be country or region',
    nullable: true,
    description: 'country or region; null or omitted: both.',
  }),
)
const resourceIds = Type.Array(resourceId, { maxItems: RULE_RESOURCES_MAX, uniqueItems: true })
const channelList = Type.Array(enumSchemaOf(notificationChannels), {
  minItems: 1,
  uniqueItems: true,
  description: 'Only in_app is supported.',
})

/** Which countries or regions a rule watches. */
const scopeFields = {
  resource_type: Type.Optional(watchedTypeOrNull),
  resource_ids: Type.Optional({
    ...resourceIds,
    nullable: true,
    description: 'null, empty or omitted: all. Ids require resource_type.',
  } as typeof resourceIds),
}

export const NewRule = Type.Object(
  {
    rule_name: name,
    conditions: Type.Object(
      { utilization_threshold: threshold, ...scopeFields },
      { title: 'NewRuleConditions', ...noExtraFields },
    ),
    notification_channels: Type.Optional(channelList),
    severity: Type.Optional(severity),
  },
  { title: 'NewRule', ...noExtraFields },
)

export const RuleChange = Type.Object(
  {
    rule_name: Type.Optional(name),
    conditions: Type.Optional(
      Type.Object(
        { utilization_threshold: Type.Optional(threshold), ...scopeFields },
        { title: 'RuleConditionsChange', ...noExtraFields },
      ),
    ),
    notification_channels: Type.Optional(channelList),
    severity: Type.Optional(severity),
    is_active: Type.Optional(Type.Boolean()),
  },
  { title: 'RuleChange', minProperties: 1, ...noExtraFields },
)

/** In a view, each field is a pair: its schema, and a function that reads its value from the rule. */
const Conditions = view<NotificationRule, Call>('RuleConditions', {
  // Stored in hundredths of a percent.
  utilization_threshold: [Type.Number(), rule => rule.threshold / 100],
  resource_type: [Type.Optional(watchedType), rule => rule.resourceType ?? undefined],
  resource_ids: [
    Type.Optional(
      Type.Array(Type.String({ nullable: true }) as TSchema, {
        description: 'null: the country was deleted.',
      }),
    ),
    ({ resourceType, resourceIds: ids }, call) =>
      ids.length === 0
        ? undefined
        : ids.map(id => publicResourceId(call, resourceType ?? 'region', id)),
  ],
})

export const Rule = view<NotificationRule, Call>('Rule', {
  rule_id: [Type.String(), ({ id }, call) => uuidOf(call, 'rule', id)],
  rule_name: [Type.String(), ({ name }) => name],
  conditions: [Conditions.schema, (rule, call) => Conditions.toObject(rule, call)],
  notification_channels: [Type.Array(Type.String()), rule => rule.channels],
  severity: [severity, rule => rule.severity],
  is_active: [Type.Boolean(), ({ isActive }) => isActive],
  last_triggered: nullableTimestampField(rule => rule.lastTriggeredMs),
  created_at: timestampField(rule => rule.createdMs),
  updated_at: timestampField(rule => rule.updatedMs),
})

export const Rules = Type.Object(
  { rules: Type.Array(Rule.schema) },
  { title: 'Rules', ...noExtraFields },
)

export const RuleChanged = Type.Object(
  { success: Type.Literal(true), updated_at: Type.String(timestampOptions) },
  { title: 'RuleChanged', ...noExtraFields },
)
