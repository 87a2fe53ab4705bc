// Installing the CNI plugin copies a Node, which must run from its new place.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { installPlugin } from '../../src/drivers/cni/install.js'
import { t } from '../support/tap.js'

t.test('a Node that needs its libraries is refused, and the installed one stays', async t => {
  const folder = t.testdir()
  const install = (exitCode: number) => {
    const node = join(folder, `node-${exitCode}`)
    writeFileSync(node, `#!/bin/sh\nexit ${exitCode}\n`, { mode: 0o755 })
    installPlugin(folder, new URL(import.meta.url), node)
  }
  install(0)
  t.throws(() => install(127), /does not run without the libraries/)
  t.same(readdirSync(join(folder, 'ipam-cni.d')).sort(), ['node', 'plugin.cjs'])
  t.match(readFileSync(join(folder, 'ipam-cni.d/node'), 'utf8'), 'exit 0')
})
