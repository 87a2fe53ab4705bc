// Part of the script for the golden log: DNS zones, records, and names that grants guard (command version 11).
import { grant } from '../../ledger/granted.js'
import { allocate, network, release } from '../../ledger/world.js'
import {
  deleteRecord,
  deleteZone,
  editZone,
  record,
  rename,
  zone,
} from '../../ledger/zone-commands.js'
import type { GoldenScript } from '../golden-script.js'

export function zones(script: GoldenScript): void {
  const servers = script.runAndGetId(network('100.92.0.0/24'))
  const guests = script.runAndGetId(network('100.92.1.0/24'))
  const web = script.runAndGetId(allocate(servers, { count: 1 }, { hostname: 'Web' }))
  const id = script.runAndGetId(zone('Corp.Example.', { networks: ['100.92.0.0/16'] }))
  const steps = [zone('100.92.0.0/16'), record('www', 'CNAME', 'web'), record('@', 'MX', '10 web')]
  script.run({ type: 'transaction', steps })
  script.expectRefusal('cname-conflict', record('www', 'TXT', 'hello'))
  script.expectRefusal('zone-has-records', deleteZone('corp.example'))
  const secondaries = ['100.92.0.53', '[fd00::53]:5353']
  script.run(editZone('corp.example', { secondaries, tsigKey: 'transfer', tsigSecret: 'c2VjcmV0' }))
  const sealedId = `${id} ${script.entries.length}`
  script.run({ type: 'secret.seal', what: 'tsig', id: sealedId, sealed: 'sealed.1.a.b' })
  script.restart()

  const userId = script.runAndGetId({
    type: 'service-account.create',
    username: 'guests',
    role: 'member',
  })
  const asGuests = script.signedIn(userId)
  script.run(grant(userId, 'allocate', '100.92.1.0/24'))
  const guest = script.runAndGetId(allocate(guests, { count: 1 }, { hostname: 'tv' }), asGuests)
  script.expectRefusal('dns-name-taken', rename(guest, 'web.corp.example'), asGuests)
  script.expectRefusal('zone-not-found', record('*.tv', 'A', '100.92.1.1'), asGuests)
  script.run(grant(userId, 'manage', { kind: 'zone', id, cidr: null }))
  script.run(
    deleteRecord(script.runAndGetId(record('*.tv', 'A', '100.92.1.1'), asGuests)),
    asGuests,
  )
  script.run(zone('lab.corp.example'))
  script.run(deleteZone('lab.corp.example'))
  script.run(release(web))
  script.run(rename(guest, 'web.corp.example'), asGuests)
}
