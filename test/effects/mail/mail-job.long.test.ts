// The mail job, on virtual time: the leader retries each alert's mail until the server accepts it, then records that in
// the Raft log. A mail that fails or hangs does not block the others.
import type { Test } from 'tap'
import {
  type Mail,
  MailJob,
  type MailServer as MailTarget,
  mailJobDefaults,
} from '../../../src/effects/index.js'
import { MailError, type MailFailureKind } from '../../../src/effects/mail/mail-failure.js'
import { GatewayError } from '../../../src/gateway/index.js'
import { settle } from '../../support/sim-clock.js'
import { openGateway, type StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { AlertingWorld, HOUR_MS, SECOND_MS } from '../alerts/alerting-world.js'

const MINUTE_MS = 60 * SECOND_MS
/** Long enough for a new leader to finish its initial wait and start sending. */
const SETTLED_MS = mailJobDefaults.settleMs + 2 * mailJobDefaults.everyMs

function mailError(kind: MailFailureKind, code: string, responseCode: number | null): MailError {
  return new MailError({ kind, code, responseCode, reason: 'a reason' })
}

const down = mailError('server', 'ESOCKET', null)
const busy = mailError('server', 'EPROTOCOL', 421)
const greylisted = mailError('deferred', 'EENVELOPE', 451)
const refused = mailError('refused', 'EMESSAGE', 554)
const unconfirmed = mailError('unconfirmed', 'ETIMEDOUT', null)
const hang = (): Promise<never> => new Promise(() => {})

class MailWorld extends AlertingWorld {
  /** The term in which this node leads; null while it is a follower. */
  term: number | null = 1
  readonly sent: Mail[] = []
  readonly tried: { readonly id: number; readonly atMs: number }[] = []
  /** The server settings of each mailer that the job opened. */
  readonly targets: MailTarget[] = []
  /** The server's reply to the mail for this alert: an error, or null to accept it. */
  answer: (id: number) => Promise<Error | null> | Error | null = () => null
  readonly counts = { sent: 0, failed: 0 }
  closedMailers = 0
  /** How many mails the server is working on. */
  connections = 0
  readonly job: MailJob

  constructor(t: Test, gateway: StoreGateway, everyMs: number = mailJobDefaults.everyMs) {
    super(gateway)
    this.setAlertEmail('noc@example.com')
    this.job = new MailJob(
      { ...mailJobDefaults, everyMs, locale: 'en' },
      {
        gateway: this.gateway,
        leadingTerm: () => this.term,
        effectsOff: () => this.effectsOff,
        settings: () => this.gateway.store.reads.catalogue().settings(),
        // Fake decryption. 'of another secret' stands for a password that this node cannot decrypt.
        openPassword: sealed => (sealed.startsWith('of another') ? null : `clear ${sealed}`),
        clusterUuid: () => 'c-1',
        alertsToMail: limit => this.reads.alertsToMail(limit),
        alert: id => this.reads.alert(id),
        unservedScopes: () => [],
        vrfName: id => this.gateway.store.reads.vrf(id)?.name ?? null,
        openMailer: target => {
          this.targets.push(target)
          return {
            send: (mail, signal) => this.#receive(mail, signal),
            close: () => void this.closedMailers++,
          }
        },
        entryTimeMs: () => this.timeMs(),
        onWake: this.onWake,
        clock: this.clock.node(),
        random: () => 0,
        log: { info: this.log('info'), warn: this.log('warn') },
        metrics: {
          sent: () => void this.counts.sent++,
          failed: () => void this.counts.failed++,
        },
      },
    )
    t.teardown(() => Promise.all([this.job.close(), this.clock.run(mailJobDefaults.stopMs)]))
  }

  /** Raises `count` alerts by creating that many /24 networks with 210 addresses allocated. */
  raise(count: number): void {
    const networkIds = Array.from({ length: count }, (_, at) =>
      this.createFilledNetwork(`10.${this.reads.rows.networks.all().length}.${at}.0/24`, 210),
    )
    this.apply({ type: 'alerts.review', networkIds, allocationIds: [], forgetBeforeMs: 0 })
  }

  get sentAlertIds(): readonly number[] {
    return this.sent.map(alertIdOf)
  }

  /** The ids of the alerts whose mail is recorded as sent in the replicated state. */
  get recorded(): readonly number[] {
    // `mails` counts the mails due for an alert, and `mailed` those that were sent.
    return this.alerts()
      .filter(({ mails, mailed }) => mailed === mails)
      .map(({ id }) => id)
  }

  /** An answer that takes `delayMs` of virtual time. */
  after(delayMs: number, error: Error | null = null): Promise<Error | null> {
    return new Promise(resolve => this.clock.at(delayMs, () => resolve(error)))
  }

  /** The time between consecutive attempts to send this alert's mail. */
  gapsOf(alertId: number): readonly number[] {
    const times = this.tried.filter(({ id }) => id === alertId).map(({ atMs }) => atMs)
    return times.slice(1).map((atMs, at) => atMs - (times[at] ?? 0))
  }

  async #receive(mail: Mail, signal: AbortSignal): Promise<void> {
    this.tried.push({ id: alertIdOf(mail), atMs: this.clock.nowMs })
    const aborted = new Promise<Error>(resolve => {
      signal.addEventListener('abort', () => resolve(new Error('aborted')))
    })
    this.connections += 1
    const error = await Promise.race([this.answer(alertIdOf(mail)), aborted])
    this.connections -= 1
    if (error !== null) throw error
    this.sent.push(mail)
  }
}

