// A holder's name does not say which machine or CNI configuration made it: two hosts can have one name, and one host
// can have two configurations. An address's `holder_origin` says so, and keeps a driver from freeing or using another's.
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import type { Api } from '../client/index.js'

/** The digest of nothing. */
export const UNKNOWN = '-'

export type Machine = {
  /** `/etc/machine-id`, which a clone may share with its original. */
  readonly id?: string | undefined
  /** The DMI product UUID, which a clone does not share. */
  readonly productUuid?: string | undefined
}

export type Origin = {
  /** Omit it if the operator has given the host a unique name, which then outlasts a reinstallation. */
  readonly machine?: Machine | undefined
  /** The name of the CNI configuration. */
  readonly configuration?: string | undefined
}

type OriginField = Pick<Api.Holder, 'holder_origin'>

export function readMachine(): Machine {
  return {
    id: readIfPossible('/etc/machine-id'),
    productUuid: readIfPossible('/sys/class/dmi/id/product_uuid'),
  }
}

/** Many machines have no product UUID, and only root can read it. */
function readIfPossible(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8').trim()
  } catch {
    return undefined
  }
}

export function digest(text: string | undefined): string {
  return text ? createHash('sha256').update(text).digest('hex').slice(0, 12) : UNKNOWN
}

/** An update of the kernel or firmware can change a UUID's case, and the byte order of its first three groups. */
function canonicalUuid(uuid: string): string | undefined {
  const groups = uuid.toLowerCase().split('-')
  const swapped = groups.map((group, position) =>
    position < 3 ? Buffer.from(group, 'hex').reverse().toString('hex') : group,
  )
  return [groups.join(''), swapped.join('')].sort()[0]
}

function partsOf({ machine: { id, productUuid } = {}, configuration }: Origin): string[] {
  return [id, productUuid && canonicalUuid(productUuid), configuration].map(digest)
}

/** Only parts that both sides know can differ, so an address without an origin is everybody's. */
export function isForeign({ holder_origin: stored = '' }: OriginField, origin: Origin): boolean {
  const own = partsOf(origin)
  const isKnown = (part: string | undefined) => Boolean(part) && part !== UNKNOWN
  return stored
    .split('/')
    .some((part, position) => isKnown(part) && isKnown(own[position]) && part !== own[position])
}

/** The field of a request that allocates, with the origin as `MACHINE/PRODUCT/CONFIGURATION`. */
export function originField(origin: Origin): OriginField {
  return { holder_origin: partsOf(origin).join('/') }
}

/** @param remedy how this driver's hosts get names of their own @throws if two machines would use the address */
export function requireOwnMachine(
  allocation: Api.Allocation,
  { machine }: Origin,
  { holder, remedy }: { readonly holder: string; readonly remedy: string },
): void {
  if (!isForeign(allocation, { machine })) return
  throw new Error(
    `${allocation.ip} was allocated by another machine with this host name: ${remedy}, or run ipam release --holder ${holder} if that machine is gone`,
  )
}
