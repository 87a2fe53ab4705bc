// Settings for users, teams, grants, API tokens, tags, custom fields, webhooks, public links and mail. Each has its own URL.
import './settings.css'
import type { ComponentType, ReactNode } from 'react'
import { may } from '../api/rights'
import { hasPermission, useSession } from '../api/session'
import type { Permission, Session } from '../api/types'
import { SummaryPage } from '../parts/Page'
import { RequireSignIn } from '../parts/RequireSignIn'
import { type TextKey, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import type { PageProps } from '../ui/route'
import { AccountSettings } from './AccountSettings'
import { Fields } from './Fields'
import { Grants } from './Grants'
import { Links } from './Links'
import { Mail } from './Mail'
import { Tags } from './Tags'
import { Teams } from './Teams'
import { Tokens } from './Tokens'
import { Users } from './Users'
import { Webhooks } from './Webhooks'

export type SectionProps = {
  /** The selected item: an id, "new" or an empty string. */
  readonly selectedId: string
  /** Links to all sections, above the list. */
  readonly sections: ReactNode
}

type Section = {
  /** The section's path under `settings/`. */
  readonly to: string
  readonly name: TextKey
  readonly Section: ComponentType<SectionProps>
  /** Whom it is shown to; by default, everybody. */
  readonly isFor?: (session: Session | undefined) => boolean
}

const having = (permission: Permission) => (session: Session | undefined) =>
  hasPermission(session, permission)

const allSections: readonly Section[] = [
  { to: 'users', name: 'users', Section: Users, isFor: having('admin') },
  { to: 'teams', name: 'teams', Section: Teams, isFor: having('admin') },
  { to: 'grants', name: 'grants', Section: Grants, isFor: having('admin') },
  { to: 'tokens', name: 'tokens', Section: Tokens },
  { to: 'tags', name: 'tagsTitle', Section: Tags, isFor: having('read') },
  { to: 'fields', name: 'fields', Section: Fields, isFor: having('read') },
  {
    to: 'webhooks',
    name: 'webhooks',
    Section: Webhooks,
    isFor: session => hasPermission(session, 'read') || may(session, 'manage'),
  },
  { to: 'links', name: 'links', Section: Links, isFor: having('read') },
  { to: 'mail', name: 'mail', Section: Mail, isFor: having('admin') },
  { to: 'you', name: 'you', Section: AccountSettings },
]

export function SettingsPage({ subpath }: PageProps): ReactNode {
  const session = useSession()
  const permitted = allSections.filter(({ isFor }) => isFor?.(session) ?? true)
  const [sectionPath, selectedId = ''] = subpath.split('/')
  const current = permitted.find(({ to }) => to === sectionPath) ?? (permitted[0] as Section)
  const sections = (
    <nav className="sections" aria-label={t('settings')}>
      {permitted.map(({ to, name }) => (
        <Link
          key={to}
          to={`settings/${to}`}
          aria-current={to === (sectionPath || current.to) ? 'page' : undefined}
        >
          {t(name)}
        </Link>
      ))}
    </nav>
  )
  return (
    <RequireSignIn title={t('settings')}>
      {sectionPath && sectionPath !== current.to ? (
        <SummaryPage title={t('settings')} headline={t('noSuchSection')}>
          {sections}
        </SummaryPage>
      ) : (
        <current.Section key={current.to} selectedId={selectedId} sections={sections} />
      )}
    </RequireSignIn>
  )
}
