// Leads through a change of the cluster's secret: the step that is safe next, and where it is still to do.
import type { ReactNode } from 'react'
import { exactTime, t } from '../ui/i18n'
import { isFromNonVoter, type Status } from './status'

type Change = NonNullable<Status['secret_change']>

export function SecretChange({ status }: { readonly status: Status }): ReactNode {
  const change = status.secret_change
  if (!change) return null
  return (
    <section aria-label={t('secretChange')}>
      <h2>{t('secretChange')}</h2>
      <p>
        <b>{nextStep(change)}</b> {consequence(change)}
      </p>
      {isFromNonVoter(status) && <p className="soon-word">{t('secretAskVoter')}</p>}
    </section>
  )
}

function nextStep({ next, node_ids: nodeIds }: Change): string {
  const names = nodeIds.join(', ')
  switch (next) {
    case 'add':
      return t('secretStepAdd', { names })
    case 'swap':
      return t('secretStepSwap', { names })
    case 'wait':
      return nodeIds.length === 0 ? t('secretSealing') : t('secretWaitsFor', { names })
    case 'delete':
      return t('secretStepDelete', { names })
  }
}

function consequence({ next, sealed_with_old: count, logins_kept_from: keptFrom }: Change): string {
  if (next !== 'delete') return t('secretSealedWithOld', { count })
  if (keptFrom === null) return t('secretNoLoginLost')
  const [localTime = ''] = exactTime(keptFrom).split('\n')
  return t('secretLoginsKeptFrom', { time: localTime })
}
