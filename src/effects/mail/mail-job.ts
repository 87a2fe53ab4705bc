// Sends alert mails on the leader, oldest first and one at a time, retrying until the server accepts each. The delivery
// is then recorded in the Raft log. If the leader dies in between, the next leader resends the mail with the same
// Message-ID.

import type { GatewayView } from '../../gateway/index.js'
import type { Alert, Settings } from '../../ledger/index.js'
import type { Log } from '../../lib/index.js'
import { jobSubmitContext } from '../job-commands.js'
import { LeaderGracePeriod } from '../leader-grace-period.js'
import { RepeatingTask, type RepeatingTaskDependencies, type Sleep } from '../repeating-task.js'
import { MailBackoff } from './mail-backoff.js'
import { classifyMailFailure, type MailFailure } from './mail-failure.js'
import { type MailRoute, routeLogFields, routeOf } from './mail-route.js'
import { composeMail, type Mail, type MailLocale } from './mail-text.js'
import type { Mailer, MailServer } from './mail-transport.js'

export type MailJobOptions = {
  /** The least time between two checks for mail, ms. */
  readonly everyMs: number
  /** How long a new leader waits for its predecessor to record what it has just sent, ms. */
  readonly settleMs: number
  /** How long a stopping node waits for the current mail, ms. */
  readonly stopMs: number
  readonly locale: MailLocale
}

export const mailJobDefaults = { everyMs: 1_000, settleMs: 2_000, stopMs: 5_000 } as const

export type MailJobDependencies = RepeatingTaskDependencies & {
  readonly gateway: Pick<GatewayView, 'submit' | 'read'>
  /** The term in which this node leads; null while it does not. */
  readonly leadingTerm: () => number | null
  /** True after a restore, until `ipam effects on`: nothing is sent out of the cluster. */
  readonly effectsOff: () => boolean
  readonly settings: () => Settings
  /** Decrypts the mail password; null = it was encrypted with another cluster secret. */
  readonly openPassword: (sealed: string) => string | null
  readonly clusterUuid: () => string
  /** Alerts with unsent mail, oldest first. */
  readonly alertsToMail: (limit: number) => readonly Alert[]
  /** Reads from local state; null if the alert was deleted. */
  readonly alert: (id: number) => Alert | null
  /** The open alerts about DHCP scopes that nobody serves. */
  readonly unservedScopes: () => readonly Alert[]
  /** null if the VRF was deleted. */
  readonly vrfName: (id: number) => string | null
  readonly openMailer: (server: MailServer) => Mailer
  /** The cluster's current time, ms since 1970. */
  readonly entryTimeMs: () => number
  /** Uniform in [0, 1). */
  readonly random: () => number
  readonly log: Pick<Log, 'info' | 'warn'>
  readonly metrics: { sent(): void; failed(): void }
}

/** A mail that the server has accepted: the alert's id, and which of that alert's mails it was. */
type SentMail = { readonly id: number; readonly number: number }

const UNUSABLE_PASSWORD =
  'the mail password was encrypted with a different cluster secret; mail waits until smtp_password is set again'

export class MailJob {
  readonly #options: MailJobOptions
  readonly #dependencies: MailJobDependencies
  /** Runs `#sendPending` repeatedly. */
  readonly #rounds: RepeatingTask
  readonly #backoff: MailBackoff
  readonly #gracePeriod: LeaderGracePeriod
  readonly #abort = new AbortController()
  /** The open connection. `key` identifies the settings that it was opened with. */
  #mailer: { readonly key: string; readonly mailer: Mailer } | null = null
  /** Accepted by the server but not yet recorded. No other mail is sent until it is. */
  #unrecorded: SentMail | null = null
  /** The server problem that was last logged; empty while the server accepts mail. */
  #lastLogged = ''

