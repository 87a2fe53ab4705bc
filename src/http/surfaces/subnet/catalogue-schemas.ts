// Request and response schemas for tags, custom fields and settings. `singleLineOptions(min, max)` constrains a string to one line
// of that length, `enumSchemaOf` makes an enum, and `noExtraFields` rejects unknown fields. Each field of a `view` is [schema,
// function that gets its value].

import { Type } from '@sinclair/typebox'
import type { SettingsWithoutSecrets } from '../../../ledger/index.js'
import { becauseIt } from '../../../lib/index.js'
import {
  description,
  ignoredRevision,
  NAME_CHARS_MAX,
  noExtraFields,
  singleLineOptions,
  stringOrNull,
  timestampOptions,
} from '../../answer/schema-parts.js'
import { view } from '../../answer/view.js'
import { ERROR_CLAUSE } from '../../request/validation.js'
import { entityType, fieldOptions, fieldType, isRequired } from '../../resources/custom-fields.js'

const HOST_CHARS_MAX = 253
const EMAIL_CHARS_MAX = 254
const USER_CHARS_MAX = 255
const PASSWORD_CHARS_MAX = 512
const PORT_MAX = 65_535
const DAYS_MAX = 3650

/** Shown in place of a password. Sending it back leaves the password unchanged. */
export const PASSWORD_MASK = '********'

const time = Type.String(timestampOptions)
const tagName = Type.String({ ...singleLineOptions(1, NAME_CHARS_MAX), examples: ['production'] })
const color = Type.String({
  pattern: '^#[0-9A-Fa-f]{6}$',
  [ERROR_CLAUSE]: becauseIt('colour', { example: '#ff0000' }),
  nullable: true,
  examples: ['#ff0000'],
})

export const Tag = Type.Object(
  {
    id: Type.Integer(),
    name: Type.String({ description: '`key` or `key=value`.' }),
    color: stringOrNull,
    description: stringOrNull,
    created_at: time,
    updated_at: time,
    revision: ignoredRevision,
  },
  { title: 'Tag', ...noExtraFields },
)

export const NewTag = Type.Object(
  { name: tagName, color: Type.Optional(color), description: Type.Optional(description) },
  { title: 'NewTag', ...noExtraFields },
)

export const TagChange = Type.Object(
  {
    name: Type.Optional(tagName),
    color: Type.Optional(color),
    description: Type.Optional(description),
  },
  { title: 'TagChange', minProperties: 1, ...noExtraFields },
)

const fieldName = Type.String({ ...singleLineOptions(1, NAME_CHARS_MAX), examples: ['department'] })
export const NewCustomField = Type.Object(
  {
    entity_type: entityType,
    field_name: fieldName,
    field_type: fieldType,
    is_required: Type.Optional(isRequired),
    field_options: Type.Optional(fieldOptions),
  },
  { title: 'NewCustomField', ...noExtraFields },
)

export const CustomFieldChange = Type.Object(
  {
    field_name: Type.Optional(fieldName),
    field_type: Type.Optional(fieldType),
    is_required: Type.Optional(isRequired),
    field_options: Type.Optional(fieldOptions),
  },
  { title: 'CustomFieldChange', minProperties: 1, ...noExtraFields },
)

const days = { minimum: 1, maximum: DAYS_MAX }
const port = { minimum: 1, maximum: PORT_MAX }

export const SystemConfig = view<SettingsWithoutSecrets>('SystemConfig', {
  smtp_host: [stringOrNull, settings => settings.smtpHost],
  smtp_port: [Type.Integer(port), settings => settings.smtpPort],
  smtp_user: [stringOrNull, settings => settings.smtpUser],
  smtp_password: [
    Type.String({
      enum: [PASSWORD_MASK, null],
      nullable: true,
      description: 'Asterisks if one is set.',
    }),
    settings => (settings.smtpPasswordRevision === null ? null : PASSWORD_MASK),
  ],
  smtp_from: [stringOrNull, settings => settings.smtpFrom],
  alert_email: [stringOrNull, settings => settings.alertEmail],
  backup_retention_days: [Type.Integer(days), settings => settings.backupRetentionDays],
  revision: [ignoredRevision, ({ revision }) => revision],
})

const email = Type.String({
  minLength: 1,
  maxLength: EMAIL_CHARS_MAX,
  nullable: true,
  examples: ['admin@example.com'],
})

export const SystemConfigChange = Type.Object(
  {
    smtp_host: Type.Optional(
      Type.String({
        minLength: 1,
        maxLength: HOST_CHARS_MAX,
        nullable: true,
        examples: ['smtp.example.com'],
      }),
    ),
    smtp_port: Type.Optional(Type.Integer({ ...port, nullable: true, examples: [587] })),
    smtp_user: Type.Optional(
      Type.String({ ...singleLineOptions(1, USER_CHARS_MAX), nullable: true }),
    ),
    smtp_password: Type.Optional(
      Type.String({ ...singleLineOptions(1, PASSWORD_CHARS_MAX), nullable: true, writeOnly: true }),
    ),
    smtp_from: Type.Optional(email),
    alert_email: Type.Optional(email),
    backup_retention_days: Type.Optional(Type.Integer({ ...days, nullable: true, examples: [30] })),
  },
  { title: 'SystemConfigChange', minProperties: 1, ...noExtraFields },
)

/** The result of sending a test mail. */
export const TestMailResult = Type.Object(
  {
    error_message: Type.String({
      nullable: true,
      description: 'Why sending failed; null if the mail server accepted it.',
    }),
  },
  { title: 'TriedMail', ...noExtraFields },
)
