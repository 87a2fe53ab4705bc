// What an import does, a step for each row that changes something, and how it is taken back.
import type { Command, CreateAllocationCommand, UpdateAllocationCommand } from '../commands.js'
import type { Refusal } from '../outcomes.js'

/** Goes to the most specific network at its address, which an earlier step may have made. */
export type ClaimStep = Pick<CreateAllocationCommand, 'type' | 'place' | 'facts'> & {
  readonly vrf: string
  /** Absent here and below: null, or none. */
  readonly hostname?: string
  readonly description?: string
  readonly tags?: readonly string[]
  /** When it ends by itself, ms since 1970. */
  readonly expiresMs?: number
}
/** A block at the very place where another cluster gave it out. */
export type BlockStep = Omit<ClaimStep, 'type' | 'place'> & {
  readonly type: 'block.place'
  readonly network: string
  readonly cidr: string
}
/** Of an address in a network, or of a CIDR anywhere. */
export type ReserveStep = Pick<Command<'reservation.add'>, 'type' | 'uid'> & {
  readonly vrf: string
  readonly reason?: string
  readonly expiresMs?: number
  /** A user's name; absent: whoever imports. */
  readonly holder?: string
} & ({ readonly ip: string } | { readonly cidr: string })
export type NetworkStep = Command<'subnet.create'> & {
  readonly holdHours?: number
  readonly pool?: Pick<Command<'pool.create'>, 'name' | 'strategy' | 'description'>
}
export type ImportCommand =
  | Command<'vrf.create'>
  | NetworkStep
  | Command<'subnet.update'>
  | UpdateAllocationCommand
  | Command<'number-pool.create'>
  | Command<'number.allocate'>
  | ClaimStep
  | BlockStep
  | ReserveStep

/** `row`: its place among the rows of the import, from 0 on. */
export type ImportStep = { readonly row: number; readonly command: ImportCommand }

export type MadeKind = 'vrf' | 'network' | 'allocation' | 'reservation' | 'number-pool'
/** What was done for one row; it is taken back while the thing has the revision that it got then. */
export type Doing = { readonly revision: number } & (
  | { readonly made: MadeKind; readonly id: number }
  | { readonly made: 'number'; readonly poolId: number; readonly value: number }
  | { readonly back: Command<'subnet.update'> | UpdateAllocationCommand }
)
export type ImportDeed = { readonly row: number } & Doing
/** Of rows that came out otherwise than planned. `type`: of the step. */
export type ImportNews = {
  readonly refused: readonly (readonly [row: number, type: StepType, refusal: Refusal])[]
  /** What was to be made was there already when its turn came. */
  readonly same: readonly (readonly [row: number, type: StepType])[]
  /** They were not taken back, and why. */
  readonly kept: readonly (readonly [row: number, refusal: Refusal])[]
}
type StepType = ImportCommand['type']

export const noNews: ImportNews = { refused: [], same: [], kept: [] }
