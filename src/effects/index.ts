// Background jobs of the leader: leases, alerts, mail, webhooks, membership and time.

export { AccessJob } from './access-job.js'
export type { AlertJobDependencies, AlertJobOptions } from './alert-job.js'
export { AlertJob, alertJobDefaults } from './alert-job.js'
export type { AlertReads } from './alert-subjects.js'
export type { ClockJobDependencies, ClockJobOptions } from './clock-job.js'
export { ClockJob, clockJobDefaults, mayForgetByAge } from './clock-job.js'
export type { IdentityJobDependencies, IdentityJobOptions } from './identity-job.js'
export { IdentityJob, identityJobDefaults } from './identity-job.js'
export type { ImportJobDependencies, ImportJobOptions } from './import-job.js'
export { ImportJob, importJobDefaults } from './import-job.js'
export { jobWakeups } from './job-wakeups.js'
export type { LeaderJobsDependencies, LeaderJobsOptions } from './leader-jobs.js'
export { LeaderJobs, leaderJobsDefaults } from './leader-jobs.js'
export type { MailJobDependencies, MailJobOptions } from './mail-job.js'
export { MailJob, mailJobDefaults } from './mail-job.js'
export type { Mail, MailLocale } from './mail-text.js'
export { type Mailer, type MailServer, openMailer } from './mail-transport.js'
export type { MemberJobDependencies, MemberJobOptions } from './member-job.js'
export { MemberJob, memberJobDefaults } from './member-job.js'
export type { ConnectedNode } from './member-steps.js'
export { RepairJob, repairJobDefaults } from './repair-job.js'
export type { Retention, StoredRows } from './retention.js'
export type { RuleReads } from './rule-crossings.js'
export { RuleJob, type RuleJobDependencies, type RuleJobOptions } from './rule-job.js'
export { SightingJob } from './sighting-job.js'
export {
  divergedReason,
  StateComparison,
  type StateComparisonDependencies,
  stateComparisonDefaults,
} from './state-comparison.js'
export { TestDeliveries, type WebhookTestResult } from './test-deliveries.js'
export { TargetPolicy } from './webhooks/target-policy.js'
export { webhookAccess } from './webhooks/webhook-access.js'
export type { WebhookJobDependencies, WebhookJobOptions } from './webhooks/webhook-job.js'
export { WebhookJob, webhookJobDefaults } from './webhooks/webhook-job.js'
export { openWebhookTransport } from './webhooks/webhook-transport.js'
