// Part of the script for the golden log: keys, and the DNS updates that they sign (from command version 18).
import type { Command, Prerequisite, RecordChange } from '../../../src/ledger/index.js'
import { allocate, network } from '../../ledger/world.js'
import { zone } from '../../ledger/zone-commands.js'
import type { GoldenScript } from '../golden-script.js'

const ZONE = 'updated.example'

export function dnsUpdates(script: GoldenScript): void {
  const networkId = script.runAndGetId(network('198.19.7.0/24'))
  script.run(zone(ZONE, { networks: ['198.19.7.0/24'] }))
  script.run(allocate(networkId, { count: 1 }, { hostname: 'pc-1' }))
  const terms = { names: ['pc-*', '*.apps'], types: ['A', 'TXT', 'CNAME'], mayTransfer: false }
  const create = {
    type: 'zone-key.create',
    zone: ZONE,
    name: 'K8s.',
    secret: 'sealed.1.a.b',
    ...terms,
  } as const
  const made = script.run(create)
  script.expectRefusal('zone-key-exists', create)
  const keyId = made.type === 'zone-key' ? made.key.id : 0
  const update = (changes: RecordChange[], prerequisites: Prerequisite[] = []): Command => {
    return { type: 'record.apply', key: 'k8s', keyId, prerequisites, changes }
  }
  const change = (
    kind: RecordChange['kind'],
    label: string,
    recordType: string,
    data = '',
    ttl = 0,
  ) => {
    return { kind, name: `${label}.${ZONE}`, recordType, data, ttl }
  }
  const unused = {
    kind: 'name-absent',
    name: `a.apps.${ZONE}`,
    recordType: 'ANY',
    data: '',
  } as const
  const first = [
    change('add', 'a.apps', 'A', '192.0.2.1'),
    change('add', 'a.apps', 'TXT', '"a" "b"'),
  ]
  script.run(update(first, [unused]))
  script.expectRefusal('dns-prerequisite-failed', update(first, [unused]))
  script.run(
    update([
      change('add', 'a.apps', 'A', '192.0.2.2', 30),
      change('add', 'pc-1', 'A', '198.19.7.1'),
    ]),
  )
  script.run(
    update([
      change('delete-name', 'a.apps', 'ANY'),
      change('add', 'a.apps', 'CNAME', 'b.example.'),
    ]),
  )
  const deleteHostRecord = update([change('delete-set', 'pc-1', 'A')])
  script.run(deleteHostRecord)
  script.run(update([change('add', 'a-*.apps', 'TXT', '"owner"')]))
  script.expectRefusal('invalid', update([change('add', 'a-*.apps', 'A', '192.0.2.1')]))
  script.expectRefusal('dns-update-refused', update([change('add', 'www', 'A', '192.0.2.1')]))
  script.run({ type: 'secret.seal', what: 'tsig', id: `key ${keyId}`, sealed: 'sealed.1.c.d' })
  script.run({ ...create, name: 'kept' })
  script.run({ type: 'zone-key.delete', zone: ZONE, name: 'k8s' })
  script.expectRefusal('zone-key-not-found', update(first))
}
