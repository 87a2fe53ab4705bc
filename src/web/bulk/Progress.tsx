import type { ReactNode } from 'react'
import { t } from '../ui/i18n'

type Props = {
  readonly text: 'bulkReading' | 'bulkWriting'
  readonly done: number
  readonly total: number
}

export function Progress({ text, done, total }: Props): ReactNode {
  return (
    <label className="many-progress">
      {t(text, { done, total })}
      <progress value={done} max={total} />
    </label>
  )
}
