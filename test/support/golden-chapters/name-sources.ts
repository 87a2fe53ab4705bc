// Part of the script for the golden log: hosts that are only names, and imports that release them (command version 18).
import { type ImportCommand, stepText } from '../../../src/ledger/index.js'
import { network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function runImport(
  script: GoldenScript,
  uid: string,
  commands: readonly ImportCommand[],
): void {
  const steps = commands.map((command, row) => stepText({ row, command }, 18))
  const part = { rows: '', steps: `[${steps.join()}]` }
  const counts = { partCount: 1, stepCount: steps.length }
  script.run({ type: 'import.create', uid, name: null, about: '{}', ...counts, ...part })
  script.run({ type: 'import.apply', uid })
  script.run({ type: 'import.advance', uid, part: 0, step: 0 })
}

export function nameSources(script: GoldenScript): void {
  const networkId = script.runAndGetId(network('198.19.110.0/24'))
  const plain = { hostname: 'real', description: null, tags: [], ttlMs: null }
  const place = { ip: '198.19.110.1' }
  const real = script.runAndGetId({ type: 'allocation.create', networkId, place, ...plain })
  const named = (n: number): ImportCommand => ({
    type: 'allocation.create',
    vrf: 'default',
    place: { ip: `198.19.110.${n}` },
    hostname: `pool-${n}`,
    facts: { nameFrom: 'zone' },
  })
  runImport(script, 'a11e50000001', [named(2), named(3), named(4)])
  const edit = { type: 'allocation.update', ifRevision: null } as const
  script.run({ ...edit, id: real + 1, set: { description: 'somebody has made it their own' } })
  script.restart()
  const release = (id: number) => ({ type: 'allocation.release', id, ifRevision: null }) as const
  const renamed = { ...edit, id: real + 3, set: { hostname: 'sent', nameFrom: 'sent' } } as const
  runImport(script, 'a11e50000002', [release(real), release(real + 1), release(real + 2), renamed])
  script.run({ type: 'import.undo', uid: 'a11e50000002' })
  script.run({ type: 'import.advance', uid: 'a11e50000002', part: 1, step: 0 })
}
