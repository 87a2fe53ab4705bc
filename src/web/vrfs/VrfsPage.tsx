// The list of VRFs, with a panel for the selected one.
import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { useHasPermission } from '../api/session'
import { type Column, List } from '../parts/List'
import { ListFilter } from '../parts/ListFilter'
import { MissingPanel } from '../parts/Missing'
import { SummaryPage } from '../parts/Page'
import { hasWords } from '../parts/search-text'
import { useWholeList } from '../parts/useData'
import { useLastKnown } from '../parts/useEdit'
import { useTruncated } from '../parts/useTruncated'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { navigate, type PageProps, useQueryParam } from '../ui/route'
import { NewVrfPanel, VrfPanel } from './VrfPanel'
import { type Vrf, vrfsKey } from './vrfs'
import './vrfs.css'

const SHOWN_MAX = 100
/** A shorter list needs no filter. */
const FILTERED_MIN = 12

/** @param props.subpath a VRF's id, or `new` */
export function VrfsPage({ subpath }: PageProps): ReactNode {
  const mayChange = useHasPermission('update')
  const vrfs = useWholeList(vrfsKey, { path: '/api/v1/vrfs' })
  const [filter, setFilter] = useQueryParam('q')
  const matching = (vrfs ?? []).filter(vrf => hasWords(textsOf(vrf), filter))
  const [shown, showAllButton] = useTruncated(matching, SHOWN_MAX)
  const live = vrfs?.find(({ id }) => id === subpath)
  const selected = useLastKnown(live, subpath)
  const panel = (): ReactNode => {
    if (selected) return <VrfPanel key={selected.id} vrf={selected} isGone={!live} />
    if (subpath === 'new' && mayChange) return <NewVrfPanel />
    return vrfs && subpath !== '' && <MissingPanel list="vrfs" />
  }
  const hasFilter = (vrfs?.length ?? 0) >= FILTERED_MIN || filter !== ''
  return (
    <SummaryPage title={t('vrfs')} headline={headlineOf(vrfs, mayChange)} panel={panel()}>
      <div className="bar">
        {mayChange && (
          <Button leftSection={<Icon name="plus" />} onClick={() => navigate('vrfs/new')}>
            {t('newVrf')}
          </Button>
        )}
        {hasFilter && <ListFilter value={filter} onChange={setFilter} />}
      </div>
      {!vrfs && <Loading />}
      {shown.length > 0 && (
        <List
          label={t('vrfs')}
          rows={shown}
          columns={columns()}
          keyOf={({ id }) => id}
          isSelected={vrf => vrf === live}
        />
      )}
      {showAllButton}
      {vrfs && filter !== '' && shown.length === 0 && (
        <p className="quiet">{t('nothingMatches', { filter })}</p>
      )}
    </SummaryPage>
  )
}

/** Only those who can add a VRF are advised to. A member's only VRF need not be the only one that there is. */
function headlineOf(vrfs: readonly Vrf[] | undefined, mayChange: boolean): string {
  if (vrfs && vrfs.length > 1) return t('vrfsSentence', { n: vrfs.length })
  return t(vrfs && mayChange ? 'oneVrf' : 'vrfs')
}

const textsOf = (vrf: Vrf): unknown[] => [
  vrf.name,
  vrf.description,
  vrf.rd,
  vrf.import_targets,
  vrf.export_targets,
]

const columns = (): Column<Vrf>[] => [
  {
    title: t('name'),
    cell: ({ id, name }) => (
      <Link to={`vrfs/${id}`} className="row-link">
        <b>{name}</b>
      </Link>
    ),
  },
  {
    title: t('vrfRd'),
    cellClass: 'titled',
    cell: vrf =>
      vrf.rd && (
        <>
          <span className="mono">{vrf.rd}</span>{' '}
          {vrf.rd_shared && <span className="soon-word">{t('vrfRdShared')}</span>}
        </>
      ),
  },
  {
    title: t('vrfImportTargets'),
    cellClass: 'mono titled',
    cell: vrf => vrf.import_targets?.join(', '),
  },
  {
    title: t('vrfExportTargets'),
    cellClass: 'mono titled',
    cell: vrf => vrf.export_targets?.join(', '),
  },
  { title: t('description'), cell: ({ description }) => description },
]
