// Grants in the little room of a panel.
import './access.css'
import type { ReactNode } from 'react'
import type { Grant } from '../api/types'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import {
  type Filter,
  holderText,
  levelNames,
  limitsText,
  scopeText,
  type Terms,
  useGrants,
} from './grants'

type Props<G> = {
  readonly grants: readonly G[]
  /** Says whose grant it is, where that is not plain. */
  readonly holderOf?: (grant: G) => string | undefined
}

export function GrantLines<G extends Terms>({ grants, holderOf }: Props<G>): ReactNode {
  return (
    <ul className="grant-lines">
      {grants.map(grant => (
        <li key={JSON.stringify(grant)}>
          <span className={grant.scope.cidr ? 'mono' : ''}>{scopeText(grant.scope)}</span>
          <span>{t(levelNames[grant.level])}</span>
          <span className="quiet">
            {[holderOf?.(grant), limitsText(grant)].filter(Boolean).join(' · ')}
          </span>
        </li>
      ))}
    </ul>
  )
}

type SectionProps = {
  readonly title: string
  /** What holds by role, as a sentence. */
  readonly note?: string
  readonly grants: readonly Grant[] | undefined
  /** The user, team or place that the grants are about, with which a new one begins. */
  readonly subject: Filter
}

/** For admins: the grants of a user, a team or a network, and the way to one more. */
export function GrantSection({ title, note, grants, subject }: SectionProps): ReactNode {
  const holderOf = (grant: Grant) =>
    subject.team || (subject.user && grant.user) ? undefined : holderText(grant)
  return (
    <section className="grant-section" aria-label={title}>
      <h3>{title}</h3>
      {note && <p className="quiet">{note}</p>}
      {grants && <GrantLines grants={grants} holderOf={holderOf} />}
      {grants?.length === 0 && <p className="quiet">{t('noGrants')}</p>}
      <Link to={`settings/grants/new?${new URLSearchParams(subject)}`}>{t('newGrant')}</Link>
    </section>
  )
}

/** The grants that the node finds for the subject. */
export function GrantsOf(props: Omit<SectionProps, 'grants'>): ReactNode {
  return <GrantSection {...props} grants={useGrants(props.subject)} />
}
