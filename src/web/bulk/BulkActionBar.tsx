// The bulk action bar below a list. Hidden while no rows are selected.
import { ActionIcon, Button } from '@mantine/core'
import { type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from 'react'
import { MoveSeveralButton } from '../addresses/MoveButton'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { BulkEditForm } from './BulkEditForm'
import { STEPS_MAX } from './batches'
import { currentJob } from './current-job'
import { JobPanel } from './JobPanel'
import { ReleaseQuestion } from './ReleaseQuestion'
import { type Matches, SelectAllMatches } from './SelectAllMatches'
import { clearSelection, isReservation, type Kind, useSelection } from './selection'

type Props = { readonly kind: Kind; readonly matches: Matches | undefined }

export function BulkActionBar({ kind, matches }: Props): ReactNode {
  const job = currentJob.use()
  const selection = useSelection()
  const [isEditing, setEditing] = useState(false)
  const [isAsking, setAsking] = useState(false)
  const isFormOpen = isEditing || isAsking
  const closeForm = (): void => {
    setEditing(false)
    setAsking(false)
  }
  const bar = useRef<HTMLElement>(null)
  // The button that had the focus is gone, and without the focus the next Escape would leave the page.
  useEffect(() => {
    if (!isFormOpen && document.activeElement === document.body) bar.current?.focus()
  }, [isFormOpen])
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || event.defaultPrevented) return
    // The page's own Escape would leave the network.
    event.preventDefault()
    if (isFormOpen) closeForm()
    else clearSelection()
  }
  const ids = [...(selection.kind === kind ? selection.ids : [])]
  const n = ids.length
  if (job?.kind === kind)
    return (
      <section className="many" aria-label={t('selection')}>
        <JobPanel job={job} />
      </section>
    )
  if (n === 0) return null
  const { leftOut } = selection
  const offersMatches = matches && leftOut === undefined && (matches.count ?? Infinity) > n
  const releasable = kind === 'address' ? ids.filter(id => !isReservation(id)) : []
  // Hosts are moved either all or not at all.
  const fitsOneTransaction = releasable.length <= STEPS_MAX
  return (
    <section
      className="many"
      aria-label={t('selection')}
      ref={bar}
      tabIndex={-1}
      onKeyDown={onKeyDown}
    >
      {isEditing && <BulkEditForm selection={selection} onClose={closeForm} />}
      {isAsking && (
        <ReleaseQuestion
          ids={releasable}
          hasReservations={releasable.length < n}
          onClose={closeForm}
        />
      )}
      <div className="many-bar">
        <b>{t(kind === 'network' ? 'nNetworks' : 'nAddresses', { n })}</b>
        {offersMatches && !isFormOpen && (
          <SelectAllMatches key={matches.key} kind={kind} matches={matches} />
        )}
        {!isFormOpen && <Button onClick={() => setEditing(true)}>{t('edit')}</Button>}
        {!isFormOpen && fitsOneTransaction && (
          <MoveSeveralButton ids={releasable} onDone={clearSelection} />
        )}
        {releasable.length > 0 && !isFormOpen && (
          <Button variant="default" onClick={() => setAsking(true)}>
            {t('releaseN', { n: releasable.length })}
          </Button>
        )}
        <ActionIcon aria-label={t('deselect')} onClick={clearSelection}>
          <Icon name="cross" />
        </ActionIcon>
        {offersMatches && matches.count === undefined && (
          <span className="quiet">{t('bulkMoreMatch')}</span>
        )}
        {leftOut ? <span className="quiet">{t('bulkLeftOut', { n: leftOut })}</span> : null}
      </div>
    </section>
  )
}
