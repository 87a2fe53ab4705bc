// One site: its networks, VLANs and teams, and the panels that copy, rename and delete it.
import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { levelNames } from '../access/grants'
import { may } from '../api/rights'
import { useSession } from '../api/session'
import type { Api } from '../api/types'
import { mayCopyIn } from '../networks/CopyNetwork'
import { GrantsNote } from '../parts/GrantsNote'
import { Panel, SummaryPage } from '../parts/Page'
import { useItem } from '../parts/useData'
import { PAGE_SIZE } from '../parts/usePagedList'
import { useTruncated } from '../parts/useTruncated'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { CopySite } from './CopySite'
import { DeleteSite } from './DeleteSite'
import { RenameSite } from './RenameSite'
import { SiteNetworks } from './SiteNetworks'
import { sitesKey } from './sites'

type Props = { readonly site: Api.Site }

const forms = { copy: CopySite, rename: RenameSite, delete: DeleteSite }
type Task = keyof typeof forms

/** @param props.name the site's slug or name */
export function SitePage({ name }: { readonly name: string }): ReactNode {
  const site = useItem([...sitesKey, name], { path: '/api/v1/sites/{name}', params: { name } })
  if (site === undefined) return <Loading />
  if (site) return <Site site={site} />
  return (
    <SummaryPage title={t('sites')} headline={t('noSuchSite', { name })}>
      <p className="way">
        <GrantsNote />
        <Link to="sites">{t('allSites')}</Link>
      </p>
    </SummaryPage>
  )
}

function Site({ site }: Props): ReactNode {
  const { name, slug, description, networks, ipv4_used: used, ipv4_size: size } = site
  const session = useSession()
  const [task, setTask] = useState<Task>()
  const close = (): void => setTask(undefined)
  const tasks: Task[] = []
  if (networks.some(({ vrf }) => mayCopyIn(session, vrf))) tasks.push('copy')
  const managesAll = may(session, 'manage') && networks.every(each => may(session, 'manage', each))
  if (managesAll) tasks.push('rename', 'delete')
  const Form = task && forms[task]
  const panel = Form && (
    <Panel key={task} title={t(`${task}Site`, { name })} onClose={close}>
      <Form site={site} onClose={close} />
    </Panel>
  )
  return (
    <SummaryPage title={name} headline={name} panel={panel}>
      <p className="way">
        {description && <span>{description}</span>}
        {size > 0 && <span className="quiet">{t('siteUsed', { used, size })}</span>}
        {networks.length === 0 && <span className="quiet">{t('siteHasNoNetworks')}</span>}
        <Link to={`addresses?${new URLSearchParams({ site: slug })}`}>{t('siteAddresses')}</Link>
        <Link to="sites">{t('allSites')}</Link>
      </p>
      {tasks.length > 0 && (
        <div className="bar">
          {tasks.map(each => (
            <Button
              key={each}
              variant="default"
              aria-expanded={each === task}
              onClick={() => setTask(each)}
            >
              {t(each)}
            </Button>
          ))}
        </div>
      )}
      <SiteNetworks site={site} />
      <Vlans site={site} />
      <Teams site={site} />
    </SummaryPage>
  )
}

function Vlans({ site: { vlans, vlan_count: count } }: Props): ReactNode {
  const [shown, showAllButton] = useTruncated(vlans, PAGE_SIZE)
  if (count === 0) return null
  return (
    <>
      <h2>{t('vlansTab')}</h2>
      <ul className="site-items">
        {shown.map(({ id, value, name, pool }) => (
          <li key={id}>
            <Link to={`vlans/${id}`}>
              <b className="mono">{value}</b> {name}{' '}
              <span className="quiet">{t('saidInPool', { name: pool })}</span>
            </Link>
          </li>
        ))}
      </ul>
      {showAllButton ??
        (count > shown.length && (
          <p className="quiet">{t('andMore', { n: count - shown.length })}</p>
        ))}
    </>
  )
}

function Teams({ site: { teams } }: Props): ReactNode {
  if (teams.length === 0) return null
  return (
    <>
      <h2>{t('teams')}</h2>
      <ul className="site-items">
        {teams.map(({ name, level }) => (
          <li key={name}>
            {name} <span className="quiet">{t(levelNames[level])}</span>
          </li>
        ))}
      </ul>
    </>
  )
}