function alertIdOf({ messageId }: Mail): number {
  return Number(/alert-(\d+)-/.exec(messageId)?.[1])
}

t.test('every alert is mailed once, oldest first, and then the job is idle', async t => {
  const world = new MailWorld(t, await openGateway(t))
  world.raise(5)
  await world.run(SETTLED_MS)
  t.strictSame(world.sentAlertIds, [1, 2, 3, 4, 5])
  t.match(
    world.proposedCommands,
    [1, 2, 3, 4, 5].map(id => ({ type: 'alert.mailed', id, number: 1 })),
  )
  t.match(world.sent[0], { to: 'noc@example.com', messageId: '<alert-1-1.c-1@ipam>' })
  t.match(world.targets, [{ host: '127.0.0.1', port: 25, user: null, password: null }])
  await world.run(10 * MINUTE_MS)
  t.equal(world.sent.length, 5)
  t.equal(world.gateway.readsAsked.length, 1, 'the leader catches up with the log only once')
  t.strictSame(world.counts, { sent: 5, failed: 0 })
  t.strictSame(world.logged, [])
})

t.test('the password is decrypted for the server; if it cannot be, mail waits', async t => {
  const world = new MailWorld(t, await openGateway(t))
  const setPassword = (smtpPassword: string) =>
    world.apply({
      type: 'settings.update',
      ifRevision: null,
      set: { smtpUser: 'me', smtpPassword },
    })
  setPassword('of another secret')
  world.raise(2)
  await world.run(10 * MINUTE_MS)
  t.strictSame(world.tried, [])
  t.match(
    world.logged,
    [{ level: 'warn', message: /until smtp_password is set again/ }],
    'logged once',
  )
  setPassword('sealed')
  await world.run(SETTLED_MS)
  t.strictSame(world.sentAlertIds, [1, 2])
  t.match(world.targets, [{ user: 'me', password: 'clear sealed' }])
})

t.test(
  'an alert whose severity rose while it waited is mailed once, with the new severity',
  async t => {
    const world = new MailWorld(t, await openGateway(t))
    world.raise(1)
    // Allocates 40 more addresses in network 1, which makes its alert critical.
    world.allocateAddresses(1, 40)
    world.apply({ type: 'alerts.review', networkIds: [1], allocationIds: [], forgetBeforeMs: 0 })
    await world.run(SETTLED_MS)
    t.match(world.sent, [{ messageId: '<alert-1-2.c-1@ipam>', subject: /Critical/ }])
    await world.run(MINUTE_MS)
    t.equal(world.sent.length, 1)
  },
)

