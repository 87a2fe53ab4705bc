import type { ReactNode } from 'react'
import { sitePath } from '../sites/sites'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'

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
