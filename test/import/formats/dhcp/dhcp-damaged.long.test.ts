// However a DHCP server's file is damaged, it is read or refused, and the ledger accepts the settings that come of it.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { FileRefused, noChoices } from '../../../../src/import/index.js'
import type { Item } from '../../../../src/import/rows.js'
import { readHostTerms } from '../../../../src/ledger/core/dhcp/dhcp-terms.js'
import { hostOfFields, rulesOfFields } from '../../../../src/ledger/index.js'
import { isFailure } from '../../../../src/lib/index.js'
import { projectRoot } from '../../../support/processes.js'
import { t } from '../../../support/tap.js'
import { parseImportFile } from '../../read.js'

const folder = join(projectRoot(), 'test', 'fixtures', 'dhcp-sites')
const ODD_WORDS = [
  '',
  '0',
  '-1',
  '1e99',
  '99999999999',
  'null',
  '[]',
  '{}',
  'é',
  '::1',
  '0.0.0.0',
  '__proto__',
]
const oldServer = ['10.121.1.1/24', '10.122.1.1/24', '10.123.1.1/24', '10.125.1.1/24']

function itemsOf(text: string): Item[] {
  try {
    const { rows } = parseImportFile(Buffer.from(text), { ...noChoices, oldServer })
    return rows.flatMap(row => ('item' in row ? row.item : []))
  } catch (error) {
    if (error instanceof FileRefused) return []
    throw error
  }
}

for (const name of readdirSync(folder).filter(name => name.endsWith('.conf')))
  t.test(name, async t => {
    // The words have the odd places.
    const pieces = readFileSync(join(folder, name), 'utf8').split(/([\w.:/-]+)/)
    const place = fc.nat((pieces.length - 3) / 2).map(n => 2 * n + 1)
    const word = fc.oneof(
      fc.constantFrom(...ODD_WORDS),
      place.map(at => String(pieces[at])),
    )
    const damages = await fc.sample(fc.array(fc.tuple(place, word), { minLength: 3 }), {
      seed: 1,
      numRuns: 20,
    })
    const items = damages.flatMap(damage => {
      const words = new Map(damage)
      return itemsOf(pieces.map((piece, at) => words.get(at) ?? piece).join(''))
    })
    const fields = items.map(item =>
      item.type === 'network' ? item.customFields : 'dhcpSettings' in item ? item.dhcpSettings : {},
    )
    t.ok(fields.some(one => 'dhcp_lease_time' in one))
    t.strictSame(fields.map(one => readHostTerms(hostOfFields(one))).filter(isFailure), [])
    t.strictSame(fields.map(rulesOfFields).filter(isFailure), [])
  })
