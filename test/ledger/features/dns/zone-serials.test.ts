// The serials that a restore takes from the clock, and those that an admin sets.

import {
  serialFromClock,
  serialOf,
  serialOffsetOf,
  type Zone,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { allocate, World } from '../../world.js'
import { zone } from '../../zone-commands.js'

const DAY_MS = 86_400_000
const NOW_MS = Date.UTC(2027, 0, 15)

/** RFC 1982. */
const isNewer = (serial: number, than: number): boolean => ((serial - than) | 0) > 0

t.test(
  'a restore passes what 1.1 served, in any year and after any number of restores',
  async t => {
    const wrong = []
    for (let month = -120; month < 600; month++)
      for (let restores = 0; restores < 10; restores++) {
        const changed = restores * 1e9 + 12_345
        const serial = serialFromClock({ changed }, NOW_MS + month * 30 * DAY_MS)
        const served = [changed, changed + 10_000_000, ...(restores === 0 ? [changed + 1e9] : [])]
        if (!served.every(old => isNewer(serial, old))) wrong.push({ month, restores })
      }
    t.same(wrong, [])
  },
)

t.test('the later of two restores has the newer serial, whichever backups they are of', async t => {
  for (const base of [0, 1e9, 2e9, 3e9, 4e9, 5e9]) {
    const [monday, tuesday] = [{ changed: base + 100 }, { changed: base + 500_000 }]
    const revision = tuesday.changed + 1e9
    const serialOffset = serialOffsetOf(serialFromClock(tuesday, NOW_MS), revision)
    const afterRestore = { changed: revision + 50_000, serialOffset }
    let served = serialOf(afterRestore)
    const backups = [afterRestore, monday, monday, tuesday, afterRestore, tuesday, monday]
    for (const [n, backup] of backups.entries()) {
      const serial = serialFromClock(backup, NOW_MS + DAY_MS + n * 1000)
      t.ok(isNewer(serial, served), `from ${base}, restore ${n}`)
      served = serial
    }
  }
})

t.test('a serial that has outrun the clock is passed too', async t => {
  const last = { changed: 5, serialOffset: serialFromClock({ changed: 5 }, NOW_MS + DAY_MS) }
  t.ok(isNewer(serialFromClock(last, NOW_MS), serialOf(last) + 10_000_000))
})

t.test('an admin sets the serial, and it goes on from there', async t => {
  const world = new World()
  world.network('10.0.0.0/24')
  world.result(zone('lab.example', { networks: ['10.0.0.0/24'] }))
  const current = () => world.ledger.zones().byName('lab.example') as Zone
  const setSerial = (serial: number) =>
    ({ type: 'zone.update', name: 'lab.example', ifRevision: null, set: { serial } }) as const
  for (const serial of [2 ** 32 - 1, 7, 7, 0]) {
    world.result(setSerial(serial))
    t.same([serialOf(current()), current().floor], [serial, world.revision])
    world.result(allocate(1, { count: 1 }, { hostname: `h${world.revision}` }))
    t.equal(serialOf(current()), (serial + 1) % 2 ** 32)
  }
  for (const serial of [-1, 0.5, 2 ** 32])
    t.match(world.refusal(setSerial(serial)), { code: 'invalid', field: 'serial' })
})
