// Which of the two limits ends the lives of stored rows.

import { shortenedLifeMs } from '../../src/effects/index.js'
import { t } from '../support/tap.js'

t.test('a life is cut short only by a full table whose oldest row is not due yet', async t => {
  const retention = { keptMs: 60_000, rowsMax: 1000 }
  const nowMs = 100_000
  for (const [stored, lifeMs] of [
    [{ count: 0, oldestMs: null }, null],
    [{ count: 989, oldestMs: 90_000 }, null],
    [{ count: 990, oldestMs: 90_000 }, 10_000],
    [{ count: 5000, oldestMs: 100_001 }, 0],
    [{ count: 1000, oldestMs: 40_000 }, null],
  ] as const)
    t.equal(shortenedLifeMs(stored, retention, nowMs), lifeMs, JSON.stringify(stored))
})
