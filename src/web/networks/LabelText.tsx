import type { ReactNode } from 'react'
import { t } from '../look/i18n'

type Props = {
  readonly name: string | undefined
  readonly isInherited: boolean
}

/** A tenant, site or role. One that is inherited is quieter, and says so. */
export function LabelText({ name, isInherited }: Props): ReactNode {
  if (!isInherited) return name
  return (
    <span className="quiet" title={t('labelInherited')}>
      {name}
    </span>
  )
}
