// Tests the startup warning about world-readable secret files.
import { chmodSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { exposedSecretWarnings } from '../../../src/cli/local/exposed-secrets.js'
import { t } from '../../support/tap.js'

t.test(
  'a world-readable secret gives one warning, with the chmod command that fixes it',
  async t => {
    const folder = t.testdir()
    const path = join(folder, 'secret')
    writeFileSync(path, 'sixteen characters')
    const defaults = { 'http.tls.key': null, 'tls.peer_key': null, data_dir: folder }
    const warningsForMode = (mode: number) => {
      chmodSync(path, mode)
      return exposedSecretWarnings({ ...defaults, secret_file: path })
    }
    const warning = `warning: others can read the cluster's secret in ${path}: chmod 600 ${path}\n`
    t.strictSame(warningsForMode(0o644), [warning])
    t.strictSame(warningsForMode(0o600), [])
    t.strictSame(warningsForMode(0o640), [], 'group access is assumed to be intentional')
    chmodSync(path, 0o604)
    const generated = exposedSecretWarnings({ ...defaults, secret_file: null })
    t.match(
      generated,
      [/this node's secret in .*chmod 600/],
      'the secret that the node generated is checked too',
    )
    const elsewhere = { ...defaults, secret_file: null, data_dir: join(folder, 'none') }
    t.strictSame(
      exposedSecretWarnings(elsewhere),
      [],
      'no warning before the first start, when there is no secret yet',
    )
    const keys = { 'http.tls.key': path, 'tls.ca_key': path, 'tls.peer_key': path }
    t.match(exposedSecretWarnings(keys), [
      /key for clients .*chmod 600/,
      /key of the cluster's CA .*chmod 600/,
      /key for the other nodes .*chmod 600/,
    ])
  },
)
