// The tidy command deletes old or orphaned webhook attempts and jobs without writing history.

import { COMMAND_ROWS_MAX, type Command } from '../../../../src/ledger/index.js'
import {
  attemptRow,
  jobRow,
  pendingRow,
  webhookRow,
} from '../../../support/ledger-rows-webhooks.js'
import { t } from '../../../support/tap.js'
import { worldOfUsers } from '../../users.js'
import { World } from '../../world.js'

const tidy = (set: Partial<Command<'personal.tidy'>>): Command<'personal.tidy'> => ({
  type: 'personal.tidy',
  notificationsBeforeMs: 0,
  sharesBeforeMs: 0,
  deliveriesBeforeMs: 0,
  jobsBeforeMs: 0,
  rowsMax: 100,
  ...set,
})
/** The result of one tidy command: how many rows it deleted, and whether more may be left. */
const batchResult = (rows: number, more: boolean) => ({ type: 'slice', rows, more })

t.test('old delivery attempts and jobs are deleted', async t => {
  const world = worldOfUsers()
  const { webhooks, jobs } = world.rows
  webhooks.saveWebhook(webhookRow({ id: 1, userId: 2 }))
  for (const id of [1, 2, 3])
    webhooks.insertAttempt(attemptRow({ id, webhookId: 1, attemptedMs: id * 10 }))
  for (const id of [1, 2]) jobs.save(jobRow({ id, userId: 2, completedMs: id * 10 }))
  t.strictSame(
    world.result(tidy({ deliveriesBeforeMs: 10, jobsBeforeMs: 10 })),
    batchResult(0, false),
  )
  const before = { deliveriesBeforeMs: 30, jobsBeforeMs: 20 }
  t.strictSame(world.result(tidy({ ...before, rowsMax: 2 })), batchResult(2, true))
  t.strictSame(world.result(tidy({ ...before, rowsMax: 2 })), batchResult(1, false))
  t.strictSame(world.lastChanges(), [])
  t.strictSame(
    [webhooks.attempts().map(({ id }) => id), jobs.jobs().map(({ id }) => id)],
    [[3], [2]],
  )
})

t.test('the webhooks and jobs of a deleted user are deleted', async t => {
  // From command version 21, the deletion of the user takes the webhooks with it.
  const world = worldOfUsers(new World(true, 20))
  const { webhooks, jobs } = world.rows
  for (const userId of [2, 3]) {
    webhooks.saveWebhook(webhookRow({ id: userId, userId }))
    webhooks.savePendingDelivery(pendingRow(userId, 2))
    webhooks.insertAttempt(attemptRow({ id: userId, webhookId: userId }))
    jobs.save(jobRow({ id: userId, userId }))
  }
  t.strictSame(world.result(tidy({})), batchResult(0, false))
  world.result({ type: 'user.delete', id: 2, ifRevision: null })
  t.strictSame(world.result(tidy({ rowsMax: 1 })), batchResult(1, true))
  t.strictSame(world.result(tidy({})), batchResult(3, false))
  t.strictSame(
    [webhooks.webhooks(), webhooks.attempts(), jobs.jobs()].map(rows => rows.map(({ id }) => id)),
    [[3], [3], [3]],
  )
  t.equal(webhooks.pendingCount(3), 1)
})

t.test('rowsMax is validated', async t => {
  const world = worldOfUsers()
  for (const rowsMax of [0, -1, 1.5, COMMAND_ROWS_MAX + 1])
    t.match(world.refusal(tidy({ rowsMax })), { code: 'invalid', field: 'rowsMax' })
  t.strictSame(world.result(tidy({ rowsMax: COMMAND_ROWS_MAX })), batchResult(0, false))
})
