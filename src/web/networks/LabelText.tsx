import type { ReactNode } from 'react'
import { t } from '../look/i18n'
import { Link } from '../look/Link'
import { sitePath } from '../sites/sites'

type Props = {
  readonly name: string | undefined
  readonly isInherited: boolean
  /** For a site: its slug, which makes the name a link to its page. */
  readonly site: string | undefined
  readonly tabIndex?: number
}

/** A tenant, site or role. One that is inherited is quieter, and says so. */
export function LabelText({ name, isInherited, site, tabIndex }: Props): ReactNode {
  const text =
    site === undefined ? (
      name
    ) : (
      <Link to={sitePath(site)} className="site-link" tabIndex={tabIndex}>
        {name}
      </Link>
    )
  if (!isInherited) return text
  return (
    <span className="quiet" title={t('labelInherited')}>
      {text}
    </span>
  )
}
