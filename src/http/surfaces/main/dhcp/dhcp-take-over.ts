// /api/v1/dhcp/take-over: what to know before taking over from another DHCP server.
import { type Static, Type } from '@sinclair/typebox'
import { formatCidr, type Network } from '../../../../ledger/index.js'
import { IMPORTED_TAG } from '../../../../lib/index.js'
import {
  previewTakeOver,
  Refused,
  type TakenWire,
  visitInSlices,
  wiresToTakeOver,
  withoutTheirRanges,
} from '../../../../service/index.js'
import { listOf } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { formatId } from '../../../request/ids.js'
import { type Answer, defineRoute } from '../../../route.js'
import { findRealNetwork } from '../addresses/lookups.js'
import { networkCidr, networkId } from '../views.js'
import { LeftBehind, writeLoss } from './left-behind.js'

const cidrs = (description: string) => Type.Array(Type.String(), { description })

const DhcpTakenWire = Type.Object(
  {
    network_id: networkId,
    cidr: networkCidr,
    shares_wire_with: cidrs('The imported places that its scope gets.'),
    joins: cidrs('The other scopes whose clients it then answers.'),
    left_out: cidrs('The imported places that it gets only if the request names them.'),
    would_join: cidrs('The scopes that those reach. They are served already.'),
  },
  { title: 'DhcpTakenWire' },
)

const DhcpTakeOver = Type.Object(
  {
    networks: Type.Array(Type.Object({ id: networkId, cidr: networkCidr }), {
      description:
        'Those that wait: with imported ranges or leases, or with imported settings and static addresses.',
    }),
    left_behind: listOf(LeftBehind),
    shared_wires: listOf(DhcpTakenWire),
  },
  { title: 'DhcpTakeOver' },
)

const shared = {
  method: 'GET',
  tag: 'DHCP',
  permission: 'read',
  scoped: true,
  reads: 'in-handler',
  tagged: false,
  answers: {
    200: { description: 'What waits, and what is not carried over.', schema: DhcpTakeOver },
  },
} as const

export const previewSiteTakeOver = defineRoute({
  ...shared,
  paths: ['/api/v1/dhcp/take-over'],
  id: 'previewSiteTakeOver',
  summary: 'List the networks that wait for a take-over, and what it does not carry over',
  handle: async call => {
    await call.awaitRead()
    return takeOverAnswer(call, null)
  },
})

export const previewNetworkTakeOver = defineRoute({
  ...shared,
  paths: ['/api/v1/networks/:id/dhcp/take-over'],
  id: 'previewNetworkTakeOver',
  summary: "List what a network's take-over does not carry over",
  handle: async call => {
    await call.awaitRead()
    return takeOverAnswer(call, findRealNetwork(call))
  },
})

async function takeOverAnswer({ access }: Call, only: Network | null): Promise<Answer> {
  const { waiting, losses } = await previewTakeOver(access, only)
  const networks = waiting.map(one => ({ id: formatId.network(one.id), cidr: formatCidr(one) }))
  const wires = await wiresToTakeOver(access, only ? [only] : waiting)
  const written: string[] = []
  await visitInSlices(access, losses, loss => written.push(writeLoss(loss)))
  return {
    status: 200,
    body: `{"networks":${JSON.stringify(networks)},"left_behind":[${written.join()}],"shared_wires":${JSON.stringify(wires.map(shownWire))}}`,
  }
}

function shownWire(wire: TakenWire): Static<typeof DhcpTakenWire> {
  return {
    network_id: formatId.network(wire.network.id),
    cidr: formatCidr(wire.network),
    shares_wire_with: [...wire.places],
    joins: wire.joined.map(formatCidr),
    left_out: [...wire.leftOut],
    would_join: wire.spared.map(formatCidr),
  }
}

/** @throws Refused if the take-over would leave every client without a lease */
export async function requireOldRanges({ access }: Call, network: Network): Promise<void> {
  if ((await withoutTheirRanges(access, [network])).length === 0) return
  const reason = `had DHCP ranges on the old server, and none has arrived, so no client would get a lease. The list of what is left behind says why. Correct that and import the configuration again, or add the range with the tag ${IMPORTED_TAG}. To serve only static addresses, take the ranges out of the file and import it again`
  throw new Refused({ code: 'invalid', field: 'network', value: formatCidr(network), reason })
}

export function warnOfWire({ access }: Call, { network, leftOut, spared }: TakenWire): void {
  const places = leftOut.join(', ')
  const scopes = spared.map(formatCidr).join(', ')
  access.warn([{ code: 'wire-not-joined', cidr: formatCidr(network), places, scopes }])
}

export async function warnOfLosses({ access }: Call, network: Network): Promise<void> {
  const { length: count } = (await previewTakeOver(access, network)).losses
  const list = `/api/v1/networks/${formatId.network(network.id)}/dhcp/take-over`
  if (count > 0) access.warn([{ code: 'left-behind', cidr: formatCidr(network), count, list }])
}