t.test(
  'a follower sends nothing; a new leader first lets its predecessor record what it sent',
  async t => {
    const world = new MailWorld(t, await openGateway(t))
    world.term = null
    world.raise(3)
    await world.run(10 * MINUTE_MS)
    t.strictSame(world.tried, [])
    t.strictSame(world.gateway.readsAsked, [])
    world.term = 7
    await world.run(mailJobDefaults.settleMs - SECOND_MS)
    // Committed, but not applied on this node until its next linearizable read.
    world.gateway.unapplied.push({ type: 'alert.mailed', id: 1, number: 1 })
    t.strictSame(world.tried, [])
    await world.run(4 * SECOND_MS)
    t.strictSame(world.sentAlertIds, [2, 3], 'and catches up with the log before sending')
  },
)

t.test('with effects off, or nobody to mail to, mails wait', async t => {
  const world = new MailWorld(t, await openGateway(t))
  world.raise(2)
  // As after a restore, until `ipam effects on`.
  world.effectsOff = true
  await world.run(MINUTE_MS)
  t.strictSame(world.tried, [])
  world.effectsOff = false
  world.setAlertEmail(null)
  await world.run(MINUTE_MS)
  t.strictSame(world.tried, [])
  world.setAlertEmail('noc@example.com')
  await world.run(2 * SECOND_MS)
  t.strictSame(world.sentAlertIds, [1, 2])
})

t.test('a failing server is retried with backoff, and logged once', async t => {
  const world = new MailWorld(t, await openGateway(t))
  world.raise(3)
  world.answer = () => down
  await world.run(2 * HOUR_MS)
  t.ok(
    world.tried.every(({ id }) => id === 1),
    'the oldest first',
  )
  const gaps = world.gapsOf(1)
  t.strictSame(
    gaps.slice(0, 10),
    [1, 2, 4, 8, 16, 32, 64, 128, 256, 300].map(s => s * SECOND_MS),
  )
  t.ok(
    gaps.slice(10).every(gap => gap === 5 * MINUTE_MS),
    'then every five minutes',
  )
  t.match(world.logged, [
    { level: 'warn', message: /cannot send mail/, fields: { code: 'ESOCKET', host: '127.0.0.1' } },
  ])
  world.answer = () => busy
  await world.run(5 * MINUTE_MS)
  t.equal(world.logged.length, 2, 'a different error is logged again')
  world.answer = () => null
  await world.run(5 * MINUTE_MS)
  t.strictSame(world.sentAlertIds, [1, 2, 3])
  t.match(world.logged[2], { level: 'info', message: /accepting mail again/ })
  t.equal(world.logged.length, 3)
  t.equal(world.counts.failed, world.tried.length - 3)
})

t.test('when the mail settings change, the new server is tried at once', async t => {
  const world = new MailWorld(t, await openGateway(t))
  world.raise(1)
  world.answer = () => down
  await world.run(HOUR_MS)
  const tried = world.tried.length
  world.apply({ type: 'settings.update', ifRevision: null, set: { backupRetentionDays: 7 } })
  await world.run(2 * SECOND_MS)
  t.equal(world.tried.length, tried, 'unrelated settings trigger no retry')
  world.answer = () => null
  world.setAlertEmail('noc@example.com', 587)
  await world.run(2 * SECOND_MS)
  t.strictSame(world.sentAlertIds, [1])
  t.strictSame(
    world.targets.map(({ port }) => port),
    [25, 587],
  )
  t.equal(world.closedMailers, 1)
  world.apply({
    ...{ type: 'settings.update', ifRevision: null },
    set: { smtpUser: 'ipam', smtpPassword: 'correct horse' },
  })
  world.raise(1)
  await world.run(2 * SECOND_MS)
  t.match(world.targets[2], { user: 'ipam', password: 'correct horse' })
  t.notMatch(JSON.stringify(world.logged), /horse/)
})

