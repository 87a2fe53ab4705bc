import { Box } from '@mantine/core'
import { type ReactNode, useEffect, useState } from 'react'
import { FormButtons, useSubmit } from '../../ui/Form'
import { t } from '../../ui/i18n'
import { Link } from '../../ui/Link'
import { showNotice } from '../../ui/Notice'
import { type Obstacle, planRemoval, removeSample } from './sample-removal'

const OBSTACLES_SHOWN = 8
/** WCAG 2.2 asks for this much room around a link. */
const TARGET_PX_MIN = 24

/** Asks before the sample data is removed, or names the user's own data that is in the way. */
export function RemoveSampleForm({ onClose }: { readonly onClose: () => void }): ReactNode {
  const [obstacles, setObstacles] = useState<readonly Obstacle[]>([])
  const isBlocked = obstacles.length > 0
  const { refusal, isBusy, submit, run } = useSubmit(async () => {
    // The plan is made again, because something may have been added while the question was open.
    const removal = await planRemoval()
    setObstacles(removal.obstacles)
    if (isBlocked || removal.obstacles.length > 0) return
    await removeSample(removal)
    showNotice(t('sampleRemoved'))
    onClose()
  })
  // biome-ignore lint/correctness/useExhaustiveDependencies: once, when the form opens
  useEffect(() => void run(async () => setObstacles((await planRemoval()).obstacles)), [])
  const hiddenCount = obstacles.length - OBSTACLES_SHOWN
  return (
    <form className="new-network" onSubmit={submit}>
      <p>{t('sampleWillBeDeleted')}</p>
      {isBlocked && (
        <div className="effects" role="alert">
          <p className="wrong-word">{t('inTheWayOfSample')}</p>
          {obstacles.slice(0, OBSTACLES_SHOWN).map(({ name, to }) => (
            <Box component="p" key={`${to} ${name}`} mih={TARGET_PX_MIN}>
              <Link to={to} className="text-link">
                {name}
              </Link>
            </Box>
          ))}
          {hiddenCount > 0 && <p className="quiet">{t('andMore', { n: hiddenCount })}</p>}
        </div>
      )}
      {refusal && (
        <p className="wrong-word" role="alert">
          {refusal.message}
        </p>
      )}
      <FormButtons
        action={t(isBlocked ? 'checkSampleAgain' : 'removeNow')}
        isBusy={isBusy}
        onCancel={onClose}
      />
    </form>
  )
}
