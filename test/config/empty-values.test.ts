// Tests the warnings and refusals for keys that have no value in the configuration file.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  type ConfigSources,
  editConfigText,
  loadConfig,
  optionTable,
} from '../../src/config/index.js'
import { t } from '../support/tap.js'

const directory = mkdtempSync(join(tmpdir(), 'ipam-empty-values-'))
t.teardown(() => rmSync(directory, { recursive: true }))
const file = join(directory, 'cluster.yaml')

function load(text: string, sources: Partial<ConfigSources> = {}): ReturnType<typeof loadConfig> {
  writeFileSync(file, text)
  return loadConfig({ file, environment: {}, flags: {}, ...sources })
}

const protections = [
  'upgrade.hold',
  'auth.core',
  'auth.password_users',
  'auth.oidc.required_claims',
  'auth.ldap.user_filter',
  'http.tls.cert',
  'http.tls.client_ca',
  'dns.allow',
  'webhooks.deny',
]

t.test('an empty option whose default removes a protection is refused', async t => {
  t.throws(
    () => load('auth:\n  core:   # from the template\n'),
    /auth.core in .* without signing in/,
  )
  for (const key of protections) {
    t.throws(() => load(`${key}:`), new RegExp(`${key} in .* is empty.*remove the key`))
    t.strictSame(load(`${key}: null`).warnings, [])
  }
})

t.test('every other empty option causes one warning, and keeps its default', async t => {
  const keys = optionTable.map(({ key }) => key).filter(key => !protections.includes(key))
  const { values, warnings } = load(keys.map(key => `${key}:\n`).join(''))
  t.strictSame(values, load('# nothing\n').values)
  t.strictSame(
    warnings.map(warning => warning.split(' ')[1]),
    keys,
  )
})

t.test('the warning describes the effect, however the key is written', async t => {
  const rows: [string, RegExp][] = [
    ['log: { level: }', /log.level .* its default applies: info\./],
    ['log: { level }', /log.level .* its default applies: info\./],
    ['dns:\r\n  listen: \r\n', /dns.listen .* its default applies: no DNS server\./],
    ['secret_file:', /secret_file .* the option is not set\./],
    ['upgrade:\n  hodl:', /upgrade.hodl .* not a known key; did you mean upgrade.hold\?/],
  ]
  for (const [text, warning] of rows) t.match(load(text).warnings, [warning], text)
})

t.test('there is no warning if nothing is left to a default by accident', async t => {
  t.strictSame(load('auth:\n  oidc:\n    # issuer: x\nreports:\n').warnings, [], 'empty sections')
  t.strictSame(load('listen: null\nlog: { level: ~ }').warnings, [], 'an explicit null')
  t.strictSame(load('log.level: warn\nlog: { level: }').warnings, [], 'set elsewhere in the file')
  const overrides = { environment: { IPAM_UPGRADE_HOLD: 'true' }, flags: { node: 2 } }
  t.strictSame(load('node:\nupgrade: { hold: }', overrides).warnings, [], 'overridden')
  load('listen: 127.0.0.1:8090\n')
  t.strictSame(load(editConfigText(file, { listen: null })).warnings, [], 'reset by ipam itself')
})
