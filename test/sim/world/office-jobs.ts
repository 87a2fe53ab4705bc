// Starts the leader's alert and mail jobs as the daemon does, with a fake mailer that accepts everything.

import { AlertJob, jobWakeups, MailJob } from '../../../src/effects/index.js'
import type { Command } from '../../../src/ledger/index.js'
import type { SimulatedNode } from './sim-node.js'

/** The intervals are shorter than the daemon's, because a simulation covers only seconds. */
const alertJobOptions = { everyMs: 400, pollMs: 100 } as const
const mailJobOptions = { everyMs: 200, settleMs: 200, stopMs: 0, locale: 'en' } as const

/** Settings that turn on alert mails. */
export const mailSettings: Command<'settings.update'> = {
  type: 'settings.update',
  ifRevision: null,
  set: { smtpHost: 'mail.example.com', alertEmail: 'ann@example.com' },
}

/** Call at each start of a node. A crash ends the jobs along with the node's timers. */
export function startOfficeJobs({
  gateway,
  driver,
  mainThread,
  record,
  store,
  world,
}: SimulatedNode): void {
  const common = {
    gateway,
    // True after a restore, until `ipam effects on`.
    effectsOff: () => store.reads.cluster()?.effects === 'off',
    entryTimeMs: () => driver.entryTimeMs(),
    onWake: jobWakeups(store, driver),
    clock: mainThread,
    log: record.log,
  }
  const isLeader = () => driver.status().role === 'leader'
  new AlertJob(alertJobOptions, {
    ...common,
    isLeader,
    get reads() {
      return store.reads
    },
  })
  new MailJob(mailJobOptions, {
    ...common,
    leadingTerm: () => (isLeader() ? driver.status().term : null),
    settings: () => store.reads.catalogue().settings(),
    // The simulation does not encrypt the mail password.
    openPassword: sealed => sealed,
    clusterUuid: () => store.reads.cluster()?.clusterUuid ?? '',
    alertsToMail: limit => store.reads.alertsToMail(limit),
    alert: id => store.reads.alert(id),
    unservedScopes: () => [],
    vrfName: id => store.reads.vrf(id)?.name ?? null,
    openMailer: () => ({ send: () => Promise.resolve(), close: () => {} }),
    random: world.random,
    metrics: { sent: () => {}, failed: () => {} },
  })
}
