// Part of the script for the golden log: records of any type, their TTLs and edits, and delegations (command version 17).
import { network } from '../../ledger/world.js'
import { editRecord, editZone, hostWith, record, zone } from '../../ledger/zone-commands.js'
import type { GoldenScript } from '../golden-script.js'

export function records(script: GoldenScript): void {
  const [name, reverse] = ['mill.example', '100.77.0.0/24']
  const id = script.runAndGetId(network(reverse))
  script.run(zone(name, { networks: [reverse], ttl: 1_209_600, nsTtl: 3600 }))
  script.run(zone(reverse))
  const first = script.runAndGetId(record('www', 'A', '100.77.0.80', name))
  script.run({ ...record('www', 'A', '100.77.0.81', name), ttl: 30 })
  script.run(editRecord(first, { name: 'old', recordType: 'CNAME', data: 'www', ttl: null }, name))
  script.expectRefusal('cname-conflict', editRecord(first, { name: 'www', data: 'web' }, name))
  script.run({ ...record('ipp', 'TXT', '', name), strings: 'txtvers=1 "rp=\\255"' })
  script.run(record('@', 'CAA', '0 issue ca.example', name))
  script.run(record('@', 'HTTPS', '1 . port=8443 alpn="h2,h3"', name))
  script.run(record('@', 'LOC', '52 22 23 N 4 53 32 E -2m', name))
  script.run(record('@', 'TYPE65280', '\\# 2 BEEF', name))
  script.expectRefusal('invalid', record('@', 'SSHFP', '4 2 00', name))
  script.restart()

  script.run(record('annex', 'NS', 'ns.annex.mill.example', name))
  script.run(record('2', 'PTR', 'other.example', reverse))
  script.run(record('3', 'CNAME', '3.0/25.0.77.100.in-addr.arpa', reverse))
  script.run(hostWith(id, '100.77.0.2', 'pc.annex.mill.example', { dns_ttl: 30 }))
  script.run(hostWith(id, '100.77.0.4', 'www', { dns_only: 'ptr' }))
  const meaningless = hostWith(id, '100.77.0.5', 'www', { dns_only: 'both' })
  script.run(meaningless)
  script.run(zone(`lab.${name}`, { networks: ['100.77.0.0/25'], ns: [`ns.lab.${name}`] }))
  script.run(hostWith(id, '100.77.0.53', 'ns', {}))
  script.run(editZone(name, { nsTtl: null }))
  script.run(zone('0/25.0.77.100.in-addr.arpa'))
}
