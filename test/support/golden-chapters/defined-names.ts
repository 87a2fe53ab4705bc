// Part of the script for the golden log: a defined site's name wins over a tag that looks like it (command version 20).
import { ANY_NETWORK } from '../../../src/ledger/index.js'
import { allocate, network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function definedNames(script: GoldenScript, version: 19 | 20): void {
  const name = `Fulda ${version}`
  const slug = `fd${version}`
  const details = { title: name }
  script.run({ type: 'tag.create', name: `site=${slug}`, color: null, description: null, details })
  script.run(network(`100.98.${version}.0/25`, { tags: [`site=${slug}`, 'role=office'] }))
  script.run(network(`100.98.${version}.128/25`, { tags: [`site=${name}`] }))
  const byName = {
    ...allocate(0),
    among: { ids: [], filter: { ...ANY_NETWORK, site: name, role: 'office' } },
  }
  if (version === 19) script.expectRefusal('no-network-matches', byName)
  else script.run(byName)
}
