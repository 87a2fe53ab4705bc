// The ledger's commands, as stored in the log. What a command does at a given command version never changes: new
// behaviour needs a new version. Values are JSON-like (numbers, strings, arrays, null). Addresses and CIDRs are
// canonical text, validated by the API layer and parsed again when the command is applied.
// `ifRevision`, unless null, refuses the command if the entity is at another revision. "The entry" is the log entry.
// A "claim" is an allocation of addresses or of a number.

import { accessCommands } from './access/commands.js'
import { alertCommands } from './alerts/commands.js'
import type { AllocationFacts } from './allocation-facts.js'
import { catalogueCommands } from './catalogue/commands.js'
import { clockCommands } from './clock/commands.js'
import { dhcpCommands } from './dhcp/commands.js'
import type { Origin } from './entities.js'
import { failureCommands } from './failures/commands.js'
import { holderCommands } from './holders/commands.js'
import { identityCommands } from './identity/commands.js'
import type { Principal } from './identity/entities.js'
import { importCommands } from './imports/commands.js'
import { jobCommands } from './jobs/commands.js'
import {
  type AddMemberCommand,
  memberCommands,
  type RemoveMemberCommand,
} from './member-commands.js'
import { networkCommands } from './network-commands.js'
import { reshapeCommands } from './networks/commands.js'
import { personalCommands } from './personal/commands.js'
import { poolCommands } from './pool-commands.js'
import { rangeCommands } from './ranges/commands.js'
import { type AnyCommandOf, command } from './records/command.js'
import { maybe, number, optional } from './records/field.js'
import { regionCommands } from './regions/commands.js'
import { reservationCommands } from './reservations/commands.js'
import { sealingCommands } from './sealed.js'
import { sightingCommands } from './sightings/commands.js'
import { webhookCommands } from './webhooks/commands.js'
import { zoneCommands } from './zones/commands.js'

/** The most steps in one bulk command, and the most items in one request. */
export const BULK_STEPS_MAX = 400
/** The most database rows that one command, or one step of a transaction, may write. */
export const COMMAND_ROWS_MAX = 1000
/** The room that history has for one log entry. Must never change, as positions are on disk. */
export const CHANGES_PER_REVISION = 4096
export type ClusterMember = {
  readonly nodeId: number
  readonly raftAddress: string
  readonly apiAddress: string
  /** Generated once per data directory. */
  readonly dataUuid: string
}

/** First command of every cluster: creates its identity. Idempotent. */
export type GenesisCommand = {
  readonly type: 'genesis'
  readonly clusterId: number
  readonly clusterUuid: string
  readonly members: readonly ClusterMember[]
}

/** Turns automatic effects (expiry, pruning, mail, webhooks) on or off. Idempotent. */
export type SwitchEffectsCommand = { readonly type: 'effects.switch'; readonly on: boolean }

export type CreateAllocationCommand = {
  readonly type: 'allocation.create'
  /** 0 if `place` tells the network. */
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
  /** Asked again under this name, it gives the same allocation. */
  readonly holder?: string
  /** The device for which the named address is held is gone. */
  readonly force?: true
}
/** Changing `mac` records the old one in `formerMacs`; setting the current MAC again clears that list. */
export type UpdateAllocationCommand = {
  readonly type: 'allocation.update'
  readonly id: number
  readonly ifRevision: number | null
  readonly set: AllocationFacts & {
    readonly hostname?: string | null
    readonly description?: string | null
    readonly tags?: readonly string[]
  }
}
export type ReleaseAllocationCommand = {
  readonly type: 'allocation.release'
  readonly id: number
  readonly ifRevision: number | null
  /** The client's reason, kept with the allocation. */
  readonly reason?: string
  /** Skips the network's hold period. Only allowed for the caller who just created the allocation. */
  readonly hold?: false
  /** The device is gone, so the address is not held for it. */
  readonly force?: true
}

/** Applies the steps in order and atomically, in one log entry. */
export type BulkCommand = {
  readonly type: 'bulk'
  readonly steps: readonly (CreateAllocationCommand | ReleaseAllocationCommand)[]
}

/** Refers to the result of an earlier step in the same transaction, by zero-based index. */
export type StepReference = { readonly step: number }
/** The command `C`, where `Field` may also be a reference to an earlier step. */
type Referring<C, Field extends keyof C> = Omit<C, Field> & {
  readonly [F in Field]: C[F] | StepReference
}

/** Edits to existing entities, allowed in transactions since version 7. */
export type EditCommand =
  | UpdateAllocationCommand
  | Described<'allocation.renew'>
  | Described<'network.update'>
  | Described<'subnet.update'>

