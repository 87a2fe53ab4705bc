// Part of the script for the golden log: a member takes no name from a host outside the zone (command version 21).
import { grant } from '../../ledger/granted.js'
import { allocate, moveHost, network } from '../../ledger/world.js'
import { editZone, rename, zone } from '../../ledger/zone-commands.js'
import type { GoldenScript } from '../golden-script.js'

const ZONE = 'owners.example'

export function nameOwners(script: GoldenScript): void {
  const covered = script.runAndGetId(network('198.19.236.0/26'))
  const later = script.runAndGetId(network('198.19.236.64/26'))
  const dmz = script.runAndGetId(network('198.19.236.128/26'))
  script.run(zone(ZONE, { networks: ['198.19.236.0/26'] }))
  const account = { type: 'service-account.create', username: 'namer', role: 'member' } as const
  const userId = script.runAndGetId(account)
  const member = script.signedIn(userId)
  script.run(grant(userId, 'allocate', '198.19.236.0/25'))
  const host = (networkId: number, hostname: string) =>
    allocate(networkId, { count: 1 }, { hostname })

  script.run(host(dmz, `pay.${ZONE}`))
  const id = script.runAndGetId(host(covered, 'pay'), member)
  const moved = script.runAndGetId(host(later, 'pay'), member)
  script.run(host(later, 'pay'), member)
  script.run(moveHost(moved, { networkId: covered }))
  script.run(editZone(ZONE, { networks: ['198.19.236.0/25'] }))
  script.run(rename(id, 'pay'))
  script.restart()
  script.run(rename(id, 'own'), member)
  script.run({ ...rename(id, 'pay'), set: { hostname: 'pay', namedBy: 0 } })
}
