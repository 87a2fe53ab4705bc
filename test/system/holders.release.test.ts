// The trials of `npm run bench -- holders`, small. They throw if an address goes to two holders or stays taken.

import { churn, rush } from '../bench/holder-trials.js'
import { t } from '../support/tap.js'
import { startCluster } from './cluster-of-three.js'

t.setTimeout(0)

t.test('holders get one address each on bad days, and leave none behind', async t => {
  const { daemons, urls } = await startCluster(t)
  await t.resolves(rush(daemons, 100), 'the leader dies, and every answer is lost once')
  const counts = await churn(urls, 3000)
  t.ok(counts.cut > 0, `${counts.cut} requests were cut`)
  t.ok(counts.cleanUps > 30, 'more than the 20 final clean-ups: some ran while others took')
})
