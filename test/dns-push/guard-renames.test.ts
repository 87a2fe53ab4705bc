// Checks that the order in which a rename is applied does not affect the guard against mass removal.
import { RemovalGuard } from '../../src/dns-push/removal-guard.js'
import { t } from '../support/tap.js'

t.test('a new name that arrives before the old one is removed is no peak', async t => {
  const guard = new RemovalGuard(null)
  guard.judge(5, 0, 0)
  guard.judge(7, 2, 1)
  guard.judge(5, 0, 2)
  guard.judge(5, 4, 3)
  t.equal(guard.heldPeak, null)
})

t.test('removals that were waiting at the start still count', async t => {
  const guard = new RemovalGuard(null)
  guard.judge(100, 15, 0)
  guard.judge(85, 0, 1)
  guard.judge(85, 15, 2)
  t.equal(guard.heldPeak, 100)
})
