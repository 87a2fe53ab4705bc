// Starts a cluster member's background jobs. Most of them work only while it is the leader.
import { setImmediate } from 'node:timers/promises'
import { SMTP_PASSWORD_PURPOSE, WEBHOOK_SECRET_PURPOSE } from '../../auth/index.js'
import {
  AlertJob,
  alertJobDefaults,
  ClockJob,
  clockJobDefaults,
  ImportJob,
  importJobDefaults,
  jobWakeups,
  LeaderJobs,
  leaderJobsDefaults,
  MailJob,
  mailJobDefaults,
  mayForgetByAge,
  RepairJob,
  RuleJob,
  repairJobDefaults,
  WebhookJob,
  webhookAccess,
  webhookJobDefaults,
} from '../../effects/index.js'
import { alertEvent, watchEvent } from '../../http/index.js'
import {
  type ClusterTime,
  expiryCutoffAt,
  mayActFor,
  pausedEndMs,
  UNCORRECTED_TIME,
} from '../../ledger/index.js'
import { CLOCK_STEP_MS, systemClock } from '../../raft/index.js'
import { watchForReset } from '../admin-reset.js'
import { addWebhookGauge, mailMetrics, webhookMetrics } from '../metrics/node-metrics.js'
import type { NodeResources, RunningMember } from '../node-resources.js'
import { webhookPolicy } from '../options.js'
import { mailerFactory } from './mailer-factory.js'
import { startAccessJob } from './start-access-job.js'
import { startIdentityJob } from './start-identity-job.js'
import { startMemberJobs } from './start-member-jobs.js'
import { startSightingJob } from './start-sighting-job.js'
import { webhookTransportFactory } from './webhook-transport-factory.js'

/**
 * @param opened what the node opened at startup. Its `closing` collects the cleanup steps to run on shutdown.
 * @returns a promise that resolves once this node has become leader and checked the cluster time
 */
export function startJobs(opened: NodeResources, member: RunningMember): Promise<void> {
  const { closing } = opened
  const clockJob = startClockJob(opened, member)
  closing.add('clock job', () => clockJob.close())
  const jobs = startLeaderJobs(opened, member, clockJob)
  closing.add('jobs of the leader', () => jobs.close())
  const importJob = startImportJob(opened, member)
  closing.add('imports', () => importJob.close())
  const repairJob = startRepairJob(opened, member)
  closing.add('repair of allocations', () => repairJob.close())
  const identityJob = startIdentityJob(opened, member, () => expiryTimeMs(opened, member))
  closing.add('keys and the first admin', () => identityJob.close())
  closing.add('admin password reset watcher', startWatchForReset(opened, member))
  const alertJob = startAlertJob(opened, member)
  closing.add('review of alerts', () => alertJob.close())
  const mailJob = startMailJob(opened, member)
  closing.add('mail about alerts', () => mailJob.close())
  const ruleJob = startRuleJob(opened, member)
  closing.add('review of notification rules', () => ruleJob.close())
  const webhookJob = startWebhookJob(opened, member)
  closing.add('deliveries of webhooks', () => webhookJob.close())
  closing.add('review of access', startAccessJob(opened, member))
  closing.add('sweep of sightings', startSightingJob(opened, member))
  closing.add('membership jobs', startMemberJobs(opened, member))
  return clockJob.firstCheck
}

/** Follows which cluster this node belongs to. It submits no command, so it can start before the jobs. */
export function followMembership(opened: NodeResources, member: RunningMember): void {
  opened.closing.add('cluster identity', bindDirectory(opened))
  opened.closing.add('removal watcher', watchRemoval(opened, member))
}

/** Once the state has the cluster's UUID, records it in the data directory and tells the connected peers. */
function bindDirectory({
  state,
  nodeLog: { directory },
  joining,
  fail,
}: NodeResources): () => void {
  const { store } = state
  const bind = (): void => {
    const clusterUuid = store.reads.cluster()?.clusterUuid
    if (clusterUuid === undefined || directory.identity.clusterUuid === clusterUuid) return
    unsubscribe()
    joining.links?.announce()
    directory.recordCluster(clusterUuid).catch(fail)
  }
  const unsubscribe = store.onApplied(bind)
  bind()
  return unsubscribe
}

function startClockJob(opened: NodeResources, { gateway, driver }: RunningMember): ClockJob {
  const { state, log } = opened
  const { store } = state
  return new ClockJob(
    { ...clockJobDefaults, stepMs: CLOCK_STEP_MS },
    {
      gateway,
      leadingTerm: () => leadingTerm(driver),
      onStatus: listener => driver.onStatus(listener),
      reading: () => driver.clockReading(),
      time: () => clusterTimeOf(opened),
      timeMs: () => driver.entryTimeMs(),
      effectsOff: () => effectsOff(opened),
      keepsDhcpLeases: () => store.reads.plan.scopes().length > 0,
      nextDueMs: () => store.reads.nextDueMs(),
      expiredCountAt: timeMs => store.reads.expiredCountAt(timeMs),
      clock: systemClock,
      log,
    },
  )
}

