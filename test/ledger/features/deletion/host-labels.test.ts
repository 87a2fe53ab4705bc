// Deleting a network with its contents warns of the hosts that are labelled with another site.

import { t } from '../../../support/tap.js'
import { deleteWithContents } from '../../deletion-commands.js'
import { allocate, network, World } from '../../world.js'

const code = 'other-site-loses-hosts'

/** The deleted network inherits its site, if any. It has one host for each label. */
function warningsOf(parentTags: string[], labels: readonly string[], version = 20): unknown {
  const world = new World(true, version)
  world.result(network('10.1.0.0/16', { tags: parentTags }))
  world.result(network('10.1.1.0/24'))
  for (const label of labels) world.result({ ...allocate(2), tags: [label] })
  const outcome = world.run(deleteWithContents(2))
  return outcome.ok ? (outcome.warnings ?? []) : outcome.refusal
}

t.test('the deletion succeeds, with one warning for each other site', async t => {
  const labels = ['site=Bonn', 'red', 'site=berlin', 'site=ulm', 'site=berlin']
  t.strictSame(warningsOf(['site=bonn'], labels), [
    { code, site: 'berlin', count: 2, ip: '10.1.1.3' },
    { code, site: 'ulm', count: 1, ip: '10.1.1.4' },
  ])
  t.strictSame(warningsOf(['site=bonn'], labels, 19), [])
})

t.test('in a network without a site, every site is another one', async t => {
  const warning = { code, site: 'bonn', count: 1, ip: '10.1.1.2' }
  t.strictSame(warningsOf([], ['red', 'site=bonn']), [warning])
})
