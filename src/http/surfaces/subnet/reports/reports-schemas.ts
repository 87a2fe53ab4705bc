// Request and response schemas for reports.

import { Type } from '@sinclair/typebox'
import { formatCidr } from '../../../../ledger/index.js'
import type { ChangeRow } from '../../../../service/index.js'
import { largeCount } from '../../../answer/large-counts.js'
import { percentHundredths } from '../../../answer/percent.js'
import {
  noExtraFields,
  nullableTimestampSchema,
  singleLineOptions,
  stringOrNull,
  timestampOptions,
} from '../../../answer/schema-parts.js'
import { timestampField, view } from '../../../answer/view.js'
import { customFieldsResponse } from '../../../commands/address-facts.js'
import { actionNames } from '../../../history/actions.js'
import { dateSchema } from '../../../request/dates.js'
import { FILTERS_KEYWORD } from '../../../request/validation.js'
import type { RankedSubnet, SubnetTotals } from './reports-figures.js'
import type { DetailRow } from './reports-utilization.js'

const NETWORK_CHARS_MAX = 43

const count = Type.Integer({ minimum: 0 })
const percent = Type.Number({ description: 'Percent allocated, to two decimals.' })
const network = Type.String({
  ...singleLineOptions(1, NETWORK_CHARS_MAX),
  examples: ['192.168.1.0/24'],
})

const sumsNote = 'Address counts cover IPv4 only; the subnet count includes IPv6.'

export const Summary = view<SubnetTotals>(
  'Summary',
  {
    total_subnets: [count, ({ subnets }) => subnets],
    total_ips: [count, ({ total }) => total],
    allocated_ips: [count, ({ allocated }) => allocated],
    reserved_ips: [count, ({ reserved }) => reserved],
    available_ips: [count, ({ available }) => available],
    utilization: [percent, ({ allocated, total }) => percentHundredths(allocated, total)],
  },
  { description: sumsNote },
)

/** One of the fullest subnets, for the dashboard. */
export const SubnetUtilization = view<RankedSubnet>('SubnetUtilization', {
  subnet_id: [Type.Integer(), subnet => subnet.network.id],
  network: [network, subnet => formatCidr(subnet.network)],
  utilization: [percent, subnet => subnet.percent],
  total_ips: [largeCount(), ({ figures }) => figures.total],
  allocated_ips: [largeCount(), ({ figures }) => figures.allocated],
})

export const Activity = view<ChangeRow>('Activity', {
  action: [
    Type.String({ examples: ['allocate'] }),
    // `office` is the action's name in this API.
    ({ action }) => actionNames[action].office.toLowerCase(),
  ],
  ip_address: [Type.String(), ({ before, after }) => String((after ?? before)?.ip ?? '')],
  user: [Type.String(), ({ origin }) => origin.actor],
  timestamp: timestampField(({ timeMs }) => timeMs),
})

export const Dashboard = Type.Object(
  {
    summary: Summary.schema,
    subnet_utilization: Type.Array(SubnetUtilization.schema, { description: 'The fullest ones.' }),
    recent_activities: Type.Array(Activity.schema, {
      description: 'Recent address changes, latest first.',
    }),
  },
  { title: 'Dashboard', ...noExtraFields },
)

export const SubnetDetail = view<DetailRow>('SubnetDetail', {
  subnet_id: [Type.Integer(), row => row.network.id],
  network: [network, row => formatCidr(row.network)],
  total_ips: [largeCount(), ({ figures }) => figures.total],
  allocated_ips: [largeCount(), ({ figures }) => figures.allocated],
  reserved_ips: [largeCount(), ({ figures }) => figures.reserved],
  available_ips: [largeCount(), ({ figures }) => figures.available],
  utilization_rate: [percent, ({ figures }) => percentHundredths(figures.allocated, figures.total)],
  allocated_in_period: [count, ({ periodCounts }) => periodCounts.allocated],
  released_in_period: [count, ({ periodCounts }) => periodCounts.released],
})

export const UtilizationSummary = Type.Object(
  {
    ...Summary.schema.properties,
    start_date: dateSchema,
    end_date: dateSchema,
    allocated_in_period: count,
    released_in_period: count,
  },
  { title: 'UtilizationSummary', description: sumsNote, ...noExtraFields },
)

export const Trend = Type.Object(
  { date: dateSchema, allocated: count, released: count },
  {
    title: 'Trend',
    description: 'Allocations started and allocations ended that day, each counted once.',
    ...noExtraFields,
  },
)

export const UtilizationReport = Type.Object(
  {
    subnet_details: Type.Array(SubnetDetail.schema),
    summary: UtilizationSummary,
    allocation_trends: Type.Array(Trend),
  },
  { title: 'UtilizationReport', ...noExtraFields },
)

export const InventoryEntry = Type.Object(
  {
    ip_address: Type.String(),
    end_ip_address: Type.String({
      nullable: true,
      description: 'Last address of a range or block.',
    }),
    subnet_id: Type.Integer(),
    subnet_network: network,
    status: Type.String({ enum: ['allocated', 'conflict', 'reserved'] }),
    mac_address: stringOrNull,
    hostname: stringOrNull,
    device_type: stringOrNull,
    location: stringOrNull,
    assigned_to: stringOrNull,
    description: stringOrNull,
    tags: Type.Array(Type.String()),
    custom_fields: customFieldsResponse,
    allocated_at: nullableTimestampSchema,
    created_at: Type.String(timestampOptions),
  },
  { title: 'InventoryEntry', ...noExtraFields },
)

export const InventoryReport = Type.Object(
  { ip_addresses: Type.Array(InventoryEntry), total_count: count },
  { title: 'InventoryReport', ...noExtraFields },
)

export type Format = 'json' | 'csv' | 'pdf'
const format = Type.Unsafe<Format>(Type.String({ enum: ['json', 'csv', 'pdf'] }))
/** The `format` query parameter. */
export const formatParam = Type.Optional(
  Type.Unsafe<Format>({ ...format, description: 'Default: json.' }),
)

const subnetId = Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER })
export type InventoryStatus = 'allocated' | 'reserved'
const status = Type.Unsafe<InventoryStatus>(
  Type.String({
    enum: ['allocated', 'reserved'],
    description: 'allocated includes conflicts; reserved includes held addresses.',
  }),
)

export const utilizationFilters = {
  subnet_id: Type.Optional(subnetId),
  start_date: Type.Optional({ ...dateSchema, description: 'Default: 30 days before end_date.' }),
  end_date: Type.Optional({ ...dateSchema, description: 'Default: today (UTC).' }),
}
export const inventoryFilters = {
  subnet_id: Type.Optional(subnetId),
  status: Type.Optional(status),
}

export const ReportExportRequest = Type.Object(
  {
    report_type: Type.Unsafe<'utilization' | 'inventory'>(
      Type.String({ enum: ['utilization', 'inventory'] }),
    ),
    format,
    filters: Type.Optional(
      Type.Object(
        { ...utilizationFilters, ...inventoryFilters },
        {
          title: 'ExportFilters',
          description: 'start_date and end_date apply to utilization, status to inventory.',
          // Makes an empty string count as an absent field.
          [FILTERS_KEYWORD]: true,
          ...noExtraFields,
        },
      ),
    ),
  },
  { title: 'ExportOrder', ...noExtraFields },
)
