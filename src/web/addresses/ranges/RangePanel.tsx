// The side panel for one range: its ends, fullness and next free address.
import { ActionIcon, Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { useMay, useMayChange } from '../../api/rights'
import { parseAddress } from '../../networks/cidr'
import type { Network } from '../../networks/tree/tree'
import { Icon } from '../../ui/Icon'
import { t } from '../../ui/i18n'
import { CustomFacts, Fact } from '../AddressFacts'
import { AskFirst } from '../AskFirst'
import { EditRangeForm } from './RangeForm'
import {
  deleteRange,
  fullnessOfRange,
  type NamedRange,
  nameOfRange,
  rangeDeletionOf,
} from './ranges'

type Props = {
  readonly network: Network
  readonly range: NamedRange
  /** Whether it has been deleted. The panel then stays only for an open form. */
  readonly isGone: boolean
  /** Selects an address, or nothing. */
  readonly onSelect: (address: bigint | undefined) => void
}

export function RangePanel({ network, range: { record }, isGone, onSelect }: Props): ReactNode {
  const [mayAllocate, mayEdit] = [useMay('allocate', network), useMayChange(record.id)]
  const [isEditing, setEditing] = useState(false)
  const { next_ip: next } = record
  const name = nameOfRange(record)
  if (isGone && !isEditing) return null
  return (
    <aside className="panel" aria-label={name}>
      <header>
        <h2>{name}</h2>
        <ActionIcon aria-label={t('close')} onClick={() => onSelect(undefined)}>
          <Icon name="cross" />
        </ActionIcon>
      </header>
      {isEditing ? (
        <EditRangeForm live={isGone ? undefined : record} onClose={() => setEditing(false)} />
      ) : (
        <>
          <dl>
            <Fact name={t('rangeFirst')} isMono>
              {record.first}
            </Fact>
            <Fact name={t('rangeLast')} isMono>
              {record.last}
            </Fact>
            <Fact name={t('usage')}>{fullnessOfRange(record)}</Fact>
            <Fact name={t('nextFree')} isMono>
              {next}
            </Fact>
            <Fact name={t('description')}>{record.description}</Fact>
            <Fact name={t('tags')}>{record.tags.join(', ')}</Fact>
            <CustomFacts values={record.custom_fields} />
          </dl>
          <div className="buttons">
            {mayAllocate && next && (
              <Button onClick={() => onSelect(parseAddress(next)?.value)}>{t('nextFree')}</Button>
            )}
            {mayEdit && (
              <>
                <Button variant="default" onClick={() => setEditing(true)}>
                  {t('edit')}
                </Button>
                <AskFirst
                  label={t('delete')}
                  question={t('askDeleteRange', { name })}
                  preview={() => rangeDeletionOf(record)}
                  work={() => deleteRange(record).then(() => onSelect(undefined))}
                />
              </>
            )}
          </div>
        </>
      )}
    </aside>
  )
}
