// /api/v1/networks/{id}/resize, split, merge and move: reshapes a network in use while keeping its allocations.

import { type TObject, type TProperties, Type } from '@sinclair/typebox'
import {
  type CarriedKind,
  carriedKinds,
  type ReshapeCommand,
  SPLIT_PARTS_MAX,
} from '../../../../ledger/index.js'
import {
  enumSchemaOf,
  listOf,
  noExtraFields,
  singleLineOptions,
} from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { expectNetwork, submit } from '../../../commands/submit.js'
import { requireId } from '../../../request/ids.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { networkJson } from '../addresses/lookups.js'
import { dryRunField } from '../schemas.js'
import * as views from '../views.js'
import { answerDryRun, DryRun, dryRunQuery } from './network-dry-run.js'
import { ifMatchNetwork } from './networks.js'

const tag = 'Networks'
const refusalNote =
  'Refused, with no changes, if an address in use would be left without a network or become an unusable first or last address.'

type TargetNetwork = { readonly id: number; readonly ifRevision: number | null }

type Input = {
  readonly query: { readonly dry_run?: boolean }
  readonly body: {
    readonly dry_run?: boolean
    readonly carry?: readonly CarriedKind[]
    readonly leave_zones?: boolean
  }
}

const commonFields = {
  ...dryRunField,
  carry: Type.Optional(
    Type.Array(enumSchemaOf(carriedKinds), {
      maxItems: carriedKinds.names.length,
      description:
        'Zones and grants that name the old CIDR follow the network, and missing reverse zones are made. Grants need an admin. If one cannot follow, nothing changes. Zones follow a network that grows or moves even if they are not listed.',
    }),
  ),
  leave_zones: Type.Optional(
    Type.Boolean({
      description:
        'Zones follow only if `carry` lists them, and hosts may lose their DNS names. Without it, such a loss is refused.',
    }),
  ),
}

function bodySchema<Fields extends TProperties>(
  title: string,
  fields: Fields,
): TObject<Fields & typeof commonFields> {
  return Type.Object({ ...fields, ...commonFields }, { title, ...noExtraFields })
}

const updatedNetwork = {
  200: {
    description: 'The updated network, or with dry_run what would happen.',
    schema: Type.Union([views.Network.schema, DryRun.schema]),
  },
}

const resizeNetwork = defineRoute({
  method: 'POST',
  paths: ['/api/v1/networks/:id/resize'],
  id: 'resizeNetwork',
  tag,
  summary: 'Make a network larger or smaller',
  description: `The new CIDR must contain the old one or lie within it. A network that grows takes over its parent's entries in that range, but an IP pool grows only into free space, and takes its grants along. ${refusalNote}`,
  permission: 'update',
  scoped: true,
  conditional: true,
  query: dryRunQuery,
  example: { cidr: '10.0.0.0/23' },
  body: bodySchema('Resize', { cidr: Type.String({ examples: ['10.0.0.0/23'] }) }),
  answers: updatedNetwork,
  handle: (call, input) =>
    submitReshape(call, input, target => ({
      type: 'network.resize',
      ...target,
      cidr: input.body.cidr,
    })),
})

const splitNetwork = defineRoute({
  method: 'POST',
  paths: ['/api/v1/networks/:id/split'],
  id: 'splitNetwork',
  tag,
  summary: 'Split a network into equal parts',
  description: `At most ${SPLIT_PARTS_MAX} parts. The first keeps the id, and all inherit the network's attributes. ${refusalNote}`,
  permission: 'update',
  scoped: true,
  conditional: true,
  query: dryRunQuery,
  example: { prefix_length: 24 },
  body: bodySchema('Split', { prefix_length: Type.Integer({ minimum: 1, maximum: 128 }) }),
  answers: {
    200: {
      description: 'The parts, in address order, or with dry_run what would happen.',
      schema: Type.Union([listOf(views.Network.schema), DryRun.schema]),
    },
  },
  handle: (call, input) => {
    const prefixLength = input.body.prefix_length
    return submitReshape(call, input, target => ({
      type: 'network.split',
      ...target,
      prefixLength,
    }))
  },
})

const mergeNetworks = defineRoute({
  method: 'POST',
  paths: ['/api/v1/networks/:id/merge'],
  id: 'mergeNetworks',
  tag,
  summary: 'Merge networks into one',
  description: `This network grows to the smallest CIDR that covers them all, keeps its id, and takes the attributes that only the others have; those are deleted. Refused if the networks differ in a label or another attribute. ${refusalNote}`,
  permission: 'update',
  scoped: true,
  conditional: true,
  query: dryRunQuery,
  example: { with: ['net-2'] },
  body: bodySchema('Merge', {
    with: Type.Array(Type.String({ examples: ['net-2'] }), {
      minItems: 1,
      maxItems: SPLIT_PARTS_MAX,
    }),
  }),
  answers: updatedNetwork,
  handle: (call, input) => {
    const others = input.body.with.map(text => requireId('Network', text))
    return submitReshape(call, input, target => ({ type: 'network.merge', ...target, others }))
  },
})

const moveNetwork = defineRoute({
  method: 'POST',
  paths: ['/api/v1/networks/:id/move'],
  id: 'moveNetwork',
  tag,
  summary: 'Move a network to another VRF',
  description:
    'Its child networks and addresses move too. Refused if any of its range is in use in the target VRF.',
  permission: 'update',
  scoped: true,
  conditional: true,
  query: dryRunQuery,
  example: { vrf: 'default' },
  body: bodySchema('Move', {
    vrf: Type.String({ ...singleLineOptions(1, 100), examples: ['guest'] }),
  }),
  answers: updatedNetwork,
  handle: (call, input) =>
    submitReshape(call, input, target => ({
      type: 'network.move',
      ...target,
      vrf: input.body.vrf,
    })),
})

async function submitReshape(
  call: Call,
  { query, body }: Input,
  commandOf: (target: TargetNetwork) => ReshapeCommand,
): Promise<Answer> {
  const { carry = [] } = body
  const leavesZones = body.leave_zones === true
  const command = {
    ...commandOf(await targetOf(call)),
    ...(carry.length > 0 && { carry }),
    ...(leavesZones && { leavesZones }),
  }
  const write = () => submit(call, command, body)
  if (query.dry_run || body.dry_run) return answerDryRun(call, command, write)
  const { result, headers } = await write()
  if (result.type === 'transaction') {
    const parts = result.results.map(part => networkJson(call, expectNetwork(part)))
    return { status: 200, body: `[${parts.join(',')}]`, headers }
  }
  const network = expectNetwork(result)
  headers.push('ETag', `"${network.revision}"`)
  return { status: 200, body: networkJson(call, network), headers }
}

async function targetOf(call: Call): Promise<TargetNetwork> {
  return { id: requireId('Network', call.param('id')), ifRevision: await ifMatchNetwork(call) }
}

export const networkReshapeRoutes: readonly Route[] = [
  resizeNetwork,
  splitNetwork,
  mergeNetworks,
  moveNetwork,
]
