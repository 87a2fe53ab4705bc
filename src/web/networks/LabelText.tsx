import type { ReactNode } from 'react'
import type { Api } from '../api/types'
import { t } from '../look/i18n'

type Props = {
  readonly own: string | undefined
  readonly inherited: Api.InheritedLabels['site']
}

/** A tenant, site or role. One that is inherited is quieter, and says so. */
export function LabelText({ own, inherited }: Props): ReactNode {
  if (inherited === undefined) return own
  return (
    <span className="quiet" title={t('labelInherited')}>
      {inherited}
    </span>
  )
}
