import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useEffect, useState } from 'react'
import { call } from '../api/call'
import { Icon } from '../look/Icon'
import { Link } from '../look/Link'
import { Loading } from '../look/Loading'
import { go } from '../look/route'
import { count, t } from '../look/words'
import { ActionButton } from '../parts/Act'
import { SummaryPage } from '../parts/Page'
import { Answers } from './Answers'
import {
  type Import,
  isUnderWay,
  type Result,
  results,
  runImportAction,
  saveRefused,
  sent,
  useIsPlanning,
} from './imports'
import { Rows } from './Rows'

const POLL_MS = 400

/** An import's preview, or its result once applied. */
export function OneImport({ id }: { readonly id: string }): ReactNode {
  const [shown, setShown] = useState<Result | null>(null)
  const { data: one, isError } = useQuery({
    queryKey: ['import', id],
    queryFn: ({ signal }) => call<Import>('GET', `api/v1/imports/${id}`, undefined, { signal }),
    refetchInterval: ({ state }) => (state.data && isUnderWay(state.data) ? POLL_MS : false),
  })
  const upload = sent.use()
  useEffect(() => {
    if (isError) go('import', { instead: true })
  }, [isError])
  if (!one)
    return (
      <SummaryPage title={t('importExport')} sentence={t('importExport')}>
        <Loading />
      </SummaryPage>
    )
  const { summary, name, kind } = one
  const mayChange = upload?.id === id && one.state === 'planned'
  return (
    <SummaryPage title={t('importExport')} sentence={sentenceOf(one)}>
      <p className="import-file">
        <b>{name ?? kind}</b>
        {kind !== 'table' && <span className="quiet">({kind})</span>}
        <Link to="import" className="word-button">
          {t('anotherFile')}
        </Link>
      </p>
      <div className="counts">
        {results
          .filter(result => summary[result] > 0)
          .map(result => (
            <button
              key={result}
              type="button"
              aria-pressed={shown === result}
              onClick={() => setShown(shown === result ? null : result)}
            >
              <span className={`result ${result}`}>{t(result)}</span>
              <b className="num">{count(summary[result])}</b>
            </button>
          ))}
      </div>
      {isUnderWay(one) && <Progress one={one} />}
      {one.notes.map(note => (
        <p key={note} className="quiet">
          {note}
        </p>
      ))}
      {mayChange && <Answers one={one} choices={upload.choices} />}
      <Rows one={one} result={shown} mayChange={mayChange} />
      <footer className="import-deeds">
        <Actions one={one} />
      </footer>
    </SummaryPage>
  )
}

function sentenceOf({ state, summary, steps, made, kept }: Import): string {
  const all = Object.values(summary).reduce((sum, rows) => sum + rows, 0)
  switch (state) {
    case 'planned':
      return steps === 0 ? t('nothingNew') : t('willChange', { n: steps, all })
    case 'applying':
      return t('isImporting')
    case 'undoing':
      return t('isUndoing')
    case 'applied':
      return made === 0 ? t('noneMade') : t('nMade', { n: made })
    case 'undone':
      return kept === 0 ? t('isBack') : t('someStay', { n: kept })
    default:
      return t('hasStopped')
  }
}

function Progress({ one }: { readonly one: Import }): ReactNode {
  const { state, steps, done, made } = one
  const [all] = useState(state === 'undoing' ? made : steps)
  const now = state === 'undoing' ? all - made : done
  return <progress aria-label={t('underWay')} max={all} value={now} />
}

function Actions({ one }: { readonly one: Import }): ReactNode {
  const { id, state, steps, made, summary } = one
  const isPlanning = useIsPlanning()
  return (
    <>
      {state === 'planned' && steps > 0 && (
        <ActionButton
          variant="filled"
          isWaiting={isPlanning}
          work={() => runImportAction(id, 'apply')}
        >
          {t('importN', { n: steps })} <Icon name="to" />
        </ActionButton>
      )}
      {(state === 'applied' || state === 'stopped') && made > 0 && (
        <ActionButton work={() => runImportAction(id, 'undo')}>{t('takeBack')}</ActionButton>
      )}
      {summary.refused > 0 && !isUnderWay(one) && (
        <ActionButton work={() => saveRefused(one)}>
          {t('saveRefused', { n: summary.refused })}
        </ActionButton>
      )}
      {state === 'planned' && steps > 0 && <span className="quiet">{t('mayTakeBack')}</span>}
    </>
  )
}
