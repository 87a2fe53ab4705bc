// Sending mail to a real SMTP server: what arrives, login and TLS, and how failures are classified.
// `server.acceptedMails` lists the accepted mails. `server.judge` and `judgeRecipient` return an SMTP error, or null to accept.
import type { SMTPServerOptions } from 'smtp-server'
import type { Test } from 'tap'
import { openMailer } from '../../../src/effects/index.js'
import { classifyMailFailure } from '../../../src/effects/mail/mail-failure.js'
import { composeMail, type MailContext } from '../../../src/effects/mail/mail-text.js'
import type { Alert } from '../../../src/ledger/index.js'
import { MailServer } from '../../support/mail-server.js'
import { freePorts } from '../../support/processes.js'
import { t } from '../../support/tap.js'

const RAISED_MS = Date.UTC(2026, 0, 31, 12)
/** Offers STARTTLS with the untrusted certificate that ships with the smtp-server package. */
const WITH_TLS = { hideSTARTTLS: false }
const neverAborted = new AbortController().signal

/**
 * `figure` depends on the kind: utilization in hundredths of a percent, an expiry time, or a number of MACs. `mails`
 * counts the mails due so far, and `mailed` those sent.
 */
const alert: Alert = {
  ...{ id: 17, kind: 'utilization', severity: 'high', networkId: 3, allocationId: null },
  ...{ subject: '10.0.0.0/24', figure: 9230, raisedMs: RAISED_MS, resolvedMs: null },
  ...{ mails: 2, mailed: 0, revision: 9, vrfId: 1, trouble: null },
}
const context: MailContext = {
  settings: { smtpFrom: null, alertEmail: 'noc@example.com' },
  ...{ clusterUuid: 'c-1', vrfName: 'default', locale: 'en', nowMs: RAISED_MS + 1000 },
}

async function start(t: Test, options: SMTPServerOptions = {}) {
  const server = await new MailServer(options).open()
  t.teardown(() => server.close())
  return server
}

const tlsOptional = { needsTls: false, onPlaintextLogin: () => {} }

/** @returns a function that sends a mail, by default the one for `alert` */
function mailerTo(t: Test, port: number, user: string | null = null, password = 'wrong horse') {
  const mailer = openMailer({ host: '127.0.0.1', port, user, password }, tlsOptional)
  t.teardown(() => mailer.close())
  return (mail = composeMail(alert, context), signal = neverAborted) => mailer.send(mail, signal)
}

/** @returns how the failure is classified, or null if the mail was sent */
async function failure(sending: Promise<void>) {
  return sending.then(
    () => null,
    error => classifyMailFailure(error),
  )
}

t.test('a mail names the VRF, and says why a network is full', async t => {
  const full = { ...alert, kind: 'full', severity: 'critical', figure: 5000, vrfId: 2 } as const
  const { subject, text } = composeMail(full, { ...context, vrfName: 'lab' })
  t.equal(
    subject,
    '[IPAM] Critical: 10.0.0.0/24 ran out of addresses: 50% allocated, the rest reserved or on hold (VRF lab)',
  )
  t.match(text, '\nVRF: lab\n')
  t.match(composeMail(alert, context).text, '\nVRF: default\n')
})

t.test('an alert arrives in English, encrypted where the server offers it', async t => {
  const server = await start(t, WITH_TLS)
  await mailerTo(t, server.port)()
  const [mail] = server.acceptedMails
  t.match(mail, {
    ...{ from: 'ipam@example.com', to: ['noc@example.com'], secure: true, user: null },
    messageId: '<alert-17-2.c-1@ipam>',
    subject: '[IPAM] High: 10.0.0.0/24 is 92.3% full',
  })
  t.match(mail?.text, /^10\.0\.0\.0\/24 is 92\.3% full\n\nSeverity: High\nKind: utilization\n/)
  t.match(mail?.text, /Raised: 2026-01-31 12:00:00 UTC\nCluster: c-1\n/)
  t.notMatch(mail?.text, /Resolved/)
  t.equal(mail?.headers.get('x-ipam-alert'), '17; kind=utilization; severity=high; mail=2')
  t.equal(mail?.headers.get('auto-submitted'), 'auto-generated')
  t.match(mail?.headers.get('date'), /31 Jan 2026 12:00:01/)
})

const chineseCases: readonly (readonly [Alert, string, RegExp])[] = [
  [alert, '[IPAM] 高: 网段 10.0.0.0/24 的使用率已达 92.3%', /级别: 高\n类型: 使用率\n/],
  [
    {
      ...{ ...alert, kind: 'expiry', severity: 'medium', allocationId: 5, subject: '10.0.0.5' },
      figure: RAISED_MS + 86_400_000,
    },
    '[IPAM] 中: 10.0.0.5 的租约将于 2026-02-01 12:00:00 UTC 到期',
    /发生时间: 2026-01-31 12:00:00 UTC/,
  ],
  [
    { ...alert, kind: 'conflict', figure: 3, resolvedMs: RAISED_MS + 5000 },
    '[IPAM] 高: 10.0.0.0/24 对应 3 个 MAC 地址',
    /该告警现已解除。\n[\s\S]*解除时间: 2026-01-31 12:00:05 UTC/,
  ],
]

