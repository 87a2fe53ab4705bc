// Checks that the order in which a rename is applied does not affect the guard against mass removal.
import { RemovalGuard } from '../../src/dns-push/removal-guard.js'
import { t } from '../support/tap.js'

const NONE = { owned: 0, unwanted: 0 }

t.test('a new name that arrives before the old one is removed is no peak', async t => {
  const guard = new RemovalGuard(null)
  guard.judge({ owned: 5, unwanted: 0 }, NONE, 0)
  guard.judge({ owned: 7, unwanted: 2 }, NONE, 1)
  guard.judge({ owned: 5, unwanted: 0 }, NONE, 2)
  guard.judge({ owned: 5, unwanted: 4 }, NONE, 3)
  t.equal(guard.heldPeak, null)
})

t.test('removals that were waiting at the start still count', async t => {
  const guard = new RemovalGuard(null)
  guard.judge({ owned: 100, unwanted: 15 }, NONE, 0)
  guard.judge({ owned: 85, unwanted: 0 }, NONE, 1)
  guard.judge({ owned: 85, unwanted: 15 }, NONE, 2)
  t.equal(guard.heldPeak, 100)
})
