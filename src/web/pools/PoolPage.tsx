// One pool: a form that allocates the next free value (type a name and press Enter), above the list of allocations.

import { type ReactNode, useRef, useState } from 'react'
import { exportUrl } from '../api/request'
import { useMay, useMayManageAll } from '../api/rights'
import { useHasPermission } from '../api/session'
import type { Api } from '../api/types'
import { SummaryPage } from '../parts/Page'
import { useData, useItem, usePart } from '../parts/useData'
import { useLongList } from '../parts/useLongList'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { vlansKey } from '../vlans/vlans'
import { ClaimList } from './ClaimList'
import { EditPool } from './EditPool'
import { withFree } from './free-ranges'
import {
  type Claim,
  freeCountOf,
  type IpPool,
  kindNames,
  type NumberPool,
  type PoolRef,
  poolsKey,
  strategyNames,
} from './pools'
import { TakeNext } from './TakeNext'

export function PoolPage({ family, name }: PoolRef): ReactNode {
  // Fetching a single IP pool would return all its blocks, so look it up in the pool list.
  const ipPools = useData([...poolsKey, 'ip'], { path: '/api/v1/ip-pools' }, family === 'ip')
  const numberPool = useItem(
    [...poolsKey, 'number', name],
    { path: '/api/v1/number-pools/{name}', params: { name } },
    family === 'number',
  )
  const pool =
    family === 'ip' ? ipPools && (ipPools.find(each => each.name === name) ?? null) : numberPool
  if (pool === undefined) return <Loading />
  if (pool) return <Pool family={family} pool={pool} />
  return (
    <SummaryPage title={t('pools')} headline={t('noSuchPool', { name })}>
      <p className="way">
        <Link to="pools">{t('backToTheList')}</Link>
      </p>
    </SummaryPage>
  )
}

type Props = { readonly family: PoolRef['family']; readonly pool: IpPool | NumberPool }

function Pool({ family, pool }: Props): ReactNode {
  const { name } = pool
  const freeCount = freeCountOf(pool)
  const endMarker = useRef<HTMLDivElement>(null)
  const [isEditing, setEditing] = useState(false)
  /** A specific number to allocate; empty for the next free one. */
  const [requestedValue, setRequestedValue] = useState('')
  const ownerInput = useRef<HTMLInputElement>(null)

  const key = [...poolsKey, family, name]
  const mayAllocate = useMay('allocate', placeOf(pool))
  const pages = useLongList(
    [...key, 'claims'],
    { path: `/api/v1/${family}-pools/{name}/allocations`, params: { name } },
    endMarker,
  )
  const claims = pages?.flatMap<Claim>(page =>
    'allocations' in page ? page.allocations.map(asClaim) : page,
  )
  const isVlanPool = 'kind' in pool && pool.kind === 'vlan'
  const vlans = usePart(vlansKey, { path: '/api/v1/vlans', query: { bare: true } }, isVlanPool)
  const usedBare = isVlanPool ? vlans?.bare_numbers.map(({ value }) => value) : []
  // A number pool also lists its free ranges, between the allocations.
  const rows = claims && usedBare && 'kind' in pool ? withFree(claims, pool, usedBare) : claims
  return (
    <SummaryPage
      title={name}
      headline={t(freeCount === 0 ? 'poolIsFull' : 'poolHasLeft', { name, n: freeCount })}
      panel={
        isEditing && <EditPool family={family} pool={pool} onClose={() => setEditing(false)} />
      }
    >
      <PoolDetails pool={pool} onEdit={() => setEditing(true)} />
      {mayAllocate && pool.available_count > 0 && (
        <TakeNext
          family={family}
          pool={pool}
          last={claims?.at(-1)?.value}
          requestedValue={requestedValue}
          onRequestValue={setRequestedValue}
          ownerInput={ownerInput}
        />
      )}
      {rows && rows.length > 0 && (
        <ClaimList
          pool={{ family, name }}
          rows={rows}
          mayAllocate={mayAllocate}
          onPickFree={freeRange => {
            setRequestedValue(freeRange.next)
            ownerInput.current?.focus()
          }}
        />
      )}
      {!rows && <Loading />}
      {rows?.length === 0 && <p className="quiet">{t('noAllocations')}</p>}
      <div ref={endMarker} className="list-end" />
    </SummaryPage>
  )
}

type PoolDetailsProps = { readonly pool: IpPool | NumberPool; readonly onEdit: () => void }

function PoolDetails({ pool, onEdit }: PoolDetailsProps): ReactNode {
  const [isManaged, mayEditAll] = [useMayManageAll(placeOf(pool)), useHasPermission('update')]
  // No grant changes a number pool itself.
  const mayEdit = 'cidr' in pool ? isManaged : mayEditAll
  const strategy = 'cidr' in pool ? pool.strategy : undefined
  return (
    <p className="way">
      <Link to="pools">{t('pools')}</Link>
      <span className="quiet">{t('cidr' in pool ? 'ipBlocks' : kindNames[pool.kind])}</span>
      <span className="quiet">{pool.description}</span>
      {'kind' in pool && pool.kind === 'vlan' && pool.admin_value && (
        <span className="quiet">{t('inLayer2Domain', { name: pool.admin_value })}</span>
      )}
      {strategy && (
        <span className="quiet">
          {t('strategy')} {t(strategyNames[strategy])}
        </span>
      )}
      {mayEdit && (
        <button type="button" className="word-button" onClick={onEdit}>
          {t('edit')}
        </button>
      )}
      <a
        href={exportUrl({
          format: 'xlsx',
          entries: 'kind' in pool ? 'number' : 'block',
          pool: pool.name,
        })}
        aria-label={t('download')}
        title={t('download')}
        download
      >
        <Icon name="download" />
      </a>
    </p>
  )
}

/** IP pools exist only in the default VRF. */
const placeOf = (pool: IpPool | NumberPool) =>
  'cidr' in pool ? { vrf: 'default', cidr: pool.cidr } : { pool: pool.name }

const asClaim = ({ id, allocated_cidr: value, ...otherFields }: Api.Block): Claim => ({
  id: `alloc-${id}`,
  value,
  ...otherFields,
})
