// The tab "Seen" of a network's page: what scans found there, by verdict.
import { Unbroken } from '../ui/Unbroken'
import '../parts/parts.css'
import { Button } from '@mantine/core'
import { useInfiniteQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { Time } from '../addresses/AddressFacts'
import { AskFirst } from '../addresses/AskFirst'
import { withViewParams } from '../addresses/useViewParams'
import { call } from '../api/call'
import { useMay } from '../api/rights'
import type { Network } from '../networks/tree/tree'
import { type Column, List } from '../parts/List'
import { Snippet } from '../parts/Snippet'
import { formatCount, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { useLocation, useQueryParam } from '../ui/route'
import { SightingActions, useSettleable } from './SightingActions'
import {
  type Counts,
  forget,
  forgettingOf,
  POLL_MS,
  type Sighting,
  type Verdict,
} from './sightings'
import { VerdictName, verdicts } from './Verdicts'

const PAGE_SIZE = 100

type Props = { readonly network: Network; readonly counts: Counts | undefined }

export function SeenList({ network, counts }: Props): ReactNode {
  const [asked, setVerdict] = useQueryParam('verdict')
  const chosen = verdicts.find(verdict => verdict === asked)
  const mayForget = useMay('manage', network)
  if (!counts) return <NeverScanned network={network} />
  const { last_scan_at: scannedAt, last_partial_scan_at: partlyAt } = counts
  return (
    <section className="seen-list" aria-label={t('seenTab')}>
      <header>
        <div className="legend">
          {verdicts.map(verdict => (
            <button
              key={verdict}
              type="button"
              aria-pressed={verdict === chosen}
              onClick={() => setVerdict(verdict === chosen ? '' : verdict)}
            >
              <VerdictName verdict={verdict} />{' '}
              <b className="num">{formatCount(counts[verdict])}</b>
            </button>
          ))}
        </div>
        {(scannedAt || !partlyAt) && (
          <span className="quiet">
            {t('seenLastScan')} {scannedAt ? <Time time={scannedAt} isCalm /> : t('seenNever')}
          </span>
        )}
        {partlyAt && (
          <span className="quiet">
            {t('seenLastPartialScan')} <Time time={partlyAt} isCalm />
          </span>
        )}
        {mayForget && (
          <AskFirst
            label={t('seenForget')}
            question={t('seenAskForget', { cidr: network.cidr })}
            preview={() => forgettingOf(network.id)}
            work={() => forget(network)}
          />
        )}
      </header>
      <Rows network={network} verdict={chosen} />
    </section>
  )
}

function NeverScanned({ network }: { readonly network: Network }): ReactNode {
  const { cidr, vrf, version } = network
  const words = [
    'ipam scan',
    cidr,
    vrf !== 'default' && `--vrf ${vrf}`,
    version === 6 && '--router ROUTER',
  ]
  return (
    <section className="never-scanned">
      <p>{t('seenHowToScan')}</p>
      <Snippet text={words.filter(Boolean).join(' ')} />
    </section>
  )
}

type RowsProps = { readonly network: Network; readonly verdict: Verdict | undefined }

function Rows({ network, verdict }: RowsProps): ReactNode {
  const selected = useLocation().query.get('a')
  const list = useInfiniteQuery({
    queryKey: ['addresses', network.id, 'seen', 'list', verdict],
    queryFn: ({ pageParam: after, signal }) =>
      call(
        {
          method: 'GET',
          path: '/api/v1/networks/{id}/sightings',
          params: { id: network.id },
          query: {
            limit: PAGE_SIZE,
            ...(verdict && { verdict }),
            ...(after && { after }),
          },
        },
        { signal },
      ),
    initialPageParam: '',
    getNextPageParam: ({ next }) => next,
    refetchInterval: POLL_MS,
  })
  const rows = list.data?.pages.flatMap(page => page.sightings) ?? []
  const settleable = useSettleable(rows)
  if (!list.data) return <Loading />
  if (rows.length === 0 && !list.hasNextPage)
    return <p className="nothing">{t('noMatchingAddresses')}</p>
  const columns: Column<Sighting>[] = [
    {
      title: t('address'),
      cell: ({ ip }) => (
        <Link to={`networks/${network.id}${withViewParams(`?a=${ip}`)}`} className="mono row-link">
          <Unbroken>{ip}</Unbroken>
        </Link>
      ),
    },
    { title: t('verdict'), cell: row => <VerdictName verdict={row.verdict} /> },
    { title: t('name'), cell: row => row.hostname },
    { title: t('seenMac'), cell: macCell },
    { title: t('seenLast'), cell: timeCell, cellClass: 'quiet' },
    {
      title: t('seenAction'),
      cellClass: 'deed',
      cell: row => <SightingActions network={network} sighting={row} settleable={settleable} />,
    },
  ]
  return (
    <div className="seen-scroll">
      <List
        label={t('seenTab')}
        rows={rows}
        columns={columns}
        keyOf={row => row.ip}
        isSelected={row => row.ip === selected}
      />
      {list.hasNextPage && (
        <Button
          variant="subtle"
          disabled={list.isFetchingNextPage}
          onClick={() => void list.fetchNextPage()}
        >
          {t('seenShowMore')}
        </Button>
      )}
    </div>
  )
}

function macCell({
  verdict,
  mac_address: mac,
  expected_mac_address: expected,
}: Sighting): ReactNode {
  if (verdict !== 'other_mac')
    return (
      mac && (
        <span className="mono">
          <Unbroken>{mac}</Unbroken>
        </span>
      )
    )
  return (
    <>
      <span className="mono wrong-word">
        <Unbroken>{mac}</Unbroken>
      </span>
      &ensp;
      <span className="quiet expected">
        {t('seenInsteadOf')}{' '}
        <span className="mono">
          <Unbroken>{expected}</Unbroken>
        </span>
      </span>
    </>
  )
}

function timeCell({ seen_at: seenAt }: Sighting): ReactNode {
  return seenAt ? <Time time={seenAt} isCalm /> : t('seenNever')
}