  constructor(options: MailJobOptions, dependencies: MailJobDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.#backoff = new MailBackoff(dependencies.random)
    this.#gracePeriod = new LeaderGracePeriod(options.settleMs, dependencies)
    this.#rounds = new RepeatingTask(dependencies, {
      name: 'alert mail',
      pauseMs: options.everyMs,
      work: () => this.#sendPending(),
      warning: 'sending alert mail failed; will retry',
    })
  }

  /** Stops sending, and waits up to `stopMs` for the current mail to be sent and recorded. */
  async close(): Promise<void> {
    const currentRound = this.#rounds.close()
    const { clock } = this.#dependencies
    const cancel = clock.after(this.#options.stopMs, () => this.#abort.abort())
    await Promise.race([currentRound, aborted(this.#abort.signal)])
    cancel()
    this.#mailer?.mailer.close()
  }

  async #sendPending(): Promise<Sleep> {
    await this.#recordSentMail()
    if (!(await this.#gracePeriod.hasElapsed())) return this.#gracePeriod.remainingMs
    for (let next = this.#nextMail(); next !== null; next = this.#nextMail()) {
      await this.#send(next.alert, next.route)
      await this.#recordSentMail()
    }
    // Mail that is still waiting after an attempt is in backoff.
    if (this.#mailer !== null && this.#dependencies.alertsToMail(1).length > 0) return 0
  }

  /** The alert to mail now, with the server and recipient (its "route"); null when there is none. */
  #nextMail(): { readonly alert: Alert; readonly route: MailRoute } | null {
    const { effectsOff, settings, openPassword, alertsToMail, clock, log } = this.#dependencies
    if (this.#rounds.isClosed || effectsOff() || this.#gracePeriod.term === null) return null
    const route = routeOf(settings(), openPassword)
    if (route === 'unusable-password') {
      this.#resetIfChanged(null)
      this.#logOnce(route, () => log.warn({}, UNUSABLE_PASSWORD))
      return null
    }
    this.#resetIfChanged(route)
    if (route === null) return null
    // Mails that the server refused may still be in backoff, so fetch one more than there are of those.
    const waiting = alertsToMail(this.#backoff.refusedCount + 1)
    const alert = this.#backoff.choose(waiting, clock.monotonicMs())
    return alert === null ? null : { alert, route }
  }

  /** Resets the connection and the backoff if the settings have changed. */
  #resetIfChanged(route: MailRoute | null): void {
    if (this.#mailer === null || this.#mailer.key === route?.key) return
    this.#mailer.mailer.close()
    this.#mailer = null
    this.#backoff.reset()
    this.#lastLogged = ''
  }

  async #send(alert: Alert, route: MailRoute): Promise<void> {
    const { metrics, openMailer } = this.#dependencies
    this.#mailer ??= { key: route.key, mailer: openMailer(route.server) }
    const { mailer } = this.#mailer
    try {
      await mailer.send(this.#compose(alert, route), this.#abort.signal)
    } catch (error) {
      if (this.#abort.signal.aborted) return
      metrics.failed()
      this.#onFailure(alert, route, classifyMailFailure(error))
      return
    }
    metrics.sent()
    // `alert.mails` counts the mails due for this alert, and `alert.mailed` those recorded as sent.
    this.#unrecorded = { id: alert.id, number: alert.mails }
    this.#backoff.accepted(alert)
    this.#logOnce('', () =>
      this.#dependencies.log.info(routeLogFields(route), 'the mail server is accepting mail again'),
    )
  }

  #compose(alert: Alert, { settings }: MailRoute): Mail {
    const { clusterUuid, vrfName, entryTimeMs } = this.#dependencies
    const { locale } = this.#options
    const unserved = alert.kind === 'scope-unserved' ? this.#dependencies.unservedScopes() : []
    return composeMail(alert, {
      settings,
      locale,
      clusterUuid: clusterUuid(),
      vrfName: vrfName(alert.vrfId) ?? `vrf-${alert.vrfId}`,
      nowMs: entryTimeMs(),
      alsoUnserved: unserved.filter(({ id }) => id !== alert.id).map(({ subject }) => subject),
    })
  }

  #onFailure(alert: Alert, route: MailRoute, failure: MailFailure): void {
    const { clock, log } = this.#dependencies
    const { kind, ...details } = failure
    if (kind === 'refused') {
      const isNew = this.#backoff.refused(alert, clock.monotonicMs())
      const fields = { ...routeLogFields(route), alert: alert.id, ...details }
      if (isNew) log.warn(fields, 'the mail server rejected a message; will retry periodically')
      return
    }
    this.#backoff.serverFailed(clock.monotonicMs())
    this.#logOnce(`${details.code} ${details.responseCode}`, () =>
      log.warn(
        { ...routeLogFields(route), ...details },
        'cannot send mail through the mail server; will retry',
      ),
    )
  }

  /** Logs only if `problem` differs from the last one logged. An empty string means that there is no problem. */
  #logOnce(problem: string, writeLog: () => void): void {
    if (this.#lastLogged === problem) return
    this.#lastLogged = problem
    writeLog()
  }

  /**
   * Records an accepted mail. Any node may do this, so it works after losing leadership.
   * @throws GatewayError
   */
  async #recordSentMail(): Promise<void> {
    const { gateway, alert } = this.#dependencies
    if (this.#unrecorded === null) return
    const { id, number } = this.#unrecorded
    const stored = alert(id)
    if (stored !== null && stored.mailed < number)
      await gateway.submit({ type: 'alert.mailed', id, number }, jobSubmitContext)
    // The outcome is ignored: the command is refused only if the alert was deleted.
    this.#unrecorded = null
  }
}

async function aborted(signal: AbortSignal): Promise<void> {
  if (signal.aborted) return
  await new Promise(resolve => signal.addEventListener('abort', resolve, { once: true }))
}
