// The built program loads Express when a request first needs its Router (bin/prepare/bundle.mjs).

import { makeCluster } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { killOnTeardown, temporaryDirectory } from '../../system/cluster-of-three.js'

t.test('the built program loads Express and decodes a path parameter', async t => {
  const daemons = await makeCluster({ directory: temporaryDirectory(t), nodes: 1 })
  killOnTeardown(t, daemons)
  for (const daemon of daemons) {
    daemon.start()
    await daemon.ready()
    const response = await fetch(`${daemon.url}/api/v1/vrfs/vrf%2D1`)
    t.match(await response.json(), { id: 'vrf-1', name: 'default' })
  }
})
