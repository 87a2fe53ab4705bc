// Commands for allocations.

import type { AllocationFacts } from '../../core/allocation-facts.js'
import { allocationFacts, factFields } from '../../core/allocation-facts.js'
import { NetworkChoice } from '../../core/choice/terms.js'
import { byValue, command, PLAIN, packedByHand, plain, since } from '../../declarations/command.js'
import {
  CHOICE_VERSION,
  ENDING_VERSION,
  HOLDER_REQUEST_VERSION,
  HOLDER_VERSION,
  MODEL_VERSION,
  PROMISE_VERSION,
} from '../../declarations/command-versions.js'
import { flag, ids, maybe, number, optional, text, texts } from '../../declarations/field.js'
import { changes, part, type ValueOf } from '../../declarations/record.js'

export type CreateAllocationCommand = {
  readonly type: 'allocation.create'
  /** 0 if `place` or `among` determines the network. */
  readonly networkId: number
  readonly place: /** The lowest `count` consecutive free addresses. */
    | { readonly count: number }
    /** A specific address. */
    | { readonly ip: string }
    /** The lowest free aligned block. */
    | { readonly prefixLength: number }
    /** All of these addresses, both ends included. */
    | { readonly first: string; readonly last: string }
    /** The lowest free address of that range. */
    | { readonly rangeId: number }
    /** A specific address, in whichever network of the VRF has it. With `outside`, it need not be in any. */
    | { readonly vrf: string; readonly address: string; readonly outside: boolean }
  readonly hostname: string | null
  readonly description: string | null
  readonly tags: readonly string[]
  /** Expiry counts from the entry's time; null = never. */
  readonly ttlMs: number | null
  readonly facts?: AllocationFacts
  /** A name chosen by the client. Repeating the request with the same name returns the same allocation. */
  readonly holder?: string
  /** With `holder` and without `ttlMs`: removes the expiry of the allocation that the holder already has. */
  readonly permanent?: true
  /** Declares that the device for which the requested address is on hold is gone, so that the hold may end early. */
  readonly force?: true
  /** Allocates in the first of these networks that has room. It is valid only with `count` or `prefixLength`. */
  readonly among?: NetworkChoice
}

/** Changing `mac` records the old one in `formerMacs`; setting the current MAC again clears that list. */
export type UpdateAllocationCommand = {
  readonly type: 'allocation.update'
  readonly id: number
  readonly ifRevision: number | null
  readonly set: ValueOf<typeof set>
  /** Declares that the device with the old MAC is gone, so another may have the address during its DHCP promise. */
  readonly force?: true
}

export type ReleaseAllocationCommand = {
  readonly type: 'allocation.release'
  readonly id: number
  readonly ifRevision: number | null
  /** The client's reason, kept with the allocation. */
  readonly reason?: string
  /** Skips the network's hold period. Only allowed for the caller who just created the allocation. */
  readonly hold?: false
  /** Declares that nobody uses the address: it ends for all its holders, and is not held for a DHCP client. */
  readonly force?: true
  /** Ends only this holder's share. The other fields take effect if it is the last holder. */
  readonly holder?: string
}

/** Applies the steps in order and atomically, in one log entry. */
export type BulkCommand = {
  readonly type: 'bulk'
  readonly steps: readonly (CreateAllocationCommand | ReleaseAllocationCommand)[]
}

const set = changes({ hostname: maybe(text), description: maybe(text), tags: texts, ...factFields })

const versionOfPlace = (place: CreateAllocationCommand['place']) => {
  if ('rangeId' in place || 'address' in place) return MODEL_VERSION
  return 'first' in place ? 7 : 1
}

export const allocationCommands = {
  'allocation.create': packedByHand<CreateAllocationCommand>(7, 1, 'allocate', {
    ...plain('networkId', 'hostname', 'description', 'tags', 'ttlMs'),
    place: byValue(versionOfPlace, PLAIN),
    facts: since(5, allocationFacts),
    holder: since(HOLDER_VERSION, PLAIN),
    force: since(PROMISE_VERSION, PLAIN),
    among: since(CHOICE_VERSION, part(NetworkChoice)),
    permanent: since(HOLDER_REQUEST_VERSION, PLAIN),
  }).asStep(3),
  'allocation.update': packedByHand<UpdateAllocationCommand>(8, 1, 'update', {
    ...plain('id', 'ifRevision'),
    set,
    force: since(ENDING_VERSION, PLAIN),
  }).asStep(7),
  'allocation.release': packedByHand<ReleaseAllocationCommand>(10, 1, 'release', {
    ...plain('id', 'ifRevision'),
    reason: since(5, PLAIN),
    hold: since(7, PLAIN),
    force: since(PROMISE_VERSION, PLAIN),
    holder: since(HOLDER_REQUEST_VERSION, PLAIN),
  }).asStep(3),
  bulk: packedByHand<BulkCommand>(11, 1, 'steps', plain('steps')),
  /** The new TTL counts from the entry's time; null = never expires. */
  'allocation.renew': command(9, 1, 'allocate', {
    id: number,
    ifRevision: maybe(number),
    ttlMs: maybe(number),
  }).asStep(7),
  /** Undoes a release or expiry. The allocation keeps its id and attributes. */
  'allocation.restore': command(172, 7, 'allocate', {
    id: number,
    ifRevision: maybe(number),
    /** Counts from the entry's time; null = never expires; absent = keep the previous expiry. */
    ttlMs: optional(maybe(number)),
  }).asStep(7),
  /**
   * With `rangeId`, moves the allocation to that range's next free address. Otherwise, with `networkId`, it moves to
   * `ip` in that network, or to the network's next free address if `ip` is null. With neither, it moves to `ip`.
   */
  'allocation.move': command(290, 17, 'allocate', {
    id: number,
    ifRevision: maybe(number),
    ip: maybe(text),
    /** The VRF in which to look up `ip`; null means the allocation's own VRF. */
    vrf: maybe(text),
    networkId: maybe(number),
    rangeId: maybe(number),
    /** Lets the host take the gateway's address, or one that the caller has reserved. */
    force: since(ENDING_VERSION, optional(flag)),
  }).asStep(17),
  /** Transfers the NAT links of the ended allocation `fromId` to this allocation. It is used to undo a move. */
  'allocation.relink': command(291, 18, 'allocate', { id: number, fromId: number }).asStep(18),
  /** Proposed by the leader. If a listed allocation's VRF differs from its network's, it moves to the network's VRF. */
  'allocations.repair': command(201, 9, 'cluster', { ids }),
}
