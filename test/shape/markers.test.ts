// Holds that the tags and custom fields which are read as markers are spelled in src/lib/markers.ts only.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { programRoot } from '../../src/lib/index.js'
import { t } from '../support/tap.js'

const spellings = [
  /status=dhcp/,
  /\bmade_as\b/,
  /\bip_range\b/,
  /\bunseen\b/,
  /(?:[fF]ields|values)\??(?:\.rd\b|\.?\['rd'\])/,
]
/** The console is built apart, a migration never changes, and a search has a parameter `ip_range`. */
const exempt = /^(?:web|client\/types|store\/migrations)\/|^http\/surfaces\/region\/search/

t.test('each marker is spelled in one module', async t => {
  const root = join(programRoot ?? '', 'src')
  const codeOf = (path: string) =>
    readFileSync(join(root, path), 'utf8').replace(/^\s*(?:\/\/|\/?\*).*$/gm, '')
  const sources = readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter(path => path.endsWith('.ts') && !exempt.test(path))
    .map(path => ({ path, code: codeOf(path) }))
  for (const spelling of spellings) {
    const paths = sources.filter(({ code }) => spelling.test(code)).map(({ path }) => path)
    t.same(paths, ['lib/markers.ts'], String(spelling))
  }
})
