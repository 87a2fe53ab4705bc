// The bulk action bar below a list. Hidden while no rows are selected.
import { ActionIcon, Button } from '@mantine/core'
import { type ReactNode, useEffect, useState } from 'react'
import { useHasPermission } from '../api/session'
import { Icon } from '../look/Icon'
import { t } from '../look/i18n'
import { ActionButton } from '../parts/ActionButton'
import { BulkEditForm } from './BulkEditForm'
import { releaseMany } from './change'
import { clearSelection, type Kind, useSelection } from './selection'

export function BulkActionBar({ kind }: { readonly kind: Kind }): ReactNode {
  const selection = useSelection()
  const [isEditing, setEditing] = useState(false)
  const [mayEdit, mayRelease] = [useHasPermission('update'), useHasPermission('release')]
  // Clear the selection on unmount, so it does not carry over to another list.
  useEffect(() => clearSelection, [])
  const ids = [...(selection.kind === kind ? selection.ids : [])]
  const n = ids.length
  if (n === 0) return null
  return (
    <section
      className="many"
      aria-label={t('selection')}
      onKeyDown={event =>
        event.key === 'Escape' && (isEditing ? setEditing(false) : clearSelection())
      }
    >
      {isEditing && <BulkEditForm kind={kind} ids={ids} onClose={() => setEditing(false)} />}
      <div className="many-bar">
        <b>{t(kind === 'network' ? 'nNetworks' : 'nAddresses', { n })}</b>
        {mayEdit && !isEditing && <Button onClick={() => setEditing(true)}>{t('edit')}</Button>}
        {kind === 'address' && mayRelease && !isEditing && (
          <ActionButton work={() => releaseMany(ids)}>{t('releaseN', { n })}</ActionButton>
        )}
        <ActionIcon aria-label={t('deselect')} onClick={clearSelection}>
          <Icon name="cross" />
        </ActionIcon>
      </div>
    </section>
  )
}
