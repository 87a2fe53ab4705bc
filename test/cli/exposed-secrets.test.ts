// Files of secrets that every user of the machine can read are named at the start, with what closes them.
import { chmodSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { exposedSecretWarnings } from '../../src/cli/local/exposed-secrets.js'

t.test('who else can read a secret is said once, with the command that ends it', async t => {
  const folder = t.testdir()
  const path = join(folder, 'secret')
  writeFileSync(path, 'sixteen characters')
  const none = { 'http.tls.key': null, 'tls.peer_key': null, data_dir: folder }
  const said = (mode: number) => {
    chmodSync(path, mode)
    return exposedSecretWarnings({ ...none, secret_file: path })
  }
  const warning = `warning: others can read the cluster's secret in ${path}: chmod 600 ${path}\n`
  t.strictSame(said(0o644), [warning])
  t.strictSame(said(0o600), [])
  t.strictSame(said(0o640), [], 'its group is chosen by whoever made the file')
  chmodSync(path, 0o604)
  const own = exposedSecretWarnings({ ...none, secret_file: null })
  t.match(own, [/this node's secret in .*chmod 600/], 'the one that it has made itself')
  const elsewhere = { ...none, secret_file: null, data_dir: join(folder, 'none') }
  t.strictSame(exposedSecretWarnings(elsewhere), [], 'before its first start it has none')
  const keys = { 'http.tls.key': path, 'tls.peer_key': path }
  t.match(exposedSecretWarnings(keys), [
    /key for clients .*chmod 600/,
    /key for the other nodes .*chmod 600/,
  ])
})
