import type { ReactNode } from 'react'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { fontClassOf } from './entry'
import type { Sentence } from './sentence'

type Props = {
  readonly sentence: Sentence
  /** The page that the name links to. */
  readonly path?: string | undefined
}

/** Shows a sentence of history. */
export function Said({ sentence, path }: Props): ReactNode {
  const { verb, kind, name = '', rest, alias, moreCount = 0 } = sentence
  return (
    <>
      {verb} {kind && <span className="quiet">{kind} </span>}
      <span className={fontClassOf(name)}>
        {path && name ? <Link to={path}>{name}</Link> : name}
      </span>
      {alias && <span className="quiet"> {alias}</span>}
      {rest && ` ${rest}`}
      {moreCount > 0 && <span className="quiet"> {t('andMore', { n: moreCount })}</span>}
    </>
  )
}
