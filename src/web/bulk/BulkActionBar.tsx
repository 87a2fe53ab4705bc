// The bulk action bar below a list. Hidden while no rows are selected.
import { ActionIcon, Button } from '@mantine/core'
import { type ReactNode, useEffect, useState } from 'react'
import { MoveSeveralButton } from '../addresses/MoveButton'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { BulkEditForm } from './BulkEditForm'
import { ReleaseQuestion } from './ReleaseQuestion'
import { clearSelection, isReservation, type Kind, useSelection } from './selection'

export function BulkActionBar({ kind }: { readonly kind: Kind }): ReactNode {
  const selection = useSelection()
  const [isEditing, setEditing] = useState(false)
  const [isAsking, setAsking] = useState(false)
  // Clear the selection on unmount, so it does not carry over to another list.
  useEffect(() => clearSelection, [])
  const ids = [...(selection.kind === kind ? selection.ids : [])]
  const n = ids.length
  if (n === 0) return null
  const releasable = kind === 'address' ? ids.filter(id => !isReservation(id)) : []
  const isFormOpen = isEditing || isAsking
  const closeForm = (): void => {
    setEditing(false)
    setAsking(false)
  }
  return (
    <section
      className="many"
      aria-label={t('selection')}
      onKeyDown={event => event.key === 'Escape' && (isFormOpen ? closeForm() : clearSelection())}
    >
      {isEditing && <BulkEditForm kind={kind} ids={ids} onClose={closeForm} />}
      {isAsking && (
        <ReleaseQuestion
          ids={releasable}
          hasReservations={releasable.length < n}
          onClose={closeForm}
        />
      )}
      <div className="many-bar">
        <b>{t(kind === 'network' ? 'nNetworks' : 'nAddresses', { n })}</b>
        {!isFormOpen && <Button onClick={() => setEditing(true)}>{t('edit')}</Button>}
        {!isFormOpen && <MoveSeveralButton ids={releasable} onDone={clearSelection} />}
        {releasable.length > 0 && !isFormOpen && (
          <Button variant="default" onClick={() => setAsking(true)}>
            {t('releaseN', { n: releasable.length })}
          </Button>
        )}
        <ActionIcon aria-label={t('deselect')} onClick={clearSelection}>
          <Icon name="cross" />
        </ActionIcon>
      </div>
    </section>
  )
}
