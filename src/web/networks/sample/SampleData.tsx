import { Button } from '@mantine/core'
import { lazy, type ReactNode, Suspense, useCallback, useRef, useState } from 'react'
import { useHasPermission } from '../../api/session'
import { FormPopover } from '../../ui/FormPopover'
import { t } from '../../ui/i18n'
import { showError } from '../../ui/Notice'
import type { NetworkTreeData } from '../tree/tree'

const RemoveSampleForm = lazy(async () => ({
  default: (await import('./RemoveSampleForm')).RemoveSampleForm,
}))

export const VRF = 'sample'
/** Marks the sample networks, since a user may already have a VRF named "sample". */
export const TAG = 'sample-data'

const hasSample = ({ roots }: NetworkTreeData): boolean =>
  roots.get(VRF)?.some(({ network }) => network.tags.includes(TAG)) ?? false

/** Offers to add sample data to an empty system, or to remove it if present. @param forest all VRFs' networks */
export function SampleData({ forest }: { readonly forest: NetworkTreeData }): ReactNode {
  const mayChange = useHasPermission('update')
  const [isAdding, setAdding] = useState(false)
  const [isAsking, setAsking] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const anchor = useCallback(() => button.current, [])
  const offersToAdd = isAdding || forest.roots.size === 0
  if (!mayChange || (!offersToAdd && !hasSample(forest))) return null
  const add = async (): Promise<void> => {
    setAdding(true)
    const { createSample } = await import('./sample')
    await createSample()
      .catch(error => showError((error as Error).message))
      .finally(() => setAdding(false))
  }
  return (
    <p className="sample">
      <span className="quiet">{t(offersToAdd ? 'lookAround' : 'isSample')}</span>
      <Button
        ref={button}
        variant="default"
        disabled={isAdding}
        onClick={() => (offersToAdd ? void add() : setAsking(true))}
      >
        {t(offersToAdd ? 'addSample' : 'removeSample')}
      </Button>
      {isAsking && (
        <FormPopover anchor={anchor} label={t('removeSample')} onClose={() => setAsking(false)}>
          <Suspense>
            <RemoveSampleForm onClose={() => setAsking(false)} />
          </Suspense>
        </FormPopover>
      )}
    </p>
  )
}
