// A host's address and a network's counterparts in the other family, and the warning when a write takes only one address.

import { Type } from '@sinclair/typebox'
import {
  formatAddress,
  type TransactionStep,
  WARNINGS_MAX,
  type Warning,
} from '../../../../ledger/index.js'
import {
  newNameBudget,
  otherAddressOf,
  otherFamilyNamesakesOf,
  otherFamilyNetworksOf,
} from '../../../../service/index.js'
import { hostNameRuleOf } from '../../../access/host-name-rule.js'
import { listOf } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { type CommandResult, submit } from '../../../commands/submit.js'
import { KeyCursors, keyPageParameters } from '../../../lists/key-cursors.js'
import { notFound, requireId } from '../../../request/ids.js'
import { defineRoute, type Route } from '../../../route.js'
import * as views from '../views.js'
import { findRealNetwork, networkJson } from './lookups.js'

const otherAddress = defineRoute({
  method: 'GET',
  paths: ['/api/v1/allocations/:id/other-family'],
  id: 'listOtherFamilyAddresses',
  tag: 'Allocations',
  summary: "Find a host's address of the other family",
  description:
    'One address of each family with the same VRF and full name is one host, unless their MACs or owners differ. A name that is unpublished, or that a DHCP client chose, does not count.',
  permission: 'read',
  scoped: true,
  exampleId: 'alloc-1',
  reads: true,
  answers: { 200: { description: 'One or none.', schema: listOf(views.Allocation.schema) } },
  handle: call => {
    const { reads } = call.view
    const text = call.param('id')
    const host = reads.allocation(requireId('Allocation', text)) ?? notFound('Allocation', text)
    return { status: 200, body: `[${otherAddressJson(call, host.id) ?? ''}]` }
  },
})

/** null if there is no such host, or it has no address of the other family. */
export function otherAddressJson(call: Call, id: number): string | null {
  const { reads } = call.view
  const host = reads.allocation(id)
  const other = host && otherAddressOf(host, reads, hostNameRuleOf(call))
  return other && views.Allocation.toJson(other, reads)
}

const cursors = new KeyCursors<[networkId: number]>('other-family', [0])

const otherNetworks = defineRoute({
  method: 'GET',
  paths: ['/api/v1/networks/:id/other-family'],
  id: 'listOtherFamilyNetworks',
  tag: 'Networks',
  summary: "List a network's counterparts in the other family",
  description:
    "For a network with a VLAN, those on that VLAN; a bare number counts within one site. For a site's outermost network, the site's outermost ones.",
  permission: 'read',
  scoped: true,
  exampleId: 'net-1',
  reads: true,
  query: Type.Object(keyPageParameters),
  answers: {
    200: {
      description: 'Networks of its VRF. Pages are sorted by id.',
      schema: listOf(views.Network.schema),
    },
  },
  handle: (call, { query }) => {
    const others = otherFamilyNetworksOf(findRealNetwork(call), call.view.reads)
    const { rows, headers } = cursors.page(call, query, others, ({ id }) => [id])
    return {
      status: 200,
      body: `[${rows.map(other => networkJson(call, other)).join(',')}]`,
      headers,
    }
  },
})

export const otherFamilyRoutes: readonly Route[] = [otherAddress, otherNetworks]

/** As `submit`, with a warning for each host of which the command changes, moves or releases only one address. */
export async function submitForHosts(
  call: Call,
  command: Parameters<typeof submit>[1],
  body: unknown,
  part = 0,
): Promise<CommandResult> {
  const steps = 'steps' in command ? command.steps : [command]
  // Afterwards, the two addresses may no longer be one host.
  const warnings = otherFamilyWarnings(call, steps as readonly TransactionStep[])
  // A dry run leaves `submit` by throwing, and needs these warnings too, after those of the ledger.
  return submit(call, command, body, part).finally(() => call.access.warn(warnings))
}

function otherFamilyWarnings(call: Call, steps: readonly TransactionStep[]): Warning[] {
  const ids = new Set(steps.flatMap(addressIdOf))
  const movedIds = new Set(
    steps.filter(step => step.type === 'allocation.move').flatMap(addressIdOf),
  )
  const { view } = call
  const rule = hostNameRuleOf(call)
  const budget = newNameBudget()
  const warnings: Warning[] = []
  for (const id of ids) {
    if (warnings.length === WARNINGS_MAX || budget.rows <= 0) break
    const host = view.reads.allocation(id)
    if (host === null) continue
    // After a move, the name would point to two places, whether or not its addresses count as one host.
    const others = movedIds.has(id)
      ? otherFamilyNamesakesOf(host, view.reads, budget)
      : [otherAddressOf(host, view.reads, rule, budget)]
    const other = others.find(one => one !== null && !ids.has(one.id))
    if (!other) continue
    const ip = formatAddress(other.family, other.first)
    warnings.push({ code: 'other-family-stays', name: other.hostname ?? '', ip })
  }
  return warnings
}

function addressIdOf(step: TransactionStep): number[] {
  const isOfHost =
    step.type === 'allocation.update' ||
    step.type === 'allocation.move' ||
    step.type === 'allocation.release'
  return isOfHost && typeof step.id === 'number' ? [step.id] : []
}
