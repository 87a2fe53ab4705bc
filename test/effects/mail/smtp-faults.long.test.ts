// Sending mail to servers that hang, hang up or refuse: aborts, timeouts, the greeting, the sender and error messages.
import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { createInterface } from 'node:readline'
import type { SMTPServerOptions } from 'smtp-server'
import type { Test } from 'tap'
import {
  type Mail,
  type Mailer,
  type MailServer as MailTarget,
  openMailer,
} from '../../../src/effects/index.js'
import { greetingName } from '../../../src/effects/mail/greeting-name.js'
import {
  classifyMailFailure,
  explainSmtpError,
  type MailFailure,
} from '../../../src/effects/mail/mail-failure.js'
import { routeOf } from '../../../src/effects/mail/mail-route.js'
import type { MailerOptions } from '../../../src/effects/mail/mail-transport.js'
import { sendTestMail } from '../../../src/effects/mail/test-mail.js'
import type { Settings } from '../../../src/ledger/index.js'
import { deferred } from '../../../src/lib/index.js'
import { newAuthority } from '../../support/certificates.js'
import { MailServer } from '../../support/mail-server.js'
import { t } from '../../support/tap.js'

const PASSWORD = 'correct horse'
const USER = 'alerts@example.com'
const login = { user: USER, password: PASSWORD }
const neverAborted = new AbortController().signal
const patient = { connectMs: 60_000, greetingMs: 60_000, replyMs: 60_000, totalMs: 60_000 }
const mail: Mail = {
  from: 'ipam@example.com',
  to: 'noc@example.com',
  messageId: '<1@ipam>',
  dateMs: 0,
  subject: 'A subject',
  text: 'A text\n',
  headers: {},
}
const settings: Settings = {
  smtpHost: '127.0.0.1',
  smtpPort: 587,
  smtpUser: null,
  smtpPassword: null,
  smtpPasswordRevision: null,
  smtpFrom: null,
  alertEmail: 'noc@example.com',
  backupRetentionDays: 30,
  updatedMs: 0,
  revision: 1,
}

/** Replies by command, where `.` is the end of the content. A function takes over the socket instead of replying. */
type Script = Readonly<Record<string, string | ((socket: Socket) => void)>>

const usualReplies: Script = {
  greeting: '220 ready',
  EHLO: '250-hello\r\n250 AUTH PLAIN',
  STARTTLS: '502 5.5.1 not implemented',
  AUTH: '235 welcome',
  DATA: '354 go ahead',
}