t.test('alerts arrive in Chinese, over one connection', async t => {
  const server = await start(t)
  const send = mailerTo(t, server.port)
  const settings = { ...context.settings, smtpFrom: 'ipam@ipam.example.com' }
  for (const [sampleAlert, subject, text] of chineseCases) {
    await send(composeMail(sampleAlert, { ...context, settings, locale: 'zh' }))
    const mail = server.acceptedMails.at(-1)
    t.equal(mail?.subject, subject)
    t.match(mail?.text, text)
    t.equal(mail?.from, 'ipam@ipam.example.com')
  }
  t.equal(server.connections, 1)
})

t.test('an address with a comma is not split into several recipients', async t => {
  const server = await start(t)
  const alertEmail = 'a,b@example.com'
  await mailerTo(
    t,
    server.port,
  )(composeMail(alert, { ...context, settings: { smtpFrom: null, alertEmail } }))
  t.equal(server.acceptedMails[0]?.to.length, 1)
})

const onAuth: NonNullable<SMTPServerOptions['onAuth']> = ({ username, password }, _, done) => {
  if (username === 'ipam' && password === 'correct horse') done(null, { user: 'ipam' })
  else done(new Error(`no ${username} with ${password}`))
}

t.test('the mailer logs in, and a failed login does not leak the password', async t => {
  const server = await start(t, { authOptional: false, allowInsecureAuth: true, onAuth })
  await mailerTo(t, server.port, 'ipam', 'correct horse')()
  t.match(server.acceptedMails, [{ user: 'ipam' }])
  const refused = await failure(mailerTo(t, server.port, 'ipam')())
  t.match(refused, { kind: 'server', code: 'EAUTH', responseCode: 535, reason: /the password/ })
  t.notMatch(JSON.stringify(refused), /horse/)
})

t.test('without TLS the password is sent with a warning, unless TLS is required', async t => {
  const disabledCommands = ['STARTTLS']
  const server = await start(t, { allowInsecureAuth: true, onAuth, disabledCommands })
  let warnings = 0
  const mailerWith = (needsTls: boolean) => {
    const to = { host: '127.0.0.1', port: server.port, user: 'ipam', password: 'correct horse' }
    const mailer = openMailer(to, { needsTls, onPlaintextLogin: () => warnings++ })
    t.teardown(() => mailer.close())
    return mailer
  }
  const tlsRequiredFailure = await failure(
    mailerWith(true).send(composeMail(alert, context), neverAborted),
  )
  t.match(tlsRequiredFailure, {
    kind: 'server',
    code: 'ETLS',
    reason: /offers no TLS \(5\d\d .*alerts\.smtp_tls/,
  })
  t.strictSame([server.acceptedMails.length, warnings], [0, 0])
  const mailer = mailerWith(false)
  for (let n = 0; n < 2; n++) await mailer.send(composeMail(alert, context), neverAborted)
  t.match(server.acceptedMails, [{ user: 'ipam', secure: false }, { user: 'ipam' }])
  t.equal(warnings, 1, 'the warning is given only once')
})

t.test('no password is sent to a server with an untrusted certificate', async t => {
  const server = await start(t, { ...WITH_TLS, onAuth })
  const refused = await failure(mailerTo(t, server.port, 'ipam', 'correct horse')())
  t.match(refused, { kind: 'server', responseCode: null, reason: /certificate/ })
  t.strictSame(server.acceptedMails, [])
})

t.test('the reply code decides between a rejected and a deferred mail', async t => {
  const server = await start(t)
  const send = mailerTo(t, server.port)
  const answers = [
    [554, 'refused'],
    [451, 'deferred'],
    [421, 'deferred'],
  ] as const
  for (const [code, kind] of answers) {
    server.judge = () => ({ code, text: `no, ${code}` })
    t.match(await failure(send()), { kind, responseCode: code }, `${code} to the mail`)
    server.judge = () => null
    server.judgeRecipient = () => ({ code, text: `no, ${code}` })
    t.match(await failure(send()), { kind, responseCode: code }, `${code} to the recipient`)
    server.judgeRecipient = () => null
  }
  await send()
  t.equal(server.acceptedMails.length, 1)
})

t.test('an unreachable server counts as a server failure', async t => {
  const [port = 0] = await freePorts(1)
  t.match(await failure(mailerTo(t, port)()), { kind: 'server', reason: /ECONNREFUSED/ })
})

t.test('any thrown value can be classified, and long reasons are truncated', t => {
  for (const error of [null, undefined, 'no', new Error('x'.repeat(1000))])
    t.match(classifyMailFailure(error), { kind: 'deferred', code: 'EUNKNOWN', responseCode: null })
  t.equal(classifyMailFailure(new Error('x'.repeat(1000))).reason.length, 200)
  t.end()
})