t.test('a permanently rejected mail does not block the others', async t => {
  const world = new MailWorld(t, await openGateway(t))
  world.raise(4)
  world.answer = id => (id === 2 ? refused : null)
  await world.run(SETTLED_MS)
  t.strictSame(world.sentAlertIds, [1, 3, 4])
  await world.run(4 * HOUR_MS)
  world.raise(1)
  await world.run(SECOND_MS)
  t.strictSame(world.sentAlertIds, [1, 3, 4, 5])
  const gaps = world.gapsOf(2)
  t.strictSame(
    gaps,
    [1, 2, 4, 8, 16, 32, 64].map(minutes => minutes * MINUTE_MS),
  )
  t.match(world.logged, [
    { message: /rejected a message/, fields: { alert: 2, responseCode: 554 } },
  ])
  world.answer = () => null
  await world.run(2 * HOUR_MS + 10 * MINUTE_MS)
  t.strictSame(world.recorded, [1, 2, 3, 4, 5])
})

t.test('a server that rejects every mail is not flooded, and every mail gets its turn', async t => {
  const world = new MailWorld(t, await openGateway(t), 20 * SECOND_MS)
  world.raise(30)
  world.answer = () => refused
  await world.run(MINUTE_MS)
  t.ok(world.tried.length <= 13, `${world.tried.length} at once`)
  await world.run(6 * HOUR_MS)
  t.equal(new Set(world.tried.map(({ id }) => id)).size, 30)
  t.ok(world.tried.length < 100, `${world.tried.length} in six hours`)
  world.answer = () => null
  await world.run(24 * HOUR_MS)
  t.equal(world.recorded.length, 30)
  t.equal(world.sent.length, 30)
})

t.test('a sent mail is recorded before anything else, even by a deposed leader', async t => {
  const world = new MailWorld(t, await openGateway(t))
  world.raise(3)
  let acceptMail = (): void => {}
  world.answer = () =>
    new Promise(resolve => {
      acceptMail = () => resolve(null)
    })
  await world.run(SETTLED_MS)
  t.equal(world.tried.length, 1)
  world.term = null
  world.gateway.failure = new GatewayError('no-leader', 'known', 'no leader')
  acceptMail()
  await settle()
  await world.run(5 * SECOND_MS)
  t.strictSame(world.recorded, [])
  world.gateway.failure = null
  await world.run(SECOND_MS)
  t.strictSame(world.recorded, [1])
  await world.run(MINUTE_MS)
  t.equal(world.tried.length, 1, 'and no further mail was attempted')
  t.strictSame(world.logged, [])
})

t.test('losing and regaining leadership during one mail makes the job start over', async t => {
  const world = new MailWorld(t, await openGateway(t))
  world.raise(2)
  let acceptMail = (): void => {}
  world.answer = () =>
    new Promise(resolve => {
      acceptMail = () => resolve(null)
    })
  await world.run(SETTLED_MS)
  world.term = 3
  world.gateway.unapplied.push({ type: 'alert.mailed', id: 2, number: 1 })
  acceptMail()
  await world.run(SETTLED_MS)
  t.strictSame(world.sentAlertIds, [1], 'the interim leader sent the other mail')
})

t.test('a stopping node lets the mail in flight finish, and records it', async t => {
  const world = new MailWorld(t, await openGateway(t))
  world.raise(3)
  let acceptMail = (): void => {}
  world.answer = () =>
    new Promise(resolve => {
      acceptMail = () => resolve(null)
    })
  await world.run(SETTLED_MS)
  const closing = world.job.close()
  await settle()
  acceptMail()
  await closing
  t.strictSame(world.recorded, [1])
  await world.run(MINUTE_MS)
  t.equal(world.tried.length, 1)
  t.equal(world.closedMailers, 1)
})

t.test('a stopping node waits no longer than stopMs for the mail in flight', async t => {
  const world = new MailWorld(t, await openGateway(t))
  world.raise(1)
  world.answer = hang
  await world.run(SETTLED_MS)
  const closing = world.job.close()
  await world.run(mailJobDefaults.stopMs)
  await closing
  await settle()
  t.strictSame(world.recorded, [])
  t.equal(world.connections, 0, 'and then aborts it')
})

