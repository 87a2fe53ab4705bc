// Builders of the commands for sightings.
import type { Command, SightingSource } from '../../src/ledger/index.js'

type Report = Command<'sightings.record'>

export function seen(ip: string, mac: string | null = null, source: SightingSource = 'ping') {
  return { ip, mac, source }
}

export function report(
  sightings: Report['sightings'],
  scanned: string[] = [],
  vrf = 'default',
): Report {
  return { type: 'sightings.record', vrf, sightings, scanned }
}

export function forget(networkId: number): Command {
  return { type: 'sightings.forget', networkId }
}

export const SWEEP: Command = { type: 'sightings.sweep' }
