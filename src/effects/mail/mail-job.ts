// Sends alert mails on the leader, oldest first, retrying until the server accepts each. A mail that is slow or fails is
// overtaken by the others. Each delivery is recorded in the Raft log. If the leader dies before that, the next leader
// resends the mail with the same Message-ID.

import type { GatewayView } from '../../gateway/index.js'
import type { Alert, Settings } from '../../ledger/index.js'
import { deferred, type Log } from '../../lib/index.js'
import { jobSubmitContext } from '../job-commands.js'
import { LeaderGracePeriod } from '../leader-grace-period.js'
import { RepeatingTask, type RepeatingTaskDependencies, type Sleep } from '../repeating-task.js'
import { MailBackoff } from './mail-backoff.js'
import { classifyMailFailure, type MailFailure, type MailFailureKind } from './mail-failure.js'
import { type MailRoute, routeLogFields, routeOf } from './mail-route.js'
import { composeMail, type Mail, type MailLocale } from './mail-text.js'
import type { Mailer, MailServer } from './mail-transport.js'
import { MailsInFlight } from './mails-in-flight.js'

export type MailJobOptions = {
  /** The least time between two checks for mail, ms. */
  readonly everyMs: number
  /** How long a new leader waits for its predecessor to record what it has just sent, ms. */
  readonly settleMs: number
  /** How long a stopping node waits for the mails in flight, ms. */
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

const failureWarnings: Readonly<Record<MailFailureKind, string>> = {
  server: 'cannot send mail through the mail server; will retry',
  refused: 'the mail server rejected a message; will retry periodically',
  deferred: 'the mail server did not take a message; will retry',
  unconfirmed: 'the mail server did not confirm a message; will retry, so it may arrive twice',
}

export class MailJob {
  readonly #options: MailJobOptions
  readonly #dependencies: MailJobDependencies
  /** Runs `#sendPending` repeatedly. */
  readonly #rounds: RepeatingTask
  readonly #backoff: MailBackoff
  readonly #gracePeriod: LeaderGracePeriod
  readonly #inFlight: MailsInFlight
  /** `key` identifies the settings that the mailer was opened with. */
  #mailer: { readonly key: string; readonly mailer: Mailer } | null = null
  /** Accepted by the server but not yet recorded. No other mail is started until they are. */
  readonly #unrecorded: SentMail[] = []
  /** The server problem that was last logged; empty while the server accepts mail. */
  #lastLogged = ''

  constructor(options: MailJobOptions, dependencies: MailJobDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.#backoff = new MailBackoff(dependencies.random)
    this.#gracePeriod = new LeaderGracePeriod(options.settleMs, dependencies)
    this.#inFlight = new MailsInFlight(options.everyMs, dependencies)
    this.#rounds = new RepeatingTask(dependencies, {
      name: 'alert mail',
      pauseMs: options.everyMs,
      work: () => this.#sendPending(),
      warning: 'sending alert mail failed; will retry',
    })
  }

  /** Stops sending, waits up to `stopMs` for the mails in flight to be sent and recorded, and then aborts them. */
  async close(): Promise<void> {
    const currentRound = this.#rounds.close()
    const timeUp = deferred<void>()
    const cancel = this.#dependencies.clock.after(this.#options.stopMs, timeUp.resolve)
    await Promise.race([currentRound, timeUp.promise])
    cancel()
    this.#inFlight.abortAll()
    this.#mailer?.mailer.close()
  }

  async #sendPending(): Promise<Sleep> {
    await this.#recordSentMails()
    const isLeading = await this.#gracePeriod.hasElapsed()
    for (this.#startNextMail(); this.#isBusy; this.#startNextMail()) {
      if (this.#unrecorded.length === 0) await this.#inFlight.waitForChange()
      await this.#recordSentMails()
    }
    if (!isLeading) return this.#gracePeriod.remainingMs
    // Mail that is still waiting after an attempt is in backoff.
    if (this.#mailer !== null && this.#dependencies.alertsToMail(1).length > 0) return 0
  }

  get #isBusy(): boolean {
    return this.#inFlight.count > 0 || this.#unrecorded.length > 0
  }

  #startNextMail(): void {
    const next = this.#nextMail()
    if (next === null) return
    this.#inFlight.start(next.alert, signal => this.#send(next.alert, next.route, signal))
  }

  /** The alert to mail now, with the server and recipient (its "route"); null when there is none. */
  #nextMail(): { readonly alert: Alert; readonly route: MailRoute } | null {
    const { effectsOff, settings, openPassword, log } = this.#dependencies
    if (this.#rounds.isClosed || effectsOff() || this.#gracePeriod.term === null) return null
    const route = routeOf(settings(), openPassword)
    if (route === 'unusable-password') {
      this.#resetIfChanged(null)
      this.#logOnce(route, () => log.warn({}, UNUSABLE_PASSWORD))
      return null
    }
    this.#resetIfChanged(route)
    if (route === null) return null
    const alert = this.#chooseAlert()
    return alert === null ? null : { alert, route }
  }

  #chooseAlert(): Alert | null {
    if (this.#unrecorded.length > 0 || !this.#inFlight.hasRoom) return null
    const { alertsToMail, clock } = this.#dependencies
    // Fetch one more mail than may be in backoff or in flight.
    const queued = alertsToMail(this.#backoff.failedCount + this.#inFlight.count + 1)
    const waiting = queued.filter(alert => !this.#inFlight.has(alert))
    const nowMs = clock.monotonicMs()
    const newAlert = this.#backoff.chooseNew(waiting, nowMs)
    if (newAlert !== null || !this.#inFlight.hasRoomForRetry) return newAlert
    return this.#backoff.chooseRetry(waiting, nowMs)
  }

  /** If the settings have changed, stops waiting for the old server and resets the backoff. */
  #resetIfChanged(route: MailRoute | null): void {
    if (this.#mailer === null || this.#mailer.key === route?.key) return
    this.#inFlight.abortAll()
    this.#mailer.mailer.close()
    this.#mailer = null
    this.#backoff.reset()
    this.#lastLogged = ''
  }

  async #send(alert: Alert, route: MailRoute, signal: AbortSignal): Promise<void> {
    const { metrics, openMailer } = this.#dependencies
    const isOvertaking = this.#inFlight.count > 1
    try {
      this.#mailer ??= { key: route.key, mailer: openMailer(route.server) }
      await this.#mailer.mailer.send(this.#compose(alert, route), signal)
    } catch (error) {
      if (signal.aborted) return
      const failure = classifyMailFailure(error)
      // A server that limits the connections of each client has not failed: the mail just waits for its turn.
      const isTurnedAway = failure.kind === 'server' && isOvertaking && this.#inFlight.count > 1
      if (isTurnedAway) this.#inFlight.limitConnections()
      else this.#onFailure(alert, route, failure)
      return
    }
    metrics.sent()
    // `alert.mails` counts the mails due for this alert, and `alert.mailed` those recorded as sent.
    this.#unrecorded.push({ id: alert.id, number: alert.mails })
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
    const { clock, log, metrics } = this.#dependencies
    const { kind, ...details } = failure
    const fields = { ...routeLogFields(route), ...details }
    metrics.failed()
    if (kind === 'server') {
      this.#backoff.serverFailed(clock.monotonicMs())
      const problem = `${details.code} ${details.responseCode}`
      this.#logOnce(problem, () => log.warn(fields, failureWarnings.server))
      return
    }
    const isNew = this.#backoff.mailFailed(alert, kind, clock.monotonicMs())
    if (isNew) log.warn({ alert: alert.id, ...fields }, failureWarnings[kind])
  }

  /** Logs only if `problem` differs from the last one logged. An empty string means that there is no problem. */
  #logOnce(problem: string, writeLog: () => void): void {
    if (this.#lastLogged === problem) return
    this.#lastLogged = problem
    writeLog()
  }

  /**
   * Records the accepted mails. Any node may do this, so it works after losing leadership.
   * @throws GatewayError
   */
  async #recordSentMails(): Promise<void> {
    const { gateway, alert } = this.#dependencies
    for (let sent = this.#unrecorded[0]; sent !== undefined; sent = this.#unrecorded[0]) {
      const { id, number } = sent
      const stored = alert(id)
      // The outcome is ignored: the command is refused only if the alert was deleted.
      if (stored !== null && stored.mailed < number)
        await gateway.submit({ type: 'alert.mailed', id, number }, jobSubmitContext)
      this.#unrecorded.shift()
    }
  }
}