/** The time used for expiry: cluster time, minus any downtime for which leases still get a grace period. */
function expiryTimeMs(opened: NodeResources, { driver }: RunningMember): number {
  return driver.entryTimeMs() - (clusterTimeOf(opened)?.waitingMs ?? 0)
}

/** null before the cluster's first command. */
function clusterTimeOf({ state: { store } }: NodeResources): ClusterTime | null {
  const cluster = store.reads.cluster()
  return cluster === null ? null : (cluster.time ?? UNCORRECTED_TIME)
}

function startLeaderJobs(
  opened: NodeResources,
  member: RunningMember,
  clockJob: ClockJob,
): LeaderJobs {
  const { config, state, log } = opened
  const { store } = state
  const { gateway, driver } = member
  return new LeaderJobs(
    {
      ...leaderJobsDefaults,
      history: { keptMs: config.historyRetentionMs, rowsMax: config.historyRowsMax },
      idempotency: { keptMs: config.idempotencyRetentionMs, rowsMax: config.idempotencyKeysMax },
    },
    {
      gateway,
      isLeader: () => driver.roleStatus().role === 'leader',
      effectsOff: () => store.reads.cluster()?.effects === 'off',
      nextDueMs: () => store.reads.nextDueMs(),
      pausedForMs: dueMs => pausedEndMs(clusterTimeOf(opened), dueMs) - driver.entryTimeMs(),
      isExpirySuspended: () => clockJob.isExpirySuspended,
      hasPendingDeletions: () =>
        store.reads.hasPendingDeletions() && store.reads.pendingRows().canSweep(),
      firstRow: job =>
        store.reads
          .pendingRows()
          .first(job, expiryCutoffAt(clusterTimeOf(opened), driver.entryTimeMs())),
      openJobs: limit => store.reads.jobs.openJobs(limit),
      hasDataToTidy: before => store.reads.personal.hasRowsToTidy(before),
      storedRows: () => store.reads.retentionStats(),
      mayForgetByAge: () => mayForgetByAge(clusterTimeOf(opened), driver.entryTimeMs()),
      // For deleting released or expired allocations whose history has been pruned.
      pastAllocations: {
        oldestRevision: () => store.reads.oldestRevision(),
        search: (range, limit) => store.reads.searchPast(range, limit),
        pause: () => setImmediate(),
      },
      entryTimeMs: () => expiryTimeMs(opened, member),
      onWake: jobWakeups(store, driver),
      clock: systemClock,
      log,
    },
  )
}

function startImportJob(
  { state, log }: NodeResources,
  { gateway, driver }: RunningMember,
): ImportJob {
  return new ImportJob(importJobDefaults, {
    gateway,
    isLeader: () => driver.roleStatus().role === 'leader',
    runningImports: limit => state.store.reads.imports.running(limit),
    onWake: jobWakeups(state.store, driver),
    clock: systemClock,
    log,
  })
}

function startRepairJob(
  { state: { store }, log }: NodeResources,
  { gateway, driver }: RunningMember,
): RepairJob {
  return new RepairJob(repairJobDefaults, {
    gateway,
    isLeader: () => driver.roleStatus().role === 'leader',
    // With one VRF nothing can be misplaced, and a quiet node need not start its worker thread.
    misplacedClaims: async function* (signal) {
      if (store.reads.hasHadOtherVrfs()) yield* store.scans.misplacedClaims(signal)
    },
    onWake: jobWakeups(store, driver),
    clock: systemClock,
    log,
  })
}

/** Whether expiry, pruning and deliveries are suspended: after a restore, and before the cluster's first command. */
function effectsOff({ state: { store } }: NodeResources): boolean {
  const cluster = store.reads.cluster()
  return cluster === null || cluster.effects === 'off'
}

function startAlertJob(opened: NodeResources, { gateway, driver }: RunningMember): AlertJob {
  const { config, state, log } = opened
  return new AlertJob(
    { ...alertJobDefaults, everyMs: config.reviewAlertsEveryMs },
    {
      gateway,
      isLeader: () => driver.roleStatus().role === 'leader',
      effectsOff: () => effectsOff(opened),
      get reads() {
        return state.store.reads
      },
      entryTimeMs: () => driver.entryTimeMs(),
      onWake: jobWakeups(state.store, driver),
      clock: systemClock,
      log,
    },
  )
}

