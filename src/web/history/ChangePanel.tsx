import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { queryClient } from '../api/client'
import { useChangeable, useMay } from '../api/rights'
import { Confirm } from '../parts/Confirm'
import { Panel } from '../parts/Page'
import { exactTime, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { showNotice } from '../ui/Notice'
import { useFocusBack } from '../ui/useFocusBack'
import { Differences } from './Differences'
import {
  deletesNetwork,
  type Entry,
  type EntryGroup,
  fontClassOf,
  kindOf,
  nameOf,
  pathOf,
  renamesSite,
} from './entry'
import { Said } from './Said'
import { sentenceOf } from './sentence'
import { canUndoGroup, isUndoneAsWhole, networksLostByUndo, subjectIdOf, undoGroup } from './undo'
import type { LookUp } from './useNames'

const SHOWN_MAX = 50

type Props = { readonly group: EntryGroup; readonly lookUp: LookUp; readonly onClose: () => void }

/** Shows everything that one request changed, field by field. */
export function ChangePanel({ group, lookUp, onClose }: Props): ReactNode {
  const { first, entries } = group
  const sentence = sentenceOf(group, lookUp)
  const title = sentence.name || nameOf(first) || kindOf(first)
  const subjects = entries.map(subjectIdOf)
  const changeable = useChangeable(subjects)
  const managesAnything = useMay('manage')
  // A site or a deleted network has no row to ask about, so the node checks the grants during the undo.
  const hasNoRow = renamesSite(first) || deletesNetwork(first)
  const mayChange = hasNoRow ? managesAnything : changeable.length === subjects.length
  const [errorMessage, setErrorMessage] = useState('')
  const [isBusy, setBusy] = useState(false)
  useFocusBack(isBusy)
  const undo = async (): Promise<void> => {
    setBusy(true)
    setErrorMessage('')
    try {
      await undoGroup(group)
      showNotice(t('reverted', { name: title }))
    } catch (error) {
      setErrorMessage((error as Error).message)
    } finally {
      setBusy(false)
      await queryClient.invalidateQueries()
    }
  }
  const lost = networksLostByUndo(group).map(nameOf)
  const undoLabel =
    sentence.moreCount > 0 && !isUndoneAsWhole(first)
      ? t('undoAllN', { n: sentence.moreCount + 1 })
      : t('undoChange')
  return (
    <Panel title={title} isMono={fontClassOf(title) !== ''} onClose={onClose}>
      <p className="panel-name">
        {first.user_name} {sentence.verb}
      </p>
      <dl>
        <dt>{t('when')}</dt>
        <dd className="times">{exactTime(first.created_at)}</dd>
        {first.ip_address && (
          <>
            <dt>{t('cameFrom')}</dt>
            <dd className="mono">{first.ip_address}</dd>
          </>
        )}
      </dl>
      {mayChange && canUndoGroup(group) && (
        <div className="buttons">
          {lost.length > 0 ? (
            <Confirm
              button={undoLabel}
              consequence={t('goesWithUndo', { names: lost.join(', ') })}
              send={undo}
            />
          ) : (
            <Button variant="default" disabled={isBusy} onClick={() => void undo()}>
              {undoLabel}
            </Button>
          )}
        </div>
      )}
      {errorMessage && (
        <p className="wrong-word" role="alert">
          {errorMessage}
        </p>
      )}
      <ul className="deeds">
        {entries.slice(0, SHOWN_MAX).map(entry => (
          <li key={entry.id}>
            <Title entry={entry} lookUp={lookUp} />
            <Differences entry={entry} />
          </li>
        ))}
      </ul>
      {entries.length > SHOWN_MAX && (
        <p className="quiet">{t('andMore', { n: entries.length - SHOWN_MAX })}</p>
      )}
    </Panel>
  )
}

function Title({ entry, lookUp }: { readonly entry: Entry; readonly lookUp: LookUp }): ReactNode {
  // These have no name of their own.
  if (entry.entity_type === 'grant' || entry.entity_type === 'cluster') {
    const alone = { revision: entry.revision, first: entry, entries: [entry] }
    return (
      <p>
        <Said sentence={sentenceOf(alone, lookUp)} />
      </p>
    )
  }
  const path = pathOf(entry)
  return (
    <p>
      {entry.action === 'MOVE' && `${t('didMove')} `}
      <span className="quiet">{kindOf(entry)}</span>{' '}
      <span className={fontClassOf(nameOf(entry))}>
        {path ? <Link to={path}>{nameOf(entry)}</Link> : nameOf(entry)}
      </span>
    </p>
  )
}
