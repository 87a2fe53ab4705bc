import { Button } from '@mantine/core'
import { lazy, type ReactNode, Suspense, useCallback, useRef, useState } from 'react'
import { useHasPermission } from '../../api/session'
import { FormPopover } from '../../ui/FormPopover'
import { t } from '../../ui/i18n'
import { showError } from '../../ui/Notice'
import { type Block, contains, parseBlock } from '../cidr'
import type { NetworkTreeData } from '../tree/tree'
import { BLOCKS, isSample } from './sample-plan'

const RemoveSampleForm = lazy(async () => ({
  default: (await import('./RemoveSampleForm')).RemoveSampleForm,
}))

const hasSample = ({ byId }: NetworkTreeData): boolean =>
  [...byId.values()].some(({ network }) => isSample(network))

const overlapsSample = (network: Block): boolean =>
  BLOCKS.flatMap(cidr => parseBlock(cidr) ?? []).some(
    block => contains(block, network) || contains(network, block),
  )

/** A system is still new after the README's requests, which add one network. */
function isNew({ byId, outside }: NetworkTreeData): boolean {
  const networks = [...byId.values()].map(({ network }) => network)
  const isTaken = networks.some(network => network.childCount > 0 || overlapsSample(network))
  return networks.length <= 1 && outside.length === 0 && !isTaken
}

/** Offers to add sample data to a new system, or to remove it if present. @param forest all VRFs' networks */
export function SampleData({ forest }: { readonly forest: NetworkTreeData }): ReactNode {
  const mayChange = useHasPermission('update')
  const [isAdding, setAdding] = useState(false)
  const [isAsking, setAsking] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const anchor = useCallback(() => button.current, [])
  // An open form stays after the last network has gone, so that it can still show a failure.
  const offersToRemove = isAsking || (!isAdding && hasSample(forest))
  const offersToAdd = !offersToRemove && (isAdding || isNew(forest))
  if (!mayChange || !(offersToAdd || offersToRemove)) return null
  const invitation = forest.roots.size === 0 ? 'lookAround' : 'seeWithSample'
  const add = async (): Promise<void> => {
    setAdding(true)
    const { createSample } = await import('./sample')
    await createSample()
      .catch(error => showError((error as Error).message))
      .finally(() => setAdding(false))
  }
  return (
    <p className="sample">
      <span className="quiet">{t(offersToAdd ? invitation : 'hasSampleData')}</span>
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
