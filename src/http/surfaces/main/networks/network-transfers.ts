// The field of a dry run that says where a split or merge puts the hosts, and which settings they then have.
import { Type } from '@sinclair/typebox'
import { formatAddress, formatCidr, type Impact } from '../../../../ledger/index.js'
import type { Reads } from '../../../../service/index.js'
import { stringOrNull } from '../../../answer/schema-parts.js'
import { view } from '../../../answer/view.js'
import { networkCidr } from '../views.js'
import { labelOf } from './network-labels.js'

type Transfer = Impact['transfers'][number]
type Side = Transfer['from']

const label = (key: keyof Side['labels']) =>
  [
    Type.String({ nullable: true, description: 'Its slug, whether it is inherited or not.' }),
    ({ labels }: Side, reads: Reads) =>
      labels[key] === null ? null : labelOf([`${key}=${labels[key]}`], key, reads),
  ] as const

const NetworkSettings = view<Side, Reads>('NetworkSettings', {
  cidr: [networkCidr, ({ network }) => formatCidr(network)],
  gateway: [
    stringOrNull,
    ({ network: { family, subnet } }) =>
      subnet?.gateway == null ? null : formatAddress(family, subnet.gateway),
  ],
  vlan_id: [Type.Integer({ nullable: true }), ({ network }) => network.subnet?.vlanId ?? null],
  tenant: label('tenant'),
  site: label('site'),
  role: label('role'),
  hold_hours: [Type.Integer(), ({ network }) => network.holdHours],
})

export const Transfer = view<Transfer, Reads>(
  'NetworkTransfer',
  {
    from: [NetworkSettings.schema, ({ from }, reads) => NetworkSettings.toObject(from, reads)],
    to: [NetworkSettings.schema, ({ to }, reads) => NetworkSettings.toObject(to, reads)],
    allocations: [Type.Integer(), ({ allocations }) => allocations],
    reservations: [Type.Integer(), ({ reservations }) => reservations],
    ranges: [Type.Integer(), ({ ranges }) => ranges],
  },
  { description: 'What lies in the network `from` and will lie in `to`; holds count too.' },
)
