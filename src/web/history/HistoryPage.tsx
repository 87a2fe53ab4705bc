// The audit log: who changed what, newest first, with previous values and undo where possible.
import './history.css'
import { Button } from '@mantine/core'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { Link } from '../look/Link'
import { Loading } from '../look/Loading'
import { go, usePlace } from '../look/route'
import { exactTime, t, when } from '../look/words'
import { type Column, List } from '../parts/List'
import { SummaryPage } from '../parts/Page'
import { SignedIn } from '../parts/SignedIn'
import { useIsSeen } from '../parts/useIsSeen'
import { DeedPanel } from './DeedPanel'
import { Differences } from './Differences'
import {
  actionLabelOf,
  aliasOf,
  type EntryGroup,
  fontClassOf,
  isOwnSignIn,
  kindOf,
  nameOf,
} from './entry'
import { auditQueryOf, Filters } from './Filters'
import { useChanges } from './useChanges'

export function HistoryPage(): ReactNode {
  return (
    <SignedIn title={t('history')}>
      <Log />
    </SignedIn>
  )
}

function Log(): ReactNode {
  const { query } = usePlace()
  const top = useRef<HTMLDivElement>(null)
  const end = useRef<HTMLDivElement>(null)
  const isAtTop = useIsSeen(top)
  const isAtEnd = useIsSeen(end)
  const [isOver, setOver] = useState(false)
  const { deeds, waiting, showWaiting, more } = useChanges(auditQueryOf(query), isOver || !isAtTop)
  useEffect(() => {
    if (isAtEnd) more?.()
  }, [isAtEnd, more])

  const picked = deeds?.find(({ revision }) => String(revision) === query.get('entry'))
  const addressOf = (revision?: number): string => {
    const next = new URLSearchParams(query)
    if (revision === undefined) next.delete('entry')
    else next.set('entry', String(revision))
    return `history?${next}`
  }
  const latest = deeds?.[0]?.first
  const sentence = latest
    ? t('latestChange', { when: when(latest.created_at), name: latest.user_name })
    : deeds
      ? t('noChanges')
      : t('history')
  return (
    <SummaryPage
      title={t('history')}
      sentence={sentence}
      panel={picked && <DeedPanel deed={picked} onClose={() => go(addressOf())} />}
    >
      <div ref={top} />
      <Filters query={query} entries={deeds?.map(({ first }) => first) ?? []} />
      {waiting > 0 && (
        <Button
          className="new-ones"
          onClick={() => {
            showWaiting()
            top.current?.scrollIntoView()
          }}
        >
          {t('nNew', { n: waiting })}
        </Button>
      )}
      {deeds ? (
        <div onPointerEnter={() => setOver(true)} onPointerLeave={() => setOver(false)}>
          <List
            label={t('history')}
            rows={deeds}
            keyOf={({ revision }) => revision}
            columns={columnsFor(addressOf)}
            isPicked={deed => deed === picked}
          />
        </div>
      ) : (
        <Loading />
      )}
      <div ref={end} className="list-end" />
    </SummaryPage>
  )
}

function columnsFor(addressOf: (revision: number) => string): Column<EntryGroup>[] {
  return [
    {
      title: t('whenHead'),
      looks: 'quiet num at',
      cell: ({ first: { created_at: time } }) => (
        <time dateTime={time} title={exactTime(time)}>
          {when(time)}
        </time>
      ),
    },
    {
      title: t('whoHead'),
      looks: 'who',
      cell: ({ first }) => <b>{first.user_name}</b>,
    },
    {
      title: t('whatHead'),
      looks: 'what',
      cell: ({ revision, first, entries }) => (
        <Link to={addressOf(revision)} className="row-link">
          {actionLabelOf(first)}{' '}
          {!isOwnSignIn(first) && (
            <>
              <span className="quiet">{kindOf(first)}</span>{' '}
              <span className={fontClassOf(nameOf(first))}>{nameOf(first)}</span>{' '}
              <span className="quiet">{aliasOf(first)}</span>
            </>
          )}
          {entries.length > 1 && (
            <span className="quiet"> {t('andMore', { n: entries.length - 1 })}</span>
          )}
        </Link>
      ),
    },
    {
      title: t('changedHead'),
      looks: 'differences',
      cell: ({ first }) => <Differences entry={first} most={2} />,
    },
  ]
}
