// Mail settings: the SMTP server and the recipient of alerts.
import type { ReactNode } from 'react'
import { ActionButton } from '../parts/ActionButton'
import { Field, type FieldReader, Form } from '../parts/Form'
import { SummaryPage } from '../parts/Page'
import { numberOrText } from '../ui/Form'
import { type TextKey, t } from '../ui/i18n'
import { showError, showNotice } from '../ui/Notice'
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

export function Mail({ sections }: SectionProps): ReactNode {
  const settings = useSystemSettings()
  const { alert_email: recipient, smtp_host: host } = settings ?? {}
  const save = async (readField: FieldReader): Promise<void> => {
    if (!settings) return
    const changed = fields
      .map(({ name }) => [name, readField(name)] as const)
      .filter(([name, text]) => text !== String(settings[name] ?? ''))
      .map(([name, text]) => [name, name === 'smtp_port' ? numberOrText(text) : text || null])
    await changeSettings(Object.fromEntries(changed))
  }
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
        <Form
          key={JSON.stringify(settings)}
          className="edit mail"
          button={t('save')}
          send={save}
          others={
            recipient && host && <ActionButton work={sendTest}>{t('sendTestMail')}</ActionButton>
          }
        >
          {fields.map(({ name, label, placeholder }) => (
            <Field
              key={name}
              name={name}
              label={t(label)}
              placeholder={placeholder}
              type={name === 'smtp_password' ? 'password' : 'text'}
              defaultValue={String(settings[name] ?? '')}
            />
          ))}
        </Form>
      )}
    </SummaryPage>
  )
}
