import { Fragment, type ReactNode } from 'react'
import { useChangeable } from '../api/rights'
import { useHasPermission } from '../api/session'
import { ActionButton } from '../parts/ActionButton'
import { Confirm } from '../parts/Confirm'
import { Holders } from '../parts/Holders'
import { type Column, List } from '../parts/List'
import { exactTime, formatRelativeTime, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { releaseConsequence } from '../vlans/vlans'
import { type FreeRange, isFree, type Row } from './free-ranges'
import { type Claim, type PoolRef, release, releaseOfValue } from './pools'

type Props = {
  readonly pool: PoolRef
  readonly rows: readonly Row[]
  readonly mayAllocate: boolean
  /** Called when the user picks the first number of a free range. */
  readonly onPickFree: (free: FreeRange) => void
}

/** A pool's allocations and free ranges. */
export function ClaimList({ pool, rows, mayAllocate, onPickFree }: Props): ReactNode {
  const changeable = new Set(useChangeable(rows.flatMap(row => (isFree(row) ? [] : row.id))))
  const columns: (Column<Row> | false)[] = [
    {
      title: pool.family === 'ip' ? t('block') : t('number'),
      cellClass: 'mono',
      cell: row => (
        <span className={isFree(row) && !row.isUsedBare ? 'free-word' : ''}>{row.value}</span>
      ),
    },
    rows.some(row => !isFree(row) && row.name) && {
      title: t('name'),
      cell: row => !isFree(row) && row.name,
    },
    {
      title: t('claimOwner'),
      cell: row =>
        isFree(row) ? (
          row.isUsedBare ? (
            <span className="soon-word">{t('vlanUsedBare')}</span>
          ) : (
            <span className="free-word">{t('nFree', { n: row.count })}</span>
          )
        ) : (
          row.allocated_to
        ),
    },
    rows.some(row => !isFree(row) && row.vrfs) && {
      title: t('vrfs'),
      cell: row => !isFree(row) && row.vrfs && <VrfLinks claim={row} />,
    },
    rows.some(row => !isFree(row) && row.holders?.length) && {
      title: t('holder'),
      cell: row =>
        !isFree(row) && (
          <Holders
            names={row.holders}
            id={row.id}
            value={row.value}
            place={pool.family === 'number' ? { pool: pool.name } : undefined}
            mayChange={changeable.has(row.id)}
          />
        ),
    },
    { title: t('description'), cellClass: 'quiet', cell: row => !isFree(row) && row.description },
    {
      title: t('since'),
      cellClass: 'quiet since',
      cell: row => !isFree(row) && relativeTime(row.allocated_at),
    },
    rows.some(row => !isFree(row) && row.expires_at) && {
      title: t('until'),
      cellClass: 'quiet titled',
      cell: row => !isFree(row) && row.expires_at && relativeTime(row.expires_at),
    },
    {
      title: t('release'),
      cellClass: 'right deed',
      cell: row =>
        isFree(row)
          ? mayAllocate && (
              <button type="button" className="take" onClick={() => onPickFree(row)}>
                {t('takeValue', { value: row.next })}
              </button>
            )
          : changeable.has(row.id) &&
            (row.networks ? (
              <Confirm
                button={t('release')}
                consequence={releaseConsequence(row)}
                preview={() => releaseOfValue(pool.family, pool.name, row.value)}
                send={() => release(pool.family, pool.name, row.value)}
              />
            ) : (
              <ActionButton
                variant="subtle"
                preview={() => releaseOfValue(pool.family, pool.name, row.value)}
                work={() => release(pool.family, pool.name, row.value)}
              >
                {t('release')}
                <span className="unseen"> {row.value}</span>
              </ActionButton>
            )),
    },
  ]
  return (
    <List
      label={pool.name}
      rows={rows}
      columns={columns.filter(column => column !== false)}
      keyOf={({ value }) => value}
    />
  )
}

/** Team members cannot open the page of VRFs, so they get only the names. */
function VrfLinks({ claim }: { readonly claim: Claim }): ReactNode {
  const mayOpen = useHasPermission('read')
  return claim.vrfs?.map(({ id, name }, index) => (
    <Fragment key={id}>
      {index > 0 && ', '}
      {mayOpen ? <Link to={`vrfs/${id}`}>{name}</Link> : name}
    </Fragment>
  ))
}

const relativeTime = (time: string): ReactNode => (
  <time dateTime={time} title={exactTime(time)}>
    {formatRelativeTime(time)}
  </time>
)
