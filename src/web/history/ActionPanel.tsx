import type { ReactNode } from 'react'
import { ActionButton } from '../parts/ActionButton'
import { Panel } from '../parts/Page'
import { ShowMore } from '../parts/ShowMore'
import { exactTime, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Unbroken } from '../ui/Unbroken'
import { undoAction } from '../undo/undo-action'
import { Differences } from './Differences'
import { type Entry, fontClassOf, kindOf, nameOf, pathOf } from './entry'
import { Said } from './Said'
import { countText, type Sentence, sentenceOfAction } from './sentence'
import type { Action } from './useActions'
import { useChanges } from './useChanges'
import { useGrantSentences } from './useGrantSentences'
import { useMayUndo } from './useMayUndo'

type Props = { readonly action: Action; readonly onClose: () => void }

/** Shows everything that one action changed, field by field. */
export function ActionPanel({ action, onClose }: Props): ReactNode {
  const { main_change: main } = action
  const sentence = sentenceOfAction(action)
  const title = sentence.name || nameOf(main) || kindOf(main)
  const { changes, loadMore } = useChanges(action)
  const grantSentenceOf = useGrantSentences(changes)
  const mayUndo = useMayUndo(action, changes)
  const hiddenCount = action.change_count - changes.length
  return (
    <Panel title={title} isMono={fontClassOf(title) !== ''} onClose={onClose}>
      <p className="panel-name">
        {action.user} <Said sentence={{ ...sentence, alias: '' }} />
      </p>
      <dl>
        <dt>{t('when')}</dt>
        <dd className="times">{exactTime(action.timestamp)}</dd>
        {main.ip_address && (
          <>
            <dt>{t('cameFrom')}</dt>
            <dd className="mono">
              <Unbroken>{main.ip_address}</Unbroken>
            </dd>
          </>
        )}
      </dl>
      {action.import_id && (
        <p className="way">
          <Link to={`import/${action.import_id}`}>{t('openImport')}</Link>
        </p>
      )}
      {mayUndo && (
        <div className="buttons">
          <ActionButton work={() => undoAction(action.revision, { asksBeforeDeleting: true })}>
            {t('undoChange')}
          </ActionButton>
        </div>
      )}
      <ul className="deeds">
        {changes.map(change => (
          <li key={change.id}>
            <Subject change={change} sentence={grantSentenceOf(change)} />
            <Differences entry={change} />
          </li>
        ))}
      </ul>
      {hiddenCount > 0 && (
        <p className="quiet">
          {t('andMore', { n: countText(hiddenCount, action.change_count_is_minimum) })}
        </p>
      )}
      {loadMore && <ShowMore onClick={loadMore} />}
    </Panel>
  )
}

type SubjectProps = {
  readonly change: Entry
  /** A grant has no name of its own, so a sentence describes it. */
  readonly sentence: Sentence | undefined
}

function Subject({ change, sentence }: SubjectProps): ReactNode {
  if (sentence)
    return (
      <p>
        <Said sentence={sentence} />
      </p>
    )
  const name = nameOf(change)
  const path = pathOf(change)
  return (
    <p>
      {change.action === 'MOVE' && `${t('didMove')} `}
      <span className="quiet">{kindOf(change)}</span>{' '}
      <span className={fontClassOf(name)}>{path ? <Link to={path}>{name}</Link> : name}</span>
    </p>
  )
}
