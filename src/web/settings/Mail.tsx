// Mail settings: the SMTP server and the recipient of alerts.
import type { ReactNode } from 'react'
import type { Entered } from '../api/request'
import type { Api } from '../api/types'
import { ActionButton } from '../parts/ActionButton'
import { Field, type FieldReader } from '../parts/Form'
import { SummaryPage } from '../parts/Page'
import { numberOrText } from '../ui/Form'
import { type TextKey, t } from '../ui/i18n'
import { showError, showNotice } from '../ui/Notice'
import { LiveEditForm } from './LiveEditForm'
import type { SectionProps } from './SettingsPage'
import { changeSettings, type SystemSettings, sendTestMail, useSystemSettings } from './system'

const fields = [
  { name: 'alert_email', label: 'alertsTo', placeholder: 'network@example.com' },
  { name: 'smtp_host', label: 'mailServer', placeholder: 'smtp.example.com' },
  { name: 'smtp_port', label: 'port', placeholder: '587' },
  { name: 'smtp_user', label: 'mailUser', placeholder: '' },
  { name: 'smtp_password', label: 'mailPassword', placeholder: '' },
  { name: 'smtp_from', label: 'mailFrom', placeholder: 'ipam@example.com' },
] as const satisfies readonly { name: keyof SystemSettings; label: TextKey; placeholder: string }[]

function read(readField: FieldReader): Entered<Api.SystemConfigChange> {
  const texts = Object.fromEntries(fields.map(({ name }) => [name, readField(name) || null]))
  return { ...texts, smtp_port: numberOrText(readField('smtp_port')) }
}

export function Mail({ sections }: SectionProps): ReactNode {
  const settings = useSystemSettings()
  const { alert_email: recipient, smtp_host: host } = settings ?? {}
  const sendTest = async (): Promise<void> => {
    const error = await sendTestMail()
    if (error) showError(error)
    else showNotice(t('mailSent', { to: recipient ?? '' }))
  }
  return (
    <SummaryPage
      title={t('mail')}
      headline={
        recipient && host ? t('mailSentence', { to: recipient }) : t(settings ? 'noMail' : 'mail')
      }
    >
      {sections}
      {settings && (
        <LiveEditForm
          of={settings}
          className="edit mail"
          read={read}
          save={changeSettings}
          others={
            recipient && host && <ActionButton work={sendTest}>{t('sendTestMail')}</ActionButton>
          }
        >
          {opened =>
            fields.map(({ name, label, placeholder }) => (
              <Field
                key={name}
                name={name}
                label={t(label)}
                placeholder={placeholder}
                type={name === 'smtp_password' ? 'password' : 'text'}
                defaultValue={String(opened[name] ?? '')}
              />
            ))
          }
        </LiveEditForm>
      )}
    </SummaryPage>
  )
}
