// When the last backup was made and whether it was checked, and how to get one.
import type { ReactNode } from 'react'
import { useSession } from '../api/session'
import { Snippet } from '../parts/Snippet'
import { exactTime, formatRelativeTime, t } from '../ui/i18n'
import { BackupDays } from './BackupDays'
import { DownloadBackup } from './DownloadBackup'
import type { Status } from './status'

export function Backups({ status }: { readonly status: Status }): ReactNode {
  // A backup contains password hashes, so it needs an admin even where nothing else needs sign-in.
  const isAdmin = useSession()?.user?.permissions.includes('admin') ?? false
  const { last_backup: last } = status
  return (
    <section className="backups" aria-label={t('backups')}>
      <h2>{t('backups')}</h2>
      {last && <LastBackup last={last} />}
      {!last && <p className="soon-word">{t('noBackupKnown')}</p>}
      {/* Nightly backups are checked, so a download alone does not end this advice. */}
      {!last?.checked_at && (
        <div>
          <p>{t('howToBackUpNightly')}</p>
          <Snippet label="ipam-backup.timer" text="systemctl enable --now ipam-backup.timer" />
        </div>
      )}
      <BackupDays />
      {isAdmin && <DownloadBackup status={status} />}
    </section>
  )
}

function LastBackup({ last }: { readonly last: NonNullable<Status['last_backup']> }): ReactNode {
  const { made_at: madeAt, node_id: node, checked_at: checkedAt } = last
  return (
    <p>
      <b title={exactTime(madeAt)}>{t('lastBackup', { when: formatRelativeTime(madeAt), node })}</b>{' '}
      {checkedAt === null
        ? t('backupNotChecked')
        : checkedAt === madeAt
          ? t('backupChecked')
          : t('earlierBackupChecked', { when: formatRelativeTime(checkedAt) })}
    </p>
  )
}
