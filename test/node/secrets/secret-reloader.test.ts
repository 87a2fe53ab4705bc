// Rereading the secret files without a request from the operator.
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { loadConfig } from '../../../src/config/index.js'
import { NodeSecrets } from '../../../src/node/secrets/node-secrets.js'
import { SecretReloader } from '../../../src/node/secrets/secret-reloader.js'
import { t } from '../../support/tap.js'

const SECOND = 'the second secret of the cluster'

function open(t: Test) {
  const main = join(t.testdir({ secret: 'the first secret of the cluster' }), 'secret')
  const also = `${main}.also`
  const { config } = loadConfig({ file: null, environment: {}, flags: { secret_file: main } })
  const seen = { errors: 0, reports: 0 }
  const log = { info: () => {}, error: () => void seen.errors++ }
  const secrets = NodeSecrets.open(config, log) as NodeSecrets
  secrets.onReport(() => seen.reports++)
  const rules = { log, findRefusal: (): string | null => null }
  return {
    also,
    seen,
    secrets,
    rules,
    reloader: new SecretReloader(secrets, { main, also }, rules),
  }
}

t.test('polling reports only changes', async t => {
  const { also, seen, secrets, reloader } = open(t)
  reloader.poll()
  t.same(seen, { errors: 0, reports: 0 })
  writeFileSync(also, 'short')
  reloader.poll()
  reloader.poll()
  t.same(seen, { errors: 1, reports: 1 })
  rmSync(also)
  reloader.poll()
  t.equal(secrets.report.refusal, undefined)
  writeFileSync(also, SECOND)
  reloader.poll()
  t.equal(secrets.pair.also, SECOND)
})

for (const lacksSecret of [true, false])
  t.test(`a refused reload is retried only if a secret was missing: ${lacksSecret}`, async t => {
    const { also, secrets, rules, reloader } = open(t)
    writeFileSync(also, SECOND)
    rules.findRefusal = () => 'too early'
    reloader.reload({ lacksSecret })
    reloader.poll()
    t.equal(secrets.pair.also, null)
    rules.findRefusal = () => null
    reloader.poll()
    t.equal(secrets.pair.also, lacksSecret ? SECOND : null)
    reloader.reload({ lacksSecret })
    t.equal(secrets.pair.also, SECOND)
  })
