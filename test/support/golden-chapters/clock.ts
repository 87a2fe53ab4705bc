// The part of the golden log (a fixed command sequence that tests replay) that covers clock corrections: expiry times
// shift with the cluster's time, even while leases are renewed, edited and released. Also covers leases that expired
// while all nodes were off ('standstill'). Needs command version 7.
import type { Command } from '../../../src/ledger/index.js'
import { region } from '../../ledger/regions-world.js'
import { SHARE_TOKEN, share } from '../../ledger/user-data-commands.js'
import { allocate, expire, HOUR_MS, network, release, renew } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'
import type { ScriptUsers } from './identities.js'

const DAY_MS = 24 * HOUR_MS
const YEAR_MS = 365 * DAY_MS
const moveExpiries = (rowsMax = 250): Command => ({ type: 'clock.move', rowsMax })
/** Ends the wait after downtime. `keep` extends the leases by the downtime; otherwise those that ran out expire. */
const settle = (keep: boolean): Command => ({ type: 'clock.settle', keep })

export function clock(script: GoldenScript, { manager, reader }: ScriptUsers): void {
  let corrections = 0
  const setClock = (how: 'clocks' | 'standstill', byMs: number): Command => {
    return { type: 'clock.set', how, byMs, corrections: corrections++ }
  }
  const id = script.runAndGetId(network('10.50.0.0/24', { holdHours: 2 }))
  const lease = (ttlMs: number | null) => script.runAndGetId(allocate(id, { count: 1 }, { ttlMs }))
  const leases = [3 * HOUR_MS, 5 * HOUR_MS, 400 * DAY_MS, null, DAY_MS, DAY_MS].map(lease)
  const [short, edited, long, permanent, renewed, released] = leases as [
    ...[number, number, number],
    ...[number, number, number],
  ]
  const asManager = script.signedIn(manager, 'update')
  const regionId = script.runAndGetId(region('10.54.0.0/24', { name: 'Madrid' }), asManager)
  script.run(createShare(regionId, '1'), asManager)
  script.run({ type: 'user.update', id: reader, ifRevision: null, set: { theme: 'dark' } })
  script.run(failedLogin(reader))

  // Ten years forward, then back. Expiry times set in between are relative to the clock of that moment.
  script.run(setClock('clocks', 10 * YEAR_MS))
  // Refused: first because the count of corrections is stale, then because expiry times are still being shifted.
  script.expectRefusal('invalid', { type: 'clock.set', how: 'clocks', byMs: 1, corrections: 0 })
  script.expectRefusal('invalid', { type: 'clock.set', how: 'clocks', byMs: 1, corrections })
  script.run(expire())
  script.run(moveExpiries(2))
  script.run(renew(renewed, 2 * DAY_MS))
  script.run(release(released))
  const hostname = { hostname: 'edited' }
  script.run({ type: 'allocation.update', id: edited, ifRevision: null, set: hostname })
  for (const rowsMax of [0, 1001, 1.5]) script.expectRefusal('invalid', moveExpiries(rowsMax))
  script.run(moveExpiries(1))
  script.run(moveExpiries())
  script.run(moveExpiries())
  script.run(createShare(regionId, '2'), asManager)
  lease(HOUR_MS)
  script.restart()
  script.run(setClock('clocks', -10 * YEAR_MS))
  script.run(moveExpiries())
  for (const byMs of [0.5, -100 * YEAR_MS, 8000 * YEAR_MS]) {
    script.expectRefusal('invalid', { type: 'clock.set', how: 'clocks', byMs, corrections })
  }

  // All nodes were off, and for a while after the restart their clocks ran ahead.
  script.wait(10 * DAY_MS)
  script.run(setClock('standstill', 10 * DAY_MS))
  script.run(expire())
  lease(5 * HOUR_MS)
  script.run(renew(long, 400 * DAY_MS))
  script.run(setClock('clocks', -4 * DAY_MS))
  script.run(moveExpiries())
  script.run(settle(true))
  script.run(moveExpiries())
  script.run(settle(true))
  script.restart()
  script.wait(2 * DAY_MS)
  script.run(setClock('standstill', 2 * DAY_MS))
  script.run(release(permanent))
  script.run(setClock('clocks', -3 * DAY_MS))
  script.run(moveExpiries())
  script.wait(2 * DAY_MS)
  script.run(setClock('standstill', 2 * DAY_MS))
  script.run(settle(false))
  script.run(expire())
  script.expectRefusal('allocation-ended', renew(short, HOUR_MS))
}

function createShare(resourceId: number, tokenSuffix: string): Command {
  return share({ resourceId, token: `${SHARE_TOKEN.slice(0, -1)}${tokenSuffix}`, ttlMs: DAY_MS })
}

function failedLogin(userId: number): Command {
  const limits = { windowMs: HOUR_MS, lockAfter: 1, lockMs: HOUR_MS }
  return { type: 'login.fail', userId, failuresKey: `key of ${userId}`, ...limits }
}
