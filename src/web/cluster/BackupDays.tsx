import { type ReactNode, useState } from 'react'
import { useHasPermission, useSession } from '../api/session'
import { EditForm } from '../parts/EditForm'
import { Field } from '../parts/Form'
import { changeSettings, useSystemSettings } from '../settings/system'
import { numberOrText } from '../ui/Form'
import { t } from '../ui/i18n'

/** Shows and edits how many days nightly backups are kept. The `ipam-backup` program reads this setting. */
export function BackupDays(): ReactNode {
  const isSignedIn = useSession()?.user != null
  const isAdmin = useHasPermission('admin') && isSignedIn
  const [isEditing, setEditing] = useState(false)
  const settings = useSystemSettings(isAdmin)
  if (!settings) return null
  const days = settings.backup_retention_days
  if (!isEditing)
    return (
      <p className="quiet">
        {t('backupsKept', { n: days })}{' '}
        <button type="button" className="word-button" onClick={() => setEditing(true)}>
          {t('edit')}
          <span className="unseen"> {t('backupRetentionDays')}</span>
        </button>
      </p>
    )
  return (
    <EditForm
      of={settings}
      className="bar"
      read={readField => ({
        backup_retention_days: numberOrText(readField('backup_retention_days')),
      })}
      save={changeSettings}
      onCancel={() => setEditing(false)}
      onDone={() => setEditing(false)}
    >
      {opened => (
        <Field
          name="backup_retention_days"
          label={t('backupRetentionDays')}
          defaultValue={String(opened.backup_retention_days)}
          inputMode="numeric"
          autoFocus
        />
      )}
    </EditForm>
  )
}
