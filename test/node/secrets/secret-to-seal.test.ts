// Finding the secrets that an older version stored in plaintext, so that they can be sealed (encrypted) one by one.
// Webhooks whose secret has been sealed are not scanned again.

import {
  Sealer,
  systemRandom,
  TSIG_SECRET_PURPOSE,
  WEBHOOK_SECRET_PURPOSE,
} from '../../../src/auth/index.js'
import type { Command } from '../../../src/ledger/index.js'
import { SecretsToSeal } from '../../../src/node/secrets/secret-to-seal.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'

const SECRET = 'a secret of the cluster, long enough'
const OLD_SECRET = 'the secret that this node had before'

t.test('each secret is sealed once, including those of webhooks added later', async t => {
  const gateway = await StoreGateway.openFor(t)
  const { reads } = gateway.store
  const credentials = { passwordHash: 'hash', email: 'root@example.com' }
  gateway.apply({ type: 'user.bootstrap', username: 'root', ...credentials })
  // Root, signed in with an access token. `epoch` must equal the user's, which starts at 1.
  const principal = {
    kind: 'access',
    userId: 1,
    permission: 'admin',
    tokenId: 'j',
    epoch: 1,
  } as const
  const applyAsRoot = (command: Command) => {
    const context = { origin: { actor: 'root', clientAddress: null, userAgent: null }, principal }
    const outcome = gateway.apply(command, { ...context, idempotency: null, timeoutMs: 0 })
    if (!outcome.ok) throw new Error(JSON.stringify(outcome.refusal))
  }
  const createWebhook = (secret: string) => {
    const facts = { url: 'https://hooks.example.com', events: ['host.allocated'] } as const
    applyAsRoot({ type: 'webhook.create', secret, description: null, ...facts })
  }
  // The cluster's first key for signing access tokens.
  const key = { id: 'k', secret: 'clear', keepMs: 1, onlyFirst: true }
  gateway.apply({ type: 'signing-key.rotate', ...key })
  for (const secret of ['first', 'second']) createWebhook(secret)
  gateway.apply({ type: 'settings.update', ifRevision: null, set: { smtpPassword: 'clear' } })
  const scannedAfterIds: number[] = []
  const { webhooks } = reads
  const secretsAfter = webhooks.secretsAfter.bind(webhooks)
  webhooks.secretsAfter = id => {
    scannedAfterIds.push(id)
    return secretsAfter(id)
  }

  const toSeal = new SecretsToSeal(new Sealer(SECRET, systemRandom, [OLD_SECRET]))
  const sealAll = () => {
    const done: string[] = []
    for (let next = toSeal.next(reads); next !== null; next = toSeal.next(reads)) {
      done.push(`${next.what} ${next.id}`)
      gateway.apply(next)
    }
    return done
  }
  t.match(sealAll(), ['signing-key k', 'webhook 1', 'webhook 2', /^smtp-password /])
  t.strictSame(sealAll(), [])
  t.equal(scannedAfterIds.at(-1), 2)
  createWebhook('third')
  t.strictSame(sealAll(), ['webhook 3'])
  // A credential can be replaced after its webhook was checked, by a node that still uses the old secret.
  for (const header of ['Bearer one', 'Bearer two']) {
    const authorization = new Sealer(OLD_SECRET, systemRandom).seal(header, WEBHOOK_SECRET_PURPOSE)
    applyAsRoot({ type: 'webhook.update', id: 1, set: { authorization } })
    const outdated = toSeal.next(reads)
    t.match(sealAll(), [/^webhook 1 \d+ authorization$/])
    const sealed = reads.webhooks.webhook(1)?.authorization ?? ''
    t.equal(new Sealer(SECRET, systemRandom).open(sealed, WEBHOOK_SECRET_PURPOSE), header)
    applyAsRoot({
      type: 'webhook.update',
      id: 1,
      set: { authorization: sealed, description: header },
    })
    gateway.apply(outdated as Command)
    t.equal(reads.webhooks.webhook(1)?.authorization, sealed, 'a late command undoes no edit')
  }
  const set = { tsigKey: 'transfer', tsigSecret: 'clear' }
  gateway.apply({ type: 'zone.create', name: 'corp.example', set })
  t.match(sealAll(), [/^tsig 1 /])
  t.match(reads.zones().byName('corp.example')?.tsig, { name: 'transfer', secret: /^sealed/ })
  t.equal(new SecretsToSeal(new Sealer(null, systemRandom)).next(reads), null)
})

t.test('the secrets of many zones are checked over several calls, and only once', async t => {
  const gateway = await StoreGateway.openFor(t)
  const sealer = new Sealer(SECRET, systemRandom)
  const sealed = sealer.seal('secret', TSIG_SECRET_PURPOSE)
  for (let n = 1; n <= 501; n++) {
    const set = { tsigKey: 'transfer', tsigSecret: n === 501 ? 'clear' : sealed }
    gateway.apply({ type: 'zone.create', name: `z${n}.example`, set })
  }
  const checks = t.capture(sealer, 'reseal', sealer.reseal)
  const toSeal = new SecretsToSeal(sealer)
  t.equal(toSeal.next(gateway.store.reads), null)
  t.equal(checks().length, 500)
  t.match(toSeal.next(gateway.store.reads), { what: 'tsig', id: /^501 / })
  t.equal(checks().length, 1)
})
