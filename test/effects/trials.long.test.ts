// Tests the trial webhook call and trial mail that a user can request ("test deliveries"), against a real receiver and
// a real mail server.

import {
  openMailer,
  openWebhookTransport,
  TargetPolicy,
  TestDeliveries,
} from '../../src/effects/index.js'
import type { Settings } from '../../src/ledger/index.js'
import { MailServer } from '../support/mail-server.js'
import { t } from '../support/tap.js'
import { WebhookReceiver } from '../support/webhook-receiver.js'

const signal = new AbortController().signal
const noSettings: Settings = {
  ...{ smtpHost: null, smtpPort: 587, smtpUser: null, smtpPassword: null, smtpFrom: null },
  ...{
    smtpPasswordRevision: null,
    alertEmail: null,
    backupRetentionDays: 30,
    updatedMs: 0,
    revision: 1,
  },
}

function deliveriesWith(settings: Settings = noSettings): TestDeliveries {
  // Stands in for decryption: the sealed (encrypted) form of `x` is `sealed x`.
  const unseal = (sealed: string) => (sealed.startsWith('sealed ') ? sealed.slice(7) : null)
  return new TestDeliveries({
    openSecret: unseal,
    openPassword: unseal,
    openTransport: () =>
      openWebhookTransport({ timeoutMs: 5_000, policy: new TargetPolicy({ deny: [], allow: [] }) }),
    openMailer: server => openMailer(server, { needsTls: false, onPlaintextLogin: () => {} }),
    settings: () => settings,
    timeMs: () => Date.parse('2026-01-31T12:00:00Z'),
    monotonicMs: () => performance.now(),
    uuid: () => 'a-uuid',
  })
}

const plainJson = { format: 'json', secretUrl: null, authorization: null } as const

t.test('a test delivery is signed like a real event', async t => {
  const receiver = await new WebhookReceiver().open()
  t.teardown(() => receiver.close())
  receiver.secrets.set('/hook', 'whsec_1')
  const hook = { url: `${receiver.url}/hook`, secret: 'sealed whsec_1', ...plainJson }
  t.match(await deliveriesWith().webhook(hook, signal), { statusCode: 200, error: null })
  t.match(receiver.received, [{ event: 'test', attempt: 1, signatureIsGood: true }])
  t.strictSame(JSON.parse(receiver.received[0]?.body ?? ''), {
    ...{ event_type: 'test', timestamp: '2026-01-31T12:00:00Z', data: {} },
  })
  receiver.statusOf = () => 500
  t.match(await deliveriesWith().webhook(hook, signal), { statusCode: 500, error: /500/ })
})

t.test('a failed test delivery reports the reason', async t => {
  const receiver = await new WebhookReceiver().open()
  const { url } = receiver
  await receiver.close()
  const gone = await deliveriesWith().webhook({ url, secret: 'sealed s', ...plainJson }, signal)
  t.match(gone, { statusCode: null, responseMs: null, error: String })
  const undecryptable = await deliveriesWith().webhook(
    { url, secret: 'of another cluster', ...plainJson },
    signal,
  )
  t.match(undecryptable.error, /another cluster secret/)
})

t.test('a test mail goes to the alert address', async t => {
  t.match(await deliveriesWith().mail(signal), /not set/)
  const server = await new MailServer().open()
  t.teardown(() => server.close())
  const settings = { ...noSettings, smtpHost: '127.0.0.1', smtpPort: server.port }
  const deliveries = deliveriesWith({ ...settings, alertEmail: 'network@example.com' })
  t.equal(await deliveries.mail(signal), null)
  t.match(server.acceptedMails, [{ to: ['network@example.com'], subject: '[IPAM] Test' }])
  server.judgeRecipient = () => ({ code: 550, text: 'nobody here' })
  t.match(await deliveries.mail(signal), /nobody here/)
})
