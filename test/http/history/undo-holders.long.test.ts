// POST /api/v1/changes/{revision}/undo for taking, joining, letting go and cleaning up.

import { jobSubmitContext } from '../../../src/effects/job-commands.js'
import { type Command, holdersOf } from '../../../src/ledger/index.js'
import { allocate, HOUR_MS, network, number, numberPool } from '../../ledger/world.js'
import { startImportServer } from '../../support/import-server.js'
import { t } from '../../support/tap.js'

const take = (holder: string): Command => ({
  ...allocate(1, { ip: '10.0.0.5' }, { ttlMs: HOUR_MS }),
  ...{ holder, facts: { shared: true } },
})
const both = [take('h/a'), take('h/b')]
const withOrigin = { ...take('h/a'), facts: { holderOrigin: 'machine-1' } } as Command
const letGo: Command = {
  type: 'holder.release',
  name: 'h/a',
  networkId: null,
  pool: null,
  ip: null,
}
const cases: Record<string, readonly [before: readonly Command[], change: Command]> = {
  taking: [[], take('h/a')],
  joining: [[take('h/a')], take('h/b')],
  'letting go': [both, letGo],
  'ending a share': [both, { type: 'allocation.release', id: 1, ifRevision: null, holder: 'h/a' }],
  'letting go as the only permanent holder': [
    [take('h/b'), { ...take('h/a'), ttlMs: null } as Command],
    letGo,
  ],
  'letting go as the last': [[take('h/a')], letGo],
  'letting go with an origin': [[withOrigin], letGo],
  'changing the origin': [
    [withOrigin],
    { type: 'allocation.update', id: 1, ifRevision: null, set: { holderOrigin: null } },
  ],
  'a clean-up': [
    [...both, numberPool('n'), { ...number('n'), holder: 'h/c' }],
    {
      type: 'holder.keep',
      prefix: 'h/',
      keep: [],
      untilRevision: 0,
      networkIds: null,
      after: null,
    },
  ],
}

for (const [name, [before, change]] of Object.entries(cases))
  t.test(`${name} is undone and redone`, async t => {
    const { harness, gateway } = await startImportServer(t)
    const { store } = gateway
    const origin = { actor: 'system', clientAddress: null, userAgent: null }
    const apply = (command: Command) => gateway.submit(command, { ...jobSubmitContext, origin })
    const state = () => {
      const claim = store.reads.allocation(1)
      const names = store.reads.holderPage({}, { after: null, limit: 9 }).map(one => one.name)
      const isLive = claim?.status === 'allocated'
      if (!isLive) return [names]
      const holderOrigin = claim.details?.holderOrigin
      return [names, holdersOf(claim).toSorted(), claim.expiresMs !== null, holderOrigin]
    }
    for (const command of [network('10.0.0.0/24'), ...before]) await apply(command)
    const old = state()
    await apply(
      change.type === 'holder.keep' ? { ...change, untilRevision: store.appliedIndex() } : change,
    )
    const changed = state()
    t.strictNotSame(changed, old)
    for (const expected of [old, changed]) {
      const path = `/api/v1/changes/${store.appliedIndex()}/undo`
      const { status, text } = await harness.call('POST', path, {})
      t.equal(status, 200, text)
      t.strictSame(state(), expected)
    }
  })
