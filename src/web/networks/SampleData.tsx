import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { useMay } from '../api/session'
import { showError } from '../look/Notice'
import { t } from '../look/words'
import type { Forest } from './tree'

export const VRF = 'sample'
/** Marks the sample networks, since a user may already have a VRF named "sample". */
export const TAG = 'sample-data'

const hasSample = ({ roots }: Forest): boolean =>
  roots.get(VRF)?.some(({ network }) => network.tags.includes(TAG)) ?? false

/** Offers to add sample data to an empty system, or to remove it if present. @param forest all VRFs' networks */
export function SampleData({ forest }: { readonly forest: Forest }): ReactNode {
  const mayChange = useMay('update')
  const [isBusy, setBusy] = useState(false)
  const isEmpty = forest.byId.size === 0
  if (!mayChange || (!isEmpty && !isBusy && !hasSample(forest))) return null
  const offersToAdd = isEmpty || (isBusy && !hasSample(forest))
  const addOrRemove = async (): Promise<void> => {
    setBusy(true)
    const { createSample, removeSample } = await import('./sample')
    await (offersToAdd ? createSample() : removeSample(forest))
      .catch(error => showError((error as Error).message))
      .finally(() => setBusy(false))
  }
  return (
    <p className="sample">
      <span className="quiet">{t(offersToAdd ? 'lookAround' : 'isSample')}</span>
      <Button variant="default" disabled={isBusy} onClick={() => void addOrRemove()}>
        {t(offersToAdd ? 'addSample' : 'removeSample')}
      </Button>
    </p>
  )
}
