import { type ReactNode, useEffect, useState } from 'react'
import { FormButtons, useSubmit } from '../../ui/Form'
import { t } from '../../ui/i18n'
import { showNotice } from '../../ui/Notice'
import { planRemoval, removeSample } from './sample-removal'

/** Asks before the sample data is removed, and names what else would go. */
export function RemoveSampleForm({ onClose }: { readonly onClose: () => void }): ReactNode {
  const [others, setOthers] = useState<readonly string[]>()
  const { refusal, isBusy, submit, run } = useSubmit(async () => {
    const removal = await planRemoval()
    // Something was added while the question was open.
    if (removal.others.some(other => !others?.includes(other))) return setOthers(removal.others)
    await removeSample(removal)
    showNotice(t('sampleRemoved'))
    onClose()
  })
  // biome-ignore lint/correctness/useExhaustiveDependencies: once, when the form opens
  useEffect(() => void run(async () => setOthers((await planRemoval()).others)), [])
  const hasOthers = others !== undefined && others.length > 0
  return (
    <form className="new-network" onSubmit={submit}>
      <p>{t('sampleWillGo')}</p>
      {hasOthers && (
        <div className="effects" role="alert">
          <p className="wrong-word">{t('notSampleWouldGo')}</p>
          {[...new Set(others)].map(other => (
            <p key={other}>{other}</p>
          ))}
        </div>
      )}
      {refusal && <p className="wrong-word">{refusal.message}</p>}
      <FormButtons
        action={t(hasOthers ? 'removeTheseToo' : 'removeNow')}
        isBusy={isBusy || others === undefined}
        onCancel={onClose}
      />
    </form>
  )
}