/** A server that misbehaves in ways that a real one cannot be made to. */
async function scriptedServer(t: Test, script: Script): Promise<{ port: number; lines: string[] }> {
  const lines: string[] = []
  const server = createServer(socket => {
    let isInContent = false
    const answer = (command: string): void => {
      const reply = script[command] ?? usualReplies[command] ?? '250 ok'
      isInContent = command === 'DATA'
      if (typeof reply === 'string') socket.write(`${reply}\r\n`)
      else reply(socket)
    }
    const input = createInterface({ input: socket })
    socket.on('error', () => {})
    input.on('error', () => {})
    input.on('line', line => {
      lines.push(line)
      if (!isInContent || line === '.') answer(line.split(' ')[0] ?? '')
    })
    t.teardown(() => void socket.destroy())
    answer('greeting')
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => void server.close())
  return { port: (server.address() as AddressInfo).port, lines }
}

async function realServer(t: Test, options: SMTPServerOptions = {}): Promise<MailServer> {
  const server = await new MailServer(options).open()
  t.teardown(() => server.close())
  return server
}

function mailerFor(
  t: Test,
  target: Partial<MailTarget> & { readonly port: number },
  options: Partial<MailerOptions> = {},
): Mailer {
  const mailer = openMailer(
    { host: '127.0.0.1', user: null, password: null, ...target },
    { needsTls: false, onPlaintextLogin: () => {}, ...options },
  )
  t.teardown(() => mailer.close())
  return mailer
}

function failureOf(
  mailer: Mailer,
  { signal = neverAborted, timeouts = patient } = {},
): Promise<MailFailure | null> {
  return mailer.send(mail, signal, timeouts).then(() => null, classifyMailFailure)
}

t.test('an abort closes the connection at every step', async t => {
  for (const step of ['greeting', 'EHLO', 'handshake', 'AUTH', 'MAIL', 'RCPT', 'DATA', '.']) {
    const reached = deferred<Socket>()
    const stallHandshake = (socket: Socket): void => {
      socket.removeAllListeners('data').once('data', () => reached.resolve(socket))
      socket.write('220 go ahead\r\n')
    }
    const script = step === 'handshake' ? { STARTTLS: stallHandshake } : { [step]: reached.resolve }
    const { port } = await scriptedServer(t, script)
    const abort = new AbortController()
    const sending = failureOf(mailerFor(t, { port, ...login }), { signal: abort.signal })
    const socket = await reached.promise
    const closed = new Promise(resolve => socket.once('close', resolve))
    abort.abort()
    t.match(await sending, { code: 'EABORTED' }, step)
    await closed
  }
})

t.test('an abort while the mailer is still connecting sends nothing', async t => {
  const { port, lines } = await scriptedServer(t, {})
  const abort = new AbortController()
  const sending = failureOf(mailerFor(t, { port }), { signal: abort.signal })
  abort.abort()
  t.match(await sending, { code: 'EABORTED', reason: /cannot connect/ })
  t.strictSame(lines, [])
})

t.test('a lost connection is classified by how far the mail had got', async t => {
  const kinds = { greeting: 'server', EHLO: 'server', RCPT: 'deferred', '.': 'unconfirmed' }
  for (const [step, kind] of Object.entries(kinds)) {
    const { port } = await scriptedServer(t, { [step]: socket => socket.end() })
    t.match(await failureOf(mailerFor(t, { port })), { kind, responseCode: null }, step)
  }
})

t.test('each timeout ends the wait and is named', async t => {
  const { port } = await scriptedServer(t, { greeting: () => {} })
  for (const limit of ['greetingMs', 'replyMs', 'totalMs']) {
    const timeouts = { ...patient, [limit]: 50 }
    const failure = await failureOf(mailerFor(t, { port }), { timeouts })
    t.match(failure, { kind: 'server', code: 'ETIMEDOUT', reason: /0\.05 s/ }, limit)
  }
})

t.test('a test mail whose request runs out of time says how far it got', async t => {
  const request = new AbortController()
  const { port } = await scriptedServer(t, { '.': () => request.abort() })
  const dependencies = {
    settings: () => ({ ...settings, smtpPort: port }),
    openPassword: () => null,
    openMailer: (target: MailTarget) => mailerFor(t, target),
    timeMs: () => 0,
    uuid: () => 'a-uuid',
  }
  t.match(await sendTestMail(dependencies, request.signal), /may still arrive.*wait longer/)
})

t.test('a mail that hangs does not keep the mailer from sending another', async t => {
  const server = await realServer(t)
  const arrived = deferred<void>()
  const release = deferred<null>()
  server.judge = ({ subject }) => {
    if (subject !== mail.subject) return null
    arrived.resolve()
    return release.promise
  }
  const mailer = mailerFor(t, { port: server.port })
  const slow = failureOf(mailer)
  await arrived.promise
  await mailer.send({ ...mail, subject: 'Quick' }, neverAborted)
  release.resolve(null)
  t.equal(await slow, null)
  t.match(server.acceptedMails, [{ subject: 'Quick' }, { subject: mail.subject }])
})

t.test('a connection that the server closed between two mails is replaced', async t => {
  const { port } = await scriptedServer(t, { '.': socket => socket.end('250 queued\r\n') })
  const mailer = mailerFor(t, { port })
  t.strictSame([await failureOf(mailer), await failureOf(mailer)], [null, null])
})

t.test('the greeting uses the first real host name', async t => {
  const { port, lines } = await scriptedServer(t, {})
  await failureOf(mailerFor(t, { port }, { hostNames: ['ipam-0', 'ipam.example.net'] }))
  await failureOf(mailerFor(t, { port }, { hostNames: ['ipam-0'] }))
  t.strictSame(
    lines.filter(line => line.startsWith('EHLO')),
    ['EHLO ipam.example.net', 'EHLO example.com'],
  )
  const unusable = ['', 'vm', 'localhost.localdomain', '10.0.0.1', '::1', 'a_b.example', 'a b.org']
  t.equal(greetingName(unusable, '192.0.2.1'), '[192.0.2.1]')
  t.equal(greetingName(unusable, '2001:db8::1'), '[IPv6:2001:db8::1]')
  t.equal(greetingName(['Bücher.Example.'], '192.0.2.1'), 'xn--bcher-kva.example')
})

t.test("messages keep the server's status code, and never the password", async t => {
  const encoded = Buffer.from(PASSWORD).toString('base64')
  const cases: readonly (readonly [Script, RegExp])[] = [
    [{ greeting: '554 5.7.1 not on the list' }, /refused the connection: 554 5\.7\.1 not on/],
    [{ AUTH: `535 5.7.139 no ${encoded}` }, /\(535 5\.7\.139\): .*connector$/],
    [{ AUTH: `454-4.7.0 ${PASSWORD}\r\n454 later` }, /\(454 4\.7\.0\): .*at the moment$/],
    [{ RCPT: `550 5.7.1 not with ${PASSWORD}` }, /refused the mail: 550 5\.7\.1$/],
    [
      {
        EHLO: '250-hello\r\n250 PIPELINING',
        MAIL: socket => socket.removeAllListeners('data').end('550 5.7.1 go away\r\n'),
        RCPT: () => {},
        DATA: () => {},
      },
      /550 5\.7\.1 go away/,
    ],
  ]
  for (const [script, reason] of cases) {
    const { port } = await scriptedServer(t, script)
    const failure = await failureOf(mailerFor(t, { port, ...login }))
    t.match(failure, { reason })
    t.notMatch(failure?.reason, new RegExp(`horse|${encoded}`))
  }
  const { port } = await scriptedServer(t, {})
  t.match(await failureOf(mailerFor(t, { port, user: USER })), { reason: /smtp_password is not/ })
})

t.test('a certificate problem is not reported as a lack of TLS', async t => {
  const { cert, key } = newAuthority('a private CA')()
  const { port } = await realServer(t, { hideSTARTTLS: false, cert, key })
  for (const needsTls of [true, false]) {
    const failure = await failureOf(mailerFor(t, { port, ...login }, { needsTls }))
    t.match(failure, { kind: 'server', reason: /certificate is not trusted.*NODE_EXTRA_CA_CERTS/ })
    t.notMatch(failure?.reason, /no TLS|unencrypted/)
  }
  // A running process cannot be made to trust a CA, so the errors that follow the check of the issuer are made up.
  const reasonFor = (originalCode: string): string => {
    const error = Object.assign(new Error('details'), { originalCode })
    return explainSmtpError(error, { step: 'handshake', password: null }).message
  }
  t.match(reasonFor('ERR_TLS_CERT_ALTNAME_INVALID'), 'certificate is not valid for smtp_host')
  t.match(reasonFor('CERT_HAS_EXPIRED'), 'certificate is not valid (details)')
})

t.test('a refused sender is replaced, and the replacement is remembered', async t => {
  const server = await realServer(t)
  const senders: string[] = []
  server.judge = ({ from }) => {
    senders.push(from)
    return from === USER ? null : { code: 554, text: '5.2.252 not this sender' }
  }
  const notices: string[] = []
  const mailer = mailerFor(
    t,
    { port: server.port, fallbackSender: USER },
    { onFallbackSender: ({ reason }) => notices.push(reason) },
  )
  t.strictSame([await failureOf(mailer), await failureOf(mailer)], [null, null])
  t.strictSame(senders, [mail.from, USER, USER])
  t.equal(server.acceptedMails[0]?.headers.get('from'), USER)
  t.match(notices, { length: 1, 0: /5\.2\.252/ })
  server.judge = ({ from }) => ({ code: 550, text: `not ${from}` })
  t.match(await failureOf(mailer), { kind: 'refused', reason: /not alerts@.*not ipam@/ })
})

t.test('a mail that was deferred or may have arrived is not tried with another sender', async t => {
  const scripts: readonly Script[] = [{ '.': socket => socket.end() }, { '.': '451 4.3.0 later' }]
  for (const script of scripts) {
    const { port, lines } = await scriptedServer(t, script)
    await failureOf(mailerFor(t, { port, fallbackSender: USER }))
    t.equal(lines.filter(line => line.startsWith('MAIL')).length, 1)
  }
})

t.test('only the default sender has a replacement, and only if smtp_user is an address', t => {
  const fallbackOf = (smtpUser: string | null, smtpFrom: string | null): string | undefined => {
    const route = routeOf({ ...settings, smtpUser, smtpFrom }, () => null)
    if (route === null || route === 'unusable-password') throw new Error('no route')
    return route.server.fallbackSender
  }
  t.equal(fallbackOf(USER, null), USER)
  t.equal(fallbackOf(USER, 'ipam@example.com'), undefined)
  for (const user of [null, 'alerts', 'CORP\\alerts', 'alerts@CORP', 'ipam@example.com'])
    t.equal(fallbackOf(user, null), undefined, String(user))
  t.end()
})
