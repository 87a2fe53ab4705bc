// One kind of traffic between nodes. The first byte of an input selects the kind.
import type { Outcome } from '../target.js'

export type Part = {
  readonly seeds: readonly Uint8Array[]
  run(input: Buffer): Outcome | Promise<Outcome>
}

export const PEER_ID = 1
export const OWN_ID = 2
export const ENDPOINTS = { from: PEER_ID, to: OWN_ID } as const
