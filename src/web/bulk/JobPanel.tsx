// The progress of a bulk edit, and afterwards what became of each row.

import { Button } from '@mantine/core'
import { type ReactNode, useEffect, useRef } from 'react'
import { ActionButton } from '../parts/ActionButton'
import { useUndo } from '../parts/announce'
import { t } from '../ui/i18n'
import { Unbroken } from '../ui/Unbroken'
import { currentJob } from './current-job'
import { groupsOf, headlineOf, type Job, watchJob } from './job'
import { Progress } from './Progress'

export function JobPanel({ job }: { readonly job: Job }): ReactNode {
  const { total, tally, stop } = job
  const isRunning = stop !== undefined
  const panel = useRef<HTMLDivElement>(null)
  useEffect(watchJob, [])
  // biome-ignore lint/correctness/useExhaustiveDependencies: the button that had the focus is gone when this changes
  useEffect(() => panel.current?.focus(), [isRunning])
  return (
    <div className="many-step" ref={panel} tabIndex={-1}>
      {isRunning ? (
        <Progress text="bulkWriting" done={total - tally.untouched.length} total={total} />
      ) : (
        <div className="many-outcome" role="alert">
          <b>{headlineOf(job)}</b>
          {groupsOf(job).map(({ text, rows }) => (
            <details key={text}>
              <summary>{text}</summary>
              <p className="mono">
                <Unbroken>{rows.map(({ name }) => name).join(', ')}</Unbroken>
              </p>
            </details>
          ))}
        </div>
      )}
      <div className="buttons">
        {isRunning && (
          <Button variant="default" onClick={stop}>
            {t('bulkStop')}
          </Button>
        )}
        {!isRunning && <Button onClick={() => currentJob.set(null)}>{t('close')}</Button>}
        {!isRunning && <UndoButton job={job} />}
      </div>
    </div>
  )
}

function UndoButton({ job }: { readonly job: Job }): ReactNode {
  const undo = useUndo(job.action, () => currentJob.set(null))
  return undo && <ActionButton work={undo}>{t('undo')}</ActionButton>
}
