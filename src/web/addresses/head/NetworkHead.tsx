import type { ReactNode } from 'react'
import { WhoHasAccess } from '../../access/WhoHasAccess'
import { type ExportQuery, exportUrl } from '../../api/request'
import { useSession } from '../../api/session'
import { DhcpLink } from '../../dhcp/DhcpPanel'
import { withRuleNames } from '../../dhcp/imported-rules'
import { canHaveScope } from '../../dhcp/scope'
import { CopyNetwork } from '../../networks/CopyNetwork'
import { EditNetwork } from '../../networks/EditNetwork'
import { Fullness } from '../../networks/Fullness'
import { LabelText } from '../../networks/LabelText'
import { plainTags, statusText } from '../../networks/labels'
import { ancestorsOf, type TreeNode } from '../../networks/tree/tree'
import { HolderSection } from '../../parts/Holders'
import { SourceText } from '../../parts/SourceMark'
import { Icon } from '../../ui/Icon'
import { t } from '../../ui/i18n'
import { Link } from '../../ui/Link'
import { navigate } from '../../ui/route'
import { Unbroken } from '../../ui/Unbroken'
import { useNetworkDetails } from '../queries'
import { DeviceSettings } from './DeviceSettings'
import { HeadFact } from './HeadFact'
import { Neighbours } from './Neighbours'

/** Navigates to the parent network, or to the network tree if there is none. */
export function goUp({ parent }: TreeNode): void {
  navigate(parent ? `networks/${parent.network.id}` : '')
}

type Props = {
  /** The network's node in the network tree. */
  readonly branch: TreeNode
  /** The current view's filter as export parameters; null if the view cannot be exported. */
  readonly exportFilter?: ExportQuery | null
  readonly children?: ReactNode
}

/** The network's breadcrumbs, name and details. */
export function NetworkHead({ branch, exportFilter = {}, children }: Props): ReactNode {
  const {
    cidr,
    name,
    vrf,
    vlan,
    vlanName,
    labels,
    labelNames,
    inherited,
    place: networkLocation,
    tags,
    source,
    missingSince,
  } = branch.network
  const { data: details } = useNetworkDetails(branch.network.id)
  const isAdmin = useSession()?.user?.role === 'admin'
  const customValues = withRuleNames(details?.custom_fields ?? {})
  return (
    <header className="network-head">
      <nav aria-label={t('breadcrumbs')}>
        <Link to="">{vrf}</Link>
        {ancestorsOf(branch).map(({ network }) => (
          <Link key={network.id} to={`networks/${network.id}`}>
            <span className="mono">
              <Unbroken>{network.cidr}</Unbroken>
            </span>{' '}
            {network.name}
          </Link>
        ))}
      </nav>
      <div>
        <h1>
          <span className="mono">
            <Unbroken>{cidr}</Unbroken>
          </span>{' '}
          <span className="cut">{name}</span>
          <Neighbours branch={branch} />
        </h1>
        <Fullness branch={branch} />
        {branch.network.percentOutsideRanges !== null && (
          <span className="quiet">{t('outsideRanges')}</span>
        )}
        <HeadFact name={t('vlan')}>{vlan && `${vlan} ${vlanName ?? ''}`}</HeadFact>
        <HeadFact name={t('place')}>{networkLocation}</HeadFact>
        {(['tenant', 'site', 'role'] as const).map(key => (
          <HeadFact key={key} name={t(key)}>
            {labels[key] ? (
              <LabelText
                name={labelNames[key]}
                isInherited={key in inherited}
                site={key === 'site' ? labels.site : undefined}
              />
            ) : null}
          </HeadFact>
        ))}
        <HeadFact name={t('networkStatus')}>
          {(labels.status ?? 'active') === 'active' ? null : statusText(labels.status)}
        </HeadFact>
        <HeadFact name={t('tags')}>{plainTags(tags).join(', ')}</HeadFact>
        <HeadFact name={t('source')}>
          {source && <SourceText source={source} missingSince={missingSince} />}
        </HeadFact>
        {children}
        <EditNetwork network={branch.network} />
        <CopyNetwork network={branch.network} />
        {canHaveScope(branch.network) && <DhcpLink network={branch.network} />}
        {isAdmin && <WhoHasAccess network={branch.network} />}
        <Link to={`history?${new URLSearchParams({ network: cidr, vrf })}`} className="other-view">
          {t('history')}
        </Link>
        {exportFilter && (
          <a
            href={exportUrl({ format: 'xlsx', network: cidr, vrf, ...exportFilter })}
            className="other-view"
            aria-label={t('download')}
            title={t('download')}
            download
          >
            <Icon name="download" />
          </a>
        )}
        {/* These load later, so they go last to avoid shifting the layout. */}
        {Object.entries(customValues).map(([field, value]) => (
          <HeadFact key={field} name={field}>
            {String(value)}
          </HeadFact>
        ))}
        <HolderSection
          names={details?.holders}
          id={branch.network.id}
          value={cidr}
          place={{ network_id: branch.network.id }}
        />
      </div>
      <DeviceSettings network={branch.network} />
    </header>
  )
}

/** The head of the hidden network, which has no CIDR or fields of its own. */
export function OutsideHead({ vrf }: { readonly vrf: string }): ReactNode {
  return (
    <header className="network-head">
      <nav aria-label={t('breadcrumbs')}>
        <Link to="">{vrf}</Link>
      </nav>
      <div>
        <h1>{t('outsideAnyNetwork')}</h1>
      </div>
    </header>
  )
}
