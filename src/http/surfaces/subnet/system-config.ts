// /api/system/config: settings that the whole cluster shares. For admins.

import type { Static } from '@sinclair/typebox'
import { type Command, checkMailHost, type SettingName } from '../../../ledger/index.js'
import { expectResult } from '../../../service/index.js'
import { answerWithEtag, conditionalGetAnswer } from '../../answer/etag-answers.js'
import type { Call } from '../../call.js'
import { withSignal } from '../../call-signal.js'
import { refuseBeforeLog } from '../../commands/refuse-before-log.js'
import { submit } from '../../commands/submit.js'
import { ifMatchRevision } from '../../request/request-headers.js'
import { defineRoute, type Route } from '../../route.js'
import {
  PASSWORD_MASK,
  SystemConfig,
  SystemConfigChange,
  TestMailResult,
} from './catalogue-schemas.js'

const tag = 'System configuration'
const paths: readonly [string] = ['/api/system/config']

const readConfig = defineRoute({
  method: 'GET',
  paths,
  id: 'readSystemConfig',
  tag,
  summary: 'Read the settings of the system',
  permission: 'admin',
  reads: true,
  // The response has an ETag.
  tagged: true,
  answers: { 200: { description: 'All settings.', schema: SystemConfig.schema } },
  handle: call => {
    const settings = call.view.reads.catalogue().settings()
    return conditionalGetAnswer(call, settings, SystemConfig.toObject(settings))
  },
})

const updateConfig = defineRoute({
  method: 'PUT',
  paths,
  id: 'updateSystemConfig',
  tag,
  summary: 'Change settings of the system',
  description: `Omitted fields are unchanged; null sets the default. The masked smtp_password ${PASSWORD_MASK} changes nothing.`,
  permission: 'admin',
  conditional: true,
  body: SystemConfigChange,
  example: { backup_retention_days: 30 },
  answers: { 200: { description: 'All settings, after the change.', schema: SystemConfig.schema } },
  handle: async (call, { body }) => {
    const ifRevision = ifMatchRevision(call)
    // People paste `smtp://user:password@host` here.
    if (typeof body.smtp_host === 'string') refuseBeforeLog(checkMailHost(body.smtp_host))
    const set = withEncryptedPassword(changesOf(body), call)
    const submitted = await submit(call, { type: 'settings.update', ifRevision, set }, body)
    const { settings } = expectResult(submitted.result, 'settings')
    return answerWithEtag(submitted, settings, SystemConfig.toObject(settings))
  },
})

const testMail = defineRoute({
  method: 'POST',
  paths: ['/api/system/config/test'],
  id: 'testMail',
  tag,
  summary: 'Send a test mail to the alert recipients',
  description: 'Sent immediately from this node with the current settings; not retried.',
  permission: 'admin',
  answers: { 200: { description: 'The result.', schema: TestMailResult } },
  handle: async call => {
    await call.awaitLinearizableRead()
    const error = await withSignal(call, signal => call.app.testSender.mail(signal))
    return { status: 200, body: JSON.stringify({ error_message: error }) }
  },
})

type Change = Static<typeof SystemConfigChange>
type Settings = Command<'settings.update'>['set']

const settingNames: { readonly [Field in keyof Change]-?: SettingName } = {
  smtp_host: 'smtpHost',
  smtp_port: 'smtpPort',
  smtp_user: 'smtpUser',
  smtp_password: 'smtpPassword',
  smtp_from: 'smtpFrom',
  alert_email: 'alertEmail',
  backup_retention_days: 'backupRetentionDays',
}

function changesOf(body: Change): Settings {
  const changedFields = Object.entries(body).filter(
    ([field, value]) => field !== 'smtp_password' || value !== PASSWORD_MASK,
  )
  return Object.fromEntries(
    changedFields.map(([field, value]) => [settingNames[field as keyof Change], value]),
  )
}

/** Encrypts the SMTP password, as commands end up in logs and backups. */
function withEncryptedPassword(set: Settings, { app }: Call): Settings {
  const { smtpPassword } = set
  if (typeof smtpPassword !== 'string') return set
  return { ...set, smtpPassword: app.service.secrets.seal(smtpPassword, 'smtp') }
}

export const systemConfigRoutes: readonly Route[] = [readConfig, updateConfig, testMail]
