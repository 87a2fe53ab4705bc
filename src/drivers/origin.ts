// A holder's name does not say which machine or CNI configuration made it: two hosts can have one name, and one host
// can have two configurations. A tag on the address says so, and keeps a driver from freeing or using another's address.
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import type { Api } from '../client/index.js'
import { pathExists } from '../lib/index.js'
import type { Calls } from './cluster.js'

const TAG = 'container-origin='
const IDS_PER_REQUEST = 100
/** The digest of nothing. */
export const UNKNOWN = '-'

/** Leave out `machineId` if the operator has given the host a unique name, which then outlasts a reinstallation. */
export type Origin = {
  readonly machineId?: string | undefined
  /** The name of the CNI configuration. */
  readonly configuration?: string | undefined
}

export function readMachineId(): string | undefined {
  const path = '/etc/machine-id'
  return pathExists(path) ? readFileSync(path, 'utf8').trim() : undefined
}

export function digest(text: string | undefined): string {
  return text ? createHash('sha256').update(text).digest('hex').slice(0, 12) : UNKNOWN
}

/** `container-origin=MACHINE/CONFIGURATION`, as digests. */
export function originTag({ machineId, configuration }: Origin): string {
  return `${TAG}${digest(machineId)}/${digest(configuration)}`
}

/** Only parts that both sides know can differ, so an address without the tag is everybody's. */
export function isForeign({ tags }: Pick<Api.Allocation, 'tags'>, origin: Origin): boolean {
  const partsOf = (tag = TAG) => tag.slice(TAG.length).split('/')
  const own = partsOf(originTag(origin))
  const isKnown = (part: string | undefined) => Boolean(part) && part !== UNKNOWN
  return partsOf(tags.find(tag => tag.startsWith(TAG))).some(
    (part, position) => isKnown(part) && isKnown(own[position]) && part !== own[position],
  )
}

/** @returns the names of those holders that have an address from another origin */
export async function findForeignHolders(
  calls: Calls,
  holders: readonly Api.Holder[],
  origin: Origin,
): Promise<string[]> {
  const held = holders.filter(({ kind }) => kind === 'allocation')
  const foreignIds = new Set<string>()
  for (let start = 0; start < held.length; start += IDS_PER_REQUEST) {
    const ids = held.slice(start, start + IDS_PER_REQUEST).map(({ id }) => id)
    const query = { ids: ids.join(',') }
    const allocations = await calls.call({ method: 'GET', path: '/api/v1/allocations', query })
    for (const allocation of allocations)
      if (isForeign(allocation, origin)) foreignIds.add(allocation.id)
  }
  return held.filter(({ id }) => foreignIds.has(id)).map(({ name }) => name)
}
