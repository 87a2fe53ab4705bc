// Checks that the console has a text, in every language, for every title that the node can give an action.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { titleCodes, titleKinds, titleVerbs } from '../../src/lib/index.js'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'

const web = join(projectRoot(), 'src', 'web')
// The wordings need a browser to run, so their source is read here. `sentences.release.test.ts` runs them all.
const wordings = readFileSync(join(web, 'history', 'sentence.ts'), 'utf8')
const vocabulary = readFileSync(join(web, 'history', 'vocabulary.ts'), 'utf8')

function missingIn(source: string, names: readonly string[]): string[] {
  return names.filter(name => !new RegExp(`^  '?${name}'?: `, 'm').test(source))
}

t.test('every code, verb and kind of a title has a wording', async t => {
  t.strictSame(missingIn(wordings, titleCodes), [])
  t.strictSame(missingIn(vocabulary, [...titleVerbs, ...titleKinds]), [])
})

t.test('every language has the texts of the wordings', async t => {
  const keys = `${wordings}${vocabulary}`.match(/(?<=')(?:did|said|kind|count)[A-Z]\w+/g) ?? []
  t.ok(keys.length > titleCodes.length)
  for (const file of readdirSync(join(web, 'texts'))) {
    const texts = JSON.parse(readFileSync(join(web, 'texts', file), 'utf8'))
    const missing = keys.filter(key => !(key in texts))
    t.strictSame(missing, [], file)
  }
})
