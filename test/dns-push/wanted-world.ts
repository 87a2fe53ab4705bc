// A server with forward and reverse zones, and what its own DNS code answers, for the tests of the wanted sets.
import type { Test } from 'tap'
import { Client } from '../../src/client/index.js'
import { resolve } from '../../src/dns/resolve.js'
import { keyOf, RECORD_TYPES, type WantedSet, wantedNames } from '../../src/dns-push/index.js'
import type { Command } from '../../src/ledger/index.js'
import type { Reads } from '../../src/service/index.js'
import { setScope } from '../ledger/dhcp-scopes.js'
import { range } from '../ledger/range-commands.js'
import { allocate, network } from '../ledger/world.js'
import { zone } from '../ledger/zone-commands.js'
import { startImportServer } from '../support/import-server.js'

export const ZONES = ['corp.example', '0.10.in-addr.arpa']
export const signal: AbortSignal = new AbortController().signal

export const host = (ip: string, hostname: string | null, networkId = 1) =>
  allocate(networkId, { ip }, { hostname })

/** net-1 is 10.0.0.0/24 and leases 10.0.0.200 to 10.0.0.209. net-2 is fd00::/64. */
export async function startZones(t: Test, commands: readonly Command[] = []) {
  const server = await startImportServer(t)
  const apply = (...list: readonly Command[]): void => {
    for (const command of list) {
      const outcome = server.gateway.apply(command)
      if (!outcome.ok) throw new Error(JSON.stringify([command, outcome.refusal]))
    }
  }
  apply(
    network('10.0.0.0/24'),
    network('fd00::/64'),
    zone('corp.example', { networks: ['10.0.0.0/16', 'fd00::/64'] }),
    zone('0.10.in-addr.arpa'),
    range(1, '10.0.0.200', '10.0.0.209'),
    setScope(1, [1]),
    ...commands,
  )
  const client = new Client({ servers: [server.harness.url] })
  const follow = (leases = false, zones = ZONES) => wantedNames(client, { zones, leases }, 0)
  return { ...server, apply, follow }
}

export function linesOf(sets: ReadonlyMap<string, WantedSet | null>): string[] {
  return Array.from(sets, ([key, set]) =>
    set === null ? `${key} gone` : `${key} ${set.ttl} ${set.values.join(' ')}`,
  ).sort()
}

/** The DNS server's authoritative answers for these names, in the form of `linesOf`. */
export function answeredLines(reads: Reads, names: Iterable<string>): string[] {
  const lines: string[] = []
  for (const name of new Set(names)) {
    const zone = reads.zones().longestFor(name)
    if (zone === null || !ZONES.includes(zone.name)) continue
    for (const type of RECORD_TYPES) {
      const { answers = [], lookedAt } = resolve({ name, type }, { reads, zone, isStale: false })
      const own = answers.filter(answer => answer.name === name && answer.type === type)
      const isFromWildcard = !name.startsWith('*') && lookedAt?.some(other => other.startsWith('*'))
      if (own[0] === undefined || isFromWildcard) continue
      const values = own.map(({ data }) => data).sort()
      lines.push(`${keyOf({ name, type })} ${own[0].ttl ?? zone.ttl} ${values.join(' ')}`)
    }
  }
  return lines.sort()
}
