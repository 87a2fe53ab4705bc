import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { useHasPermission } from '../api/session'
import { t } from '../look/i18n'
import { showError } from '../look/Notice'
import type { NetworkTreeData } from './tree'

export const VRF = 'sample'
/** Marks the sample networks, since a user may already have a VRF named "sample". */
export const TAG = 'sample-data'

const hasSample = ({ roots }: NetworkTreeData): boolean =>
  roots.get(VRF)?.some(({ network }) => network.tags.includes(TAG)) ?? false

/** Offers to add sample data to an empty system, or to remove it if present. @param forest all VRFs' networks */
export function SampleData({ forest }: { readonly forest: NetworkTreeData }): ReactNode {
  const mayChange = useHasPermission('update')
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
