// The buttons that download a backup, with the download's progress or why it failed.
import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { backupFileName, download, downloadBackup } from './download'
import type { Status } from './status'

export function DownloadBackup({ status }: { readonly status: Status }): ReactNode {
  const state = download.use()
  const failure = state?.type === 'failed' ? state : null
  const offersOwnState = status.leader_id === null || failure?.lacksMajority
  const button = (label: string, level?: 'none'): ReactNode => (
    <Button
      variant="default"
      leftSection={<Icon name="download" />}
      disabled={state?.type === 'running'}
      onClick={() => void downloadBackup(level)}
    >
      {label}
    </Button>
  )
  return (
    <>
      {offersOwnState && <p>{t('ownStateHint')}</p>}
      <div className="backup-line">
        {button(t('downloadBackup'))}
        {offersOwnState && button(t('downloadOwnState'), 'none')}
      </div>
      {state?.type === 'running' && (
        <p className="backup-line">
          <progress
            aria-label={t('downloadBackup')}
            {...(state.megabytesInAll > 0 && {
              value: state.megabytes ?? 0,
              max: state.megabytesInAll,
            })}
          />
          {state.megabytes === null
            ? t('backupPreparing')
            : t('backupReceived', { n: state.megabytes })}
          <button type="button" className="word-button" onClick={state.cancel}>
            {t('cancel')}
          </button>
        </p>
      )}
      {failure && (
        <p className="wrong-word" role="alert">
          {t('backupFailed')} {failure.why}{' '}
          {failure.link && (
            <a className="word-button" href={failure.link} download={backupFileName()}>
              {t('downloadDirectly')}
            </a>
          )}
        </p>
      )}
    </>
  )
}
