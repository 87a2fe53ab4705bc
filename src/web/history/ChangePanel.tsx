import { type ReactNode, useState } from 'react'
import { queryClient } from '../api/client'
import { useChangeable, useMay } from '../api/rights'
import { ActionButton } from '../parts/ActionButton'
import { Confirm } from '../parts/Confirm'
import { Panel } from '../parts/Page'
import { ShowMore } from '../parts/ShowMore'
import { exactTime, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { showNotice } from '../ui/Notice'
import { Unbroken } from '../ui/Unbroken'
import { Differences } from './Differences'
import {
  countOf,
  deletesNetwork,
  type Entry,
  type EntryGroup,
  fontClassOf,
  kindOf,
  nameOf,
  pathOf,
  renamesSite,
} from './entry'
import { readWholeGroup, useParts } from './parts'
import { Said } from './Said'
import { sentenceOf } from './sentence'
import {
  canUndoGroup,
  isUndoneAsWhole,
  needsAllEntries,
  networksLostByUndo,
  subjectIdOf,
  undoGroup,
  undoRequestsOf,
} from './undo'
import type { AuditSource } from './useChanges'
import type { LookUp } from './useNames'

type Props = {
  readonly source: AuditSource
  readonly group: EntryGroup
  readonly lookUp: LookUp
  readonly onClose: () => void
}

/** Shows everything that one request changed, field by field. */
export function ChangePanel({ source, group, lookUp, onClose }: Props): ReactNode {
  const { first, entries } = group
  const sentence = sentenceOf(group, lookUp)
  const title = sentence.name || nameOf(first) || kindOf(first)
  const { parts, loadMore } = useParts(source, group)
  const hiddenCount = countOf(entries) - parts.length
  const subjects = entries.map(subjectIdOf)
  const changeable = useChangeable(subjects)
  const managesAnything = useMay('manage')
  // A site or a deleted network has no row to ask about, so the node checks the grants during the undo.
  const hasNoRow = renamesSite(first) || deletesNetwork(first)
  const mayChange = hasNoRow ? managesAnything : changeable.length === subjects.length
  const [errorMessage, setErrorMessage] = useState('')
  const undo = async (): Promise<void> => {
    setErrorMessage('')
    try {
      await undoGroup(needsAllEntries(group) ? await readWholeGroup(source, group) : group)
      const restoresSite = first.site !== undefined && deletesNetwork(first)
      showNotice(t(restoresSite ? 'siteRestored' : 'reverted', { name: title }))
    } catch (error) {
      setErrorMessage((error as Error).message)
    } finally {
      await queryClient.invalidateQueries()
    }
  }
  const lostEntries = networksLostByUndo(group)
  const unnamedCount = countOf(lostEntries) - lostEntries.length
  const lost = lostEntries.map(nameOf)
  if (unnamedCount > 0) lost.push(`${lost.pop()} ${t('andMore', { n: unnamedCount })}`)
  const undoLabel =
    sentence.moreCount > 0 && !isUndoneAsWhole(first)
      ? t('undoAllN', { n: sentence.moreCount + 1 })
      : t('undoChange')
  return (
    <Panel title={title} isMono={fontClassOf(title) !== ''} onClose={onClose}>
      <p className="panel-name">
        {first.user_name} <Said sentence={{ ...sentence, alias: '' }} />
      </p>
      <dl>
        <dt>{t('when')}</dt>
        <dd className="times">{exactTime(first.created_at)}</dd>
        {first.ip_address && (
          <>
            <dt>{t('cameFrom')}</dt>
            <dd className="mono">
              <Unbroken>{first.ip_address}</Unbroken>
            </dd>
          </>
        )}
      </dl>
      {mayChange && canUndoGroup(group) && (
        <div className="buttons">
          {lost.length > 0 ? (
            <Confirm
              button={undoLabel}
              consequence={t('goesWithUndo', { names: lost.join(', ') })}
              preview={() => undoRequestsOf(group)}
              send={undo}
            />
          ) : (
            <ActionButton preview={() => undoRequestsOf(group)} work={undo}>
              {undoLabel}
            </ActionButton>
          )}
        </div>
      )}
      {errorMessage && (
        <p className="wrong-word" role="alert">
          {errorMessage}
        </p>
      )}
      <ul className="deeds">
        {parts.map(entry => (
          <li key={entry.id}>
            <Title entry={entry} lookUp={lookUp} />
            <Differences entry={entry} />
          </li>
        ))}
      </ul>
      {hiddenCount > 0 && <p className="quiet">{t('andMore', { n: hiddenCount })}</p>}
      {loadMore && <ShowMore onClick={loadMore} />}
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
