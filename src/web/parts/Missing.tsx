// What a URL names, but the node does not have.
import type { ReactNode } from 'react'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { navigate } from '../ui/route'
import { GrantsNote } from './GrantsNote'
import { Panel } from './Page'

/** Takes the place of an item's panel. @param props.list the route of the list that it would be in */
export function MissingPanel({ list }: { readonly list: string }): ReactNode {
  return (
    <Panel title={t('itemNotFound')} onClose={() => navigate(list)}>
      <p>
        {t('noSuchItem')}
        <GrantsNote />
      </p>
      <p className="way">
        <Link to={list}>{t('backToTheList')}</Link>
      </p>
    </Panel>
  )
}
