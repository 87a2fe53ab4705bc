// Collects the clock offset and disk usage of each member that responds in time.

import { Type } from '@sinclair/typebox'
import type { NodeFacts } from '../../../service/index.js'
import type { ViewFields } from '../../answer/view.js'
import type { Call } from '../../call.js'

const RESPONSE_TIMEOUT_MS = 500
/** The first command version (a node's protocol level) that supports this query. */
const MACHINE_QUERY_VERSION = 7
/** Members that have been silent for longer than this are not queried. */
const HEARD_WITHIN_MS = 3_000

type Machine = {
  /** What the node reported about its machine; undefined if it did not respond. */
  readonly facts: NodeFacts | undefined
  /** Time since this node last heard from it; null if never. */
  readonly heardMs: number | null
  /** Median clock offset across the nodes. */
  readonly medianMs: number
}

export type Machines = { of(nodeId: number): Machine }

export const machineFields: ViewFields<{ readonly machine: Machine }> = {
  name: [
    Type.String({
      nullable: true,
      description:
        'Machine name. This and the following fields are null if the node has not responded.',
    }),
    ({ machine }) => machine.facts?.name ?? null,
  ],
  heard_ms: [
    Type.Integer({
      nullable: true,
      description: 'Time since the queried node last heard from it.',
    }),
    ({ machine: { heardMs } }) => (heardMs === null ? null : Math.round(heardMs)),
  ],
  clock_offset_ms: [
    Type.Integer({ nullable: true, description: 'Clock offset from the median of all nodes.' }),
    ({ machine: { facts, medianMs } }) =>
      facts === undefined ? null : facts.clockAheadMs - medianMs,
  ],
  disk_used_bytes: [
    Type.Integer({ nullable: true, description: 'Space used on its data disk.' }),
    ({ machine }) => machine.facts?.diskUsedBytes ?? null,
  ],
  disk_total_bytes: [
    Type.Integer({ nullable: true }),
    ({ machine }) => machine.facts?.diskTotalBytes ?? null,
  ],
}

export async function collectMachineStats(
  { app }: Call,
  nodeIds: readonly number[],
): Promise<Machines> {
  const { cluster, service } = app
  const heardMs = (nodeId: number) =>
    nodeId === cluster.nodeId ? 0 : cluster.msSinceHeardFrom(nodeId)
  const queriedIds = nodeIds.filter(nodeId => {
    if (nodeId === cluster.nodeId) return true
    const supportsQuery =
      (cluster.softwareVersionOf(nodeId)?.commandVersion ?? 0) >= MACHINE_QUERY_VERSION
    return supportsQuery && (heardMs(nodeId) ?? Number.POSITIVE_INFINITY) <= HEARD_WITHIN_MS
  })
  const facts = await service.memberFacts(queriedIds, RESPONSE_TIMEOUT_MS)
  const medianMs = medianClockOffset([...facts.values()])
  return { of: nodeId => ({ facts: facts.get(nodeId), heardMs: heardMs(nodeId), medianMs }) }
}

/** Offsets are relative to the median, so that a single wrong clock stands out. */
function medianClockOffset(facts: readonly NodeFacts[]): number {
  const sorted = facts.map(({ clockAheadMs }) => clockAheadMs).sort((a, b) => a - b)
  return sorted[Math.floor((sorted.length - 1) / 2)] ?? 0
}
