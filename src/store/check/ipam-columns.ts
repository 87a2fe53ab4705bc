// Column rules for regions, per-user data, webhooks and jobs: valid JSON and codes, and consistency between rows. A
// region is a 10.X.Y.0/24 network, and each country owns a range of X.
import {
  DELIVERY_ATTEMPTS_MAX,
  deliveryEventCodes,
  type NameCodes,
  notificationSeverities,
  reservationStatuses,
  resourceTypes,
  tagOperations,
  webhookFormats,
} from '../../ledger/index.js'
import { type ColumnRule, invalidJsonSql } from './column-rule.js'

const ADDRESS_BYTES = 16
const REGION = resourceTypes.codeOf('region')
// SQL conditions on a resource type's code. The codes are in the order country, region, host.
const COUNTRY_OR_REGION = `BETWEEN 0 AND ${REGION}`
const REGION_OR_HOST = `BETWEEN ${REGION} AND ${resourceTypes.codeOf('host')}`

const isUnknown = (column: string, codes: Pick<NameCodes<string>, 'highest'>) =>
  `${column} NOT BETWEEN 0 AND ${codes.highest}`

const reservationColumns: readonly ColumnRule[] = ['reservations', 'past_reservations'].map(
  table => ({
    table,
    noun: 'Reservation',
    message: 'is for neither an address nor a CIDR',
    violation: `family NOT IN (4, 6) OR length(first) <> ${ADDRESS_BYTES}
      OR prefix_length NOT BETWEEN 0 AND iif(family = 4, 31, 127)`,
  }),
)

const personalColumns: readonly ColumnRule[] = [
  {
    table: 'comments',
    noun: 'Comment',
    message: 'is about neither a region nor a host',
    violation: `resource_type NOT ${REGION_OR_HOST}`,
  },
  {
    table: 'shares',
    noun: 'Share',
    message: 'is of an unknown type of resource',
    violation: isUnknown('resource_type', resourceTypes),
  },
  {
    table: 'preferences',
    noun: 'User',
    key: 'user_id',
    violation: invalidJsonSql('document', 'object'),
    message: 'has preferences that are not an object',
  },
  {
    table: 'saved_filters',
    noun: 'Filter',
    violation: invalidJsonSql('criteria', 'object'),
    message: 'has criteria that are not an object',
  },
  {
    table: 'notifications',
    noun: 'Notification',
    message: 'has an unknown code',
    violation: `${isUnknown('severity', notificationSeverities)}
      OR ${isUnknown('resource_type', resourceTypes)}`,
  },
  {
    table: 'notification_rules',
    noun: 'Rule',
    violation: `${invalidJsonSql('resource_ids', 'array')} OR ${invalidJsonSql('channels', 'array')}
      OR ${isUnknown('severity', notificationSeverities)} OR resource_type NOT ${COUNTRY_OR_REGION}`,
    message: 'has lists or codes that cannot be read',
  },
  {
    // A crossing records that a country or region has been reported for reaching a rule's threshold.
    table: 'crossings',
    key: 'rule_id',
    noun: 'A crossing of rule',
    violation: `resource_type NOT ${COUNTRY_OR_REGION}`,
    message: 'is for neither a country nor a region',
  },
]

const webhookAndJobColumns: readonly ColumnRule[] = [
  {
    table: 'webhooks',
    noun: 'Webhook',
    violation: invalidJsonSql('events', 'array'),
    message: 'has events that are not a list',
  },
  {
    table: 'webhooks',
    noun: 'Webhook',
    violation: isUnknown('format', webhookFormats),
    message: 'has an unknown format',
  },
  {
    table: 'delivery_attempts',
    noun: 'Attempt',
    message: 'is of an unknown event',
    violation: isUnknown('event', deliveryEventCodes),
  },
  {
    table: 'jobs',
    noun: 'Job',
    message: 'has lists or codes that cannot be read',
    violation: `${['tags', 'items', 'outcomes'].map(column => invalidJsonSql(column, 'array')).join(' OR ')}
      OR ${isUnknown('operation', tagOperations)} OR resource_type NOT ${REGION_OR_HOST}`,
  },
]

/** Rules that row decoding relies on. */
export const ipamColumns: readonly ColumnRule[] = [
  ...reservationColumns,
  {
    table: 'past_reservations',
    noun: 'Reservation',
    violation: `status NOT BETWEEN 1 AND ${reservationStatuses.highest}`,
    message: 'has ended and has an unknown status',
  },
  ...personalColumns,
  ...webhookAndJobColumns,
]

/** Rules for rows that decode but hold inconsistent values. Checking the history would not reveal these. */
export const ipamConsistencyRules: readonly ColumnRule[] = [
  {
    table: 'countries',
    noun: 'Country',
    message: 'has an invalid or overlapping X range',
    violation: `x_first NOT BETWEEN 0 AND 255 OR x_last NOT BETWEEN x_first AND 255 OR EXISTS (
      SELECT 1 FROM countries AS other WHERE other.id <> countries.id
        AND other.x_first <= countries.x_last AND countries.x_first <= other.x_last)`,
  },
  {
    table: 'networks',
    message: 'is a region with the same name as another region with the same X octet',
    // Byte 14 of the 16-byte address is X.
    violation: `id IN (SELECT max(id) FROM networks WHERE region_name IS NOT NULL
      GROUP BY substr(first, 14, 1), region_name HAVING count(*) > 1)`,
  },
  {
    table: 'webhooks',
    noun: 'Webhook',
    message: 'has seen a revision beyond the applied index',
    // `seen_revision` is how far into the history the webhook's deliveries have got.
    violation: 'seen_revision > (SELECT applied_index FROM state)',
  },
  {
    table: 'pending_deliveries',
    key: 'webhook_id',
    noun: 'A delivery of webhook',
    violation: `attempts NOT BETWEEN 1 AND ${DELIVERY_ATTEMPTS_MAX - 1}
      OR webhook_id NOT IN (SELECT id FROM webhooks WHERE active = 1)`,
    message: 'is pending, but its webhook is not active or its attempt count is invalid',
  },
  {
    table: 'jobs',
    noun: 'Job',
    message: 'has a number of results that does not match its status',
    violation: `iif(completed_ms IS NULL, json_array_length(outcomes) >= json_array_length(items),
      json_array_length(outcomes) <> json_array_length(items))`,
  },
]
