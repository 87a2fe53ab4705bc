// Golden log commands for clock corrections (command version 7): expiry times shift with the cluster's time, even while
// leases are renewed, edited and released. Also covers leases that expired while all nodes were off.
import type { Command } from '../../../src/ledger/index.js'
import { share, TOKEN } from '../../ledger/personal.js'
import { region } from '../../ledger/regions-world.js'
import { allocate, expire, HOUR_MS, network, release, renew } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'
import type { Cast } from './identities.js'

const DAY_MS = 24 * HOUR_MS
const YEAR_MS = 365 * DAY_MS
const moveExpiries = (rowsMax = 250): Command => ({ type: 'clock.move', rowsMax })
const settle = (keep: boolean): Command => ({ type: 'clock.settle', keep })

export function clock(script: GoldenScript, { manager, reader }: Cast): void {
  let corrections = 0
  const setClock = (how: 'clocks' | 'standstill', byMs: number): Command => {
    return { type: 'clock.set', how, byMs, corrections: corrections++ }
  }
  const id = script.made(network('10.50.0.0/24', { holdHours: 2 }))
  const lease = (ttlMs: number | null) => script.made(allocate(id, { count: 1 }, { ttlMs }))
  const leases = [3 * HOUR_MS, 5 * HOUR_MS, 400 * DAY_MS, null, DAY_MS, DAY_MS].map(lease)
  const [short, edited, long, permanent, renewed, released] = leases as [
    ...[number, number, number],
    ...[number, number, number],
  ]
  const mona = script.signedIn(manager, 'update')
  const regionId = script.made(region('10.54.0.0/24', { name: 'Madrid' }), mona)
  script.does(createShare(regionId, '1'), mona)
  script.does({ type: 'user.update', id: reader, ifRevision: null, set: { theme: 'dark' } })
  script.does(failedLogin(reader))

  // Ten years forward, then back. Expiry times set in between are relative to the clock of that moment.
  script.does(setClock('clocks', 10 * YEAR_MS))
  script.refused('invalid', { type: 'clock.set', how: 'clocks', byMs: 1, corrections: 0 })
  script.refused('invalid', { type: 'clock.set', how: 'clocks', byMs: 1, corrections })
  script.does(expire())
  script.does(moveExpiries(2))
  script.does(renew(renewed, 2 * DAY_MS))
  script.does(release(released))
  const hostname = { hostname: 'edited' }
  script.does({ type: 'allocation.update', id: edited, ifRevision: null, set: hostname })
  for (const rowsMax of [0, 1001, 1.5]) script.refused('invalid', moveExpiries(rowsMax))
  script.does(moveExpiries(1))
  script.does(moveExpiries())
  script.does(moveExpiries())
  script.does(createShare(regionId, '2'), mona)
  lease(HOUR_MS)
  script.restart()
  script.does(setClock('clocks', -10 * YEAR_MS))
  script.does(moveExpiries())
  for (const byMs of [0.5, -100 * YEAR_MS, 8000 * YEAR_MS]) {
    script.refused('invalid', { type: 'clock.set', how: 'clocks', byMs, corrections })
  }

  // All nodes were off, and for a while after the restart their clocks ran ahead.
  script.wait(10 * DAY_MS)
  script.does(setClock('standstill', 10 * DAY_MS))
  script.does(expire())
  lease(5 * HOUR_MS)
  script.does(renew(long, 400 * DAY_MS))
  script.does(setClock('clocks', -4 * DAY_MS))
  script.does(moveExpiries())
  script.does(settle(true))
  script.does(moveExpiries())
  script.does(settle(true))
  script.restart()
  script.wait(2 * DAY_MS)
  script.does(setClock('standstill', 2 * DAY_MS))
  script.does(release(permanent))
  script.does(setClock('clocks', -3 * DAY_MS))
  script.does(moveExpiries())
  script.wait(2 * DAY_MS)
  script.does(setClock('standstill', 2 * DAY_MS))
  script.does(settle(false))
  script.does(expire())
  script.refused('allocation-ended', renew(short, HOUR_MS))
}

function createShare(resourceId: number, n: string): Command {
  return share({ resourceId, token: `${TOKEN.slice(0, -1)}${n}`, ttlMs: DAY_MS })
}

function failedLogin(userId: number): Command {
  const limits = { windowMs: HOUR_MS, lockAfter: 1, lockMs: HOUR_MS }
  return { type: 'login.fail', userId, failuresKey: `key of ${userId}`, ...limits }
}