/** A step may refer to an earlier step in place of a network, range, pool, allocation or block CIDR. */
export type TransactionStep =
  | (Omit<Described<'network.create'>, 'place'> & {
      readonly place:
        | { readonly cidr: string | StepReference }
        | { readonly parentId: number | StepReference; readonly prefixLength: number }
    })
  | (Omit<Referring<CreateAllocationCommand, 'networkId'>, 'place'> & {
      readonly place:
        | Exclude<CreateAllocationCommand['place'], { readonly rangeId: number }>
        | { readonly rangeId: number | StepReference }
    })
  | Referring<Described<'range.create'>, 'networkId'>
  | Referring<ReleaseAllocationCommand, 'id'>
  | Described<'allocation.restore'>
  | Referring<Described<'reservation.add'>, 'networkId'>
  | Described<'reservation.drop'>
  | Exclude<EditCommand, Described<'subnet.update'>>
  /** Its `id` may refer to an earlier step since version 8. */
  | Referring<Described<'subnet.update'>, 'id'>
  | Referring<Described<'pool.create'>, 'cidr'>
  | Referring<Described<'block.allocate'>, 'pool'>
  | Described<'block.release'>
  | Described<'number-pool.create'>
  | Referring<Described<'number.allocate'>, 'pool'>
  | Described<'number.release'>
  | Described<`${'vrf' | 'tag' | 'custom-field'}.${'create' | 'update' | 'delete'}`>
  | Described<'network.resize' | 'network.move' | 'network.delete' | 'subnet.create'>
  | Described<'number-pool.update' | 'number-pool.delete' | 'number.update'>
  | Described<`range.${'update' | 'delete' | 'open'}` | 'reservation.update'>
  | Described<'network.merge' | 'holder.release'>
  | Described<keyof typeof zoneCommands>
  | Described<'dhcp.set' | 'dhcp.off'>

/** Applies the steps in order and atomically, in one log entry. Each step sees the effects of earlier ones. */
export type TransactionCommand = {
  readonly type: 'transaction'
  readonly steps: readonly TransactionStep[]
}

/**
 * Proposed by the leader. Deletes a batch of the oldest history and idempotency records that exceed an age or count
 * limit (null = no count limit). The command carries the limits, so all nodes delete the same rows whatever their
 * configuration.
 */
export type PruneCommand = {
  readonly type: 'prune'
  readonly changesBeforeMs: number
  readonly changesMax: number | null
  readonly idempotencyBeforeMs: number
  readonly idempotencyMax: number | null
  readonly rowsMax: number
  /** Which ended claims to delete too. If absent, they are all kept, as before version 7. */
  readonly past?: PruneScanRange
}

/**
 * Selects released, expired and cancelled items last changed before `beforeRevision`, where retained history starts.
 * The scan of allocations starts at (`fromRevision`, `fromId`).
 */
export type PruneScanRange = {
  readonly fromRevision: number
  readonly fromId: number
  readonly beforeRevision: number
}

/** `command` takes the command's code in the log, the version that introduced it, and the types of its fields. */
const generalCommands = {
  /** The new TTL counts from the entry's time; null = never expires. */
  'allocation.renew': command(9, 1, {
    id: number,
    ifRevision: maybe(number),
    ttlMs: maybe(number),
  }),
  /** Undoes a release or expiry. The allocation keeps its id and attributes. */
  'allocation.restore': command(172, 7, {
    id: number,
    ifRevision: maybe(number),
    /** Counts from the entry's time; null = never expires; absent = keep the previous expiry. */
    ttlMs: optional(maybe(number)),
  }),
  /** Proposed by the leader. Ends up to `rowsMax` leases and holds that are due at the entry's time. */
  expire: command(12, 1, { rowsMax: number }),
  /** Proposed by the leader. Releases up to `rowsMax` claims that still belong to deleted pools. */
  sweep: command(33, 3, { rowsMax: number }),
}

/** The commands declared with `command(code, firstVersion, fields)`. The others have hand-written types above. */
export const describedCommands = {
  ...generalCommands,
  ...memberCommands,
  ...networkCommands,
  ...poolCommands,
  ...identityCommands,
  ...catalogueCommands,
  ...sealingCommands,
  ...reservationCommands,
  ...alertCommands,
  ...regionCommands,
  ...personalCommands,
  ...webhookCommands,
  ...jobCommands,
  ...clockCommands,
  ...failureCommands,
  ...importCommands,
  ...reshapeCommands,
  ...rangeCommands,
  ...accessCommands,
  ...holderCommands,
  ...zoneCommands,
  ...dhcpCommands,
  ...sightingCommands,
}
export type DescribedCommand = AnyCommandOf<typeof describedCommands>
type Described<Type extends DescribedCommand['type']> = Extract<
  DescribedCommand,
  { readonly type: Type }
>

type AnyCommand =
  | DescribedCommand
  | GenesisCommand
  | SwitchEffectsCommand
  | AddMemberCommand
  | RemoveMemberCommand
  | CreateAllocationCommand
  | UpdateAllocationCommand
  | ReleaseAllocationCommand
  | BulkCommand
  | TransactionCommand
  | PruneCommand

/** Any command, or one type of command: `Command<'vrf.create'>`. */
export type Command<Type extends AnyCommand['type'] = AnyCommand['type']> = Extract<
  AnyCommand,
  { readonly type: Type }
>

/** A client's Idempotency-Key, hashed with its scope (actor, method, path), and a hash of what it asked for. */
export type IdempotencyKey = { readonly scopeHash: string; readonly requestHash: string }

/**
 * A command as stored in the log, with the session data of the node that received it. (session, sequence) identifies it
 * permanently. `awaitedFrom` is the session's lowest sequence still awaiting a response (Raft thesis, 6.3).
 */
export type Request = {
  /** The command version; at least what `commandVersionOf` requires for this command and principal. */
  readonly version: number
  /** The node's id, and how many times its process has started. */
  readonly session: { readonly nodeId: number; readonly start: number }
  readonly sequence: number
  readonly awaitedFrom: number
  /** The caller, as recorded in history. */
  readonly origin: Origin
  /** The signed-in caller; null for anonymous requests and for commands that the cluster issues itself. */
  readonly principal: Principal | null
  readonly idempotency: IdempotencyKey | null
  readonly command: Command
}