t.test('a slow server gets each mail once, over a bounded number of connections', async t => {
  const world = new MailWorld(t, await openGateway(t))
  world.raise(12)
  const connections: number[] = []
  world.answer = () => {
    connections.push(world.connections)
    return world.after(9 * MINUTE_MS)
  }
  await world.run(30 * MINUTE_MS)
  t.equal(world.recorded.length, 12)
  t.equal(world.tried.length, 12)
  t.equal(Math.max(...connections), 5)
})

t.test('mails on which the server hangs do not hold up the others', async t => {
  const world = new MailWorld(t, await openGateway(t))
  world.raise(3)
  world.answer = id => (id === 1 ? world.after(10 * MINUTE_MS, unconfirmed) : null)
  await world.run(SETTLED_MS + 5 * SECOND_MS)
  t.strictSame(world.recorded, [2, 3])
  await world.run(2 * HOUR_MS)
  t.strictSame(
    world.gapsOf(1).map(gap => Math.floor(gap / MINUTE_MS)),
    [20, 30, 50],
    'an unconfirmed mail is repeated ever more rarely',
  )
  t.match(world.logged, [{ message: /may arrive twice/, fields: { alert: 1 } }])
  t.equal(world.logged.length, 1)
})

t.test('retries that hang leave connections for a new mail', async t => {
  const world = new MailWorld(t, await openGateway(t))
  world.raise(6)
  world.answer = () => greylisted
  await world.run(SETTLED_MS)
  world.answer = id => (id <= 6 ? hang() : null)
  await world.run(2 * MINUTE_MS)
  world.raise(1)
  await world.run(2 * SECOND_MS)
  t.strictSame(world.recorded, [7])
})

t.test('a mail that is deferred for hours does not delay a new one', async t => {
  const world = new MailWorld(t, await openGateway(t))
  world.raise(2)
  world.answer = id => (id === 1 ? greylisted : null)
  await world.run(SETTLED_MS)
  t.strictSame(world.recorded, [2])
  await world.run(3 * HOUR_MS)
  t.equal(world.gapsOf(1).at(-1), 5 * MINUTE_MS)
  world.raise(1)
  await world.run(2 * SECOND_MS)
  t.strictSame(world.recorded, [2, 3])
})

t.test('a slow server that allows one connection gets the mails in turn', async t => {
  const world = new MailWorld(t, await openGateway(t))
  world.raise(5)
  world.answer = () => (world.connections > 1 ? busy : world.after(20 * SECOND_MS))
  await world.run(SETTLED_MS + 100 * SECOND_MS)
  t.strictSame(world.sentAlertIds, [1, 2, 3, 4, 5])
  t.equal(world.tried.length, 7, 'a second connection is tried once a minute')
  t.strictSame([world.counts.failed, world.logged], [0, []])
})

t.test('a deposed leader aborts its mails in flight', async t => {
  const world = new MailWorld(t, await openGateway(t))
  world.raise(2)
  world.answer = hang
  await world.run(MINUTE_MS)
  t.equal(world.connections, 2)
  world.term = null
  await world.run(mailJobDefaults.everyMs)
  t.strictSame([world.connections, world.counts.failed, world.logged], [0, 0, []])
})

t.test('corrected settings take effect while the old server hangs', async t => {
  const world = new MailWorld(t, await openGateway(t))
  world.raise(1)
  world.answer = hang
  await world.run(MINUTE_MS)
  world.answer = () => null
  world.setAlertEmail('noc@example.com', 587)
  await world.run(2 * SECOND_MS)
  t.strictSame(world.recorded, [1])
})

t.test('the mail of an alert that is deleted during sending is not recorded', async t => {
  const world = new MailWorld(t, await openGateway(t))
  world.raise(2)
  world.answer = id => {
    if (id === 1) {
      world.apply({ type: 'allocation.release', id: 1, ifRevision: null })
      const forgetBeforeMs = world.timeMs() + 1
      world.apply({ type: 'alerts.review', networkIds: [1], allocationIds: [], forgetBeforeMs })
    }
    return null
  }
  await world.run(SETTLED_MS)
  t.strictSame(world.sentAlertIds, [1, 2])
  t.match(world.proposedCommands, [{ type: 'alert.mailed', id: 2 }])
  t.equal(world.proposedCommands.length, 1)
})
