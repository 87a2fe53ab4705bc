// Commands for sightings, and their result.
import { command } from '../../declarations/command.js'
import { count, maybe, oneOf, text, texts } from '../../declarations/field.js'
import { sightingSources } from '../../declarations/names.js'
import { listOf, record } from '../../declarations/record.js'

/** For the sightings and the scanned CIDRs of one command, and for a slice. */
export const SIGHTINGS_PER_COMMAND = 250

export const sightingCommands = {
  /** Reserves the free addresses among them. What lies in no network that the caller manages is ignored. */
  'sightings.record': command(140, 11, 'update', {
    vrf: text,
    sightings: listOf(record({ ip: text, mac: maybe(text), source: oneOf(sightingSources) })),
    /** CIDRs that a scan has covered, now that all its sightings are recorded. */
    scanned: texts,
  }),
  /** A slice of the network's discovered reservations and sightings; not those of the networks inside it. */
  'sightings.forget': command(141, 11, 'update', { networkId: count }),
  /** A slice of the silent reservations and old sightings. See `isSweepDue`. */
  'sightings.sweep': command(142, 11, 'cluster', {}),
}

export type SightingsResult = {
  readonly type: 'sightings'
  readonly recorded: number
  /** The addresses that were reserved now. */
  readonly reserved: readonly string[]
  readonly ignored: number
}
