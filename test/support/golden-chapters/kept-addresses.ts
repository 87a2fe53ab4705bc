// Part of the script for the golden log: kept addresses give way, and an undo gives back what an import took (command
// version 18).
import type { ImportCommand } from '../../../src/ledger/index.js'
import { range } from '../../ledger/range-commands.js'
import { allocate, network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'
import { runImport } from './name-sources.js'

const ip = (last: number): string => `198.19.112.${last}`

function keep(last: number): Extract<ImportCommand, { type: 'address.keep' }> {
  return { type: 'address.keep', vrf: 'default', ip: ip(last), reason: 'A file mentions it' }
}

function undo(script: GoldenScript, uid: string): void {
  script.run({ type: 'import.undo', uid })
  script.run({ type: 'import.advance', uid, part: 1, step: 0 })
}

export function keptAddresses(script: GoldenScript): void {
  const id = script.runAndGetId(network(`${ip(0)}/24`))
  script.run({ type: 'subnet.update', id, ifRevision: null, set: { gateway: ip(1) } })
  runImport(script, 'ce9700000001', [1, 2, 3, 15, 20, 30, 40, 50].map(keep))
  script.run(allocate(id))
  script.run(allocate(id, { ip: ip(20) }))
  script.run(allocate(id, { first: ip(29), last: ip(31) }))
  script.run(range(id, ip(39), ip(41)))
  script.restart()
  const subnet = { gateway: ip(1), vlanId: null, location: null, customFields: {} }
  const texts = { description: null, tags: [] }
  runImport(script, 'ce9700000002', [
    { type: 'subnet.create', vrf: 'default', cidr: `${ip(0)}/28`, ...texts, subnet },
    { type: 'allocation.create', vrf: 'default', place: { ip: ip(2) } },
  ])
  undo(script, 'ce9700000002')
  undo(script, 'ce9700000001')
  const networkId = script.runAndGetId(network('198.19.113.0/24'))
  const facts = { uid: 'kept-again', reason: null, expiresMs: null, keptBy: 'import ce9700000001' }
  script.run({ type: 'reservation.add', networkId, ip: '198.19.113.1', ...facts })
  script.run({ type: 'network.delete', id: networkId, ifRevision: null })
}

/** From command version 19, a single address survives a new range. */
export function mentionOrigins(script: GoldenScript): void {
  const id = script.runAndGetId(network(`${ip(128)}/25`))
  runImport(script, 'ce9700000003', [
    { ...keep(130), mentionedAs: 'address' },
    { ...keep(131), mentionedAs: 'range' },
    ...[135, 139, 140].map(keep),
  ])
  const facts = { uid: 'single', reason: null, expiresMs: null, keptBy: 'import ce9700000003' }
  script.run({
    type: 'reservation.add',
    networkId: id,
    ip: ip(132),
    ...facts,
    mentionedAs: 'address',
  })
  script.restart()
  script.run(range(id, ip(130), ip(139)))
}