function startMailJob(
  opened: NodeResources,
  { gateway, driver, registry }: RunningMember,
): MailJob {
  const { config, state, identity, log } = opened
  const { store } = state
  return new MailJob(
    { ...mailJobDefaults, locale: config.alertsLocale },
    {
      gateway,
      leadingTerm: () => leadingTerm(driver),
      effectsOff: () => effectsOff(opened),
      settings: () => store.reads.catalogue().settings(),
      // Decrypts the stored password. `SMTP_PASSWORD_PURPOSE` only labels what the secret is used for.
      openPassword: sealed => identity.sealer.open(sealed, SMTP_PASSWORD_PURPOSE),
      clusterUuid: () => store.reads.cluster()?.clusterUuid ?? '',
      alertsToMail: limit => store.reads.alertsToMail(limit),
      alert: id => store.reads.alert(id),
      unservedScopes: () =>
        store.reads.plan
          .scopes()
          .flatMap(({ id }) => store.reads.openAlertsOf(id))
          .filter(({ kind }) => kind === 'scope-unserved'),
      vrfName: id => store.reads.vrf(id)?.name ?? null,
      openMailer: mailerFactory(opened),
      entryTimeMs: () => driver.entryTimeMs(),
      onWake: jobWakeups(store, driver),
      clock: systemClock,
      random: Math.random,
      log,
      metrics: mailMetrics(registry),
    },
  )
}

/** The current term if this node is the leader; otherwise null. */
function leadingTerm(driver: RunningMember['driver']): number | null {
  const { role, term } = driver.roleStatus()
  return role === 'leader' ? term : null
}

function startRuleJob(opened: NodeResources, { gateway, driver }: RunningMember): RuleJob {
  const { config, state, log } = opened
  const { store } = state
  return new RuleJob(
    { everyMs: config.reviewRulesEveryMs },
    {
      gateway,
      isLeader: () => driver.roleStatus().role === 'leader',
      effectsOff: () => effectsOff(opened),
      appliedIndex: () => store.appliedIndex(),
      get reads() {
        return store.reads
      },
      hasUser: id =>
        mayActFor(store.reads.identities(), id, { right: 'read', timeMs: driver.entryTimeMs() }),
      onWake: jobWakeups(store, driver),
      clock: systemClock,
      log,
    },
  )
}

function startWebhookJob(
  opened: NodeResources,
  { gateway, driver, registry }: RunningMember,
): WebhookJob {
  const { config, state, identity, log } = opened
  const { retryMs, concurrency, perHour } = config.webhooks
  const { store } = state
  const job = new WebhookJob(
    { ...webhookJobDefaults, retryMs, concurrency, perHour },
    {
      gateway,
      leadingTerm: () => leadingTerm(driver),
      effectsOff: () => effectsOff(opened),
      appliedIndex: () => store.appliedIndex(),
      get reads() {
        return store.reads
      },
      openSecret: sealed => identity.sealer.open(sealed, WEBHOOK_SECRET_PURPOSE),
      watchEvent: change =>
        watchEvent(change) ?? alertEvent(change, id => store.reads.vrf(id)?.name ?? null),
      ...webhookAccess(() => store.reads, {
        ...webhookPolicy(config),
        timeMs: () => driver.entryTimeMs(),
      }),
      openTransport: webhookTransportFactory(opened),
      entryTimeMs: () => driver.entryTimeMs(),
      onWake: jobWakeups(store, driver),
      clock: systemClock,
      log,
      metrics: webhookMetrics(registry),
    },
  )
  addWebhookGauge(registry, () => job.inFlight)
  return job
}

function startWatchForReset(
  { config, state: { store }, identity, log }: NodeResources,
  { gateway }: RunningMember,
): () => void {
  return watchForReset(config.dataDirectory, {
    gateway,
    identities: () => store.reads.identities(),
    hash: password => identity.hasher.hash(password),
    clock: systemClock,
    log,
  })
}

/** Once this node is removed, retires it from Raft and fails requests as `removed`. Returns an unsubscribe function. */
function watchRemoval(
  { state: { store }, joining, log }: NodeResources,
  { gateway, driver }: RunningMember,
): () => void {
  let handled = false
  const check = (): void => {
    const reason = joining.removalReason()
    if (reason === null || handled) return
    handled = true
    log.warn({ reason }, 'this node is no longer a member; it can be stopped and its data deleted')
    gateway.setAvailability('removed')
    driver.retire()
  }
  const subscriptions = [joining.bootstrap.onChange(check), store.onApplied(check)]
  check()
  return () => {
    for (const unsubscribe of subscriptions) unsubscribe()
  }
}
