// Marking notifications as read, and deleting them.

import type { Command } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { asUser } from '../../office.js'
import {
  ADMIN,
  ANNA,
  BEN,
  refusalAsUser,
  region,
  resultAsUser,
  rule,
  worldOfUsers,
} from '../../user-data-commands.js'
import { START_MS, type World } from '../../world.js'

const read = (id: number, isRead = true): Command => ({ type: 'notification.read', id, isRead })
const deletion = (id: number): Command => ({ type: 'notification.delete', id })

/** A test ledger in which Anna has two notifications. */
function worldWithNotifications(): World {
  const world = worldOfUsers()
  // The rule below has a threshold of 0 %, so reviewing it notifies Anna once for each of these regions.
  const crossings = ['10.1.0.0/24', '10.2.0.0/24'].map(cidr => {
    const { id: resourceId } = region(world, cidr)
    return { ruleId: 1, resourceType: 'region', resourceId } as const
  })
  resultAsUser(world, ANNA, rule({ threshold: 0 }), 'rule')
  world.result({ type: 'rules.review', crossings })
  return world
}

t.test('a notification is marked read and unread; repeating that changes nothing', async t => {
  const world = worldWithNotifications()
  const unread = world.rows.personal.notifications.byKey(1)
  world.timeMs += 5
  const first = resultAsUser(world, ANNA, read(1), 'notification').notification
  t.strictSame(first, { ...unread, readMs: START_MS + 5, revision: world.revision })
  t.match(world.lastChanges(), [
    {
      ...{ action: 'notification.updated', entityId: 1 },
      ...{ before: { read_at: null }, after: { read_at: '2024-01-15T10:30:00.005Z' } },
    },
  ])
  world.timeMs += 5
  t.strictSame(resultAsUser(world, ANNA, read(1), 'notification').notification, first)
  t.strictSame(world.lastChanges(), [])
  const again = resultAsUser(world, ANNA, read(1, false), 'notification').notification
  t.strictSame(again, { ...unread, revision: world.revision })
  resultAsUser(world, ANNA, read(1, false), 'notification')
  t.strictSame(world.lastChanges(), [])
  t.equal(world.rows.personal.notifications.byKey(2)?.readMs, null)
})

t.test('only its owner can mark a notification read; an admin may also delete it', async t => {
  const world = worldWithNotifications()
  const notFound = { code: 'personal-not-found', noun: 'notification', id: 1 }
  for (const command of [read(1), deletion(1)]) {
    t.strictSame(refusalAsUser(world, BEN, command), notFound)
    t.strictSame(world.refusal(command), { code: 'not-signed-in' })
  }
  t.strictSame(refusalAsUser(world, ADMIN, read(1)), notFound)
  t.ok(asUser(world, ANNA, deletion(1)).ok)
  t.match(world.lastChanges(), [{ action: 'notification.deleted', before: { id: 1 }, after: null }])
  t.strictSame(refusalAsUser(world, ANNA, deletion(1)), notFound)
  t.ok(asUser(world, ADMIN, deletion(2)).ok)
  t.equal(world.rows.personal.notifications.count(ANNA), 0)
})
