// Asks before a form takes the last range from the clients that no rule matches.
import { type ReactNode, useState } from 'react'
import { t } from '../ui/i18n'
import { type Division, leavesOthersOut } from './open-ranges'

type Question = {
  /** To stand above the form's buttons; null unless it is being asked. */
  readonly text: ReactNode
  /** @returns whether the change is harmless, or has been asked about; otherwise it asks */
  readonly confirms: (after: Division) => boolean
  readonly forget: () => void
}

/** @param before null for a new scope */
export function useLastRangeQuestion(before: Division | null): Question {
  const [isAsking, setAsking] = useState(false)
  const servesOthers = before !== null && before.ranges.length > 0 && !leavesOthersOut(before)
  return {
    text: isAsking ? (
      <p ref={focus} tabIndex={-1} className="dhcp-warning" role="alert">
        {t('dhcpAskLastRange')}
      </p>
    ) : null,
    confirms: after => {
      if (isAsking || !servesOthers || !leavesOthersOut(after)) return true
      setAsking(true)
      return false
    },
    forget: () => setAsking(false),
  }
}

/** So that a second Enter confirms nothing. The buttons below it must be seen too. */
function focus(element: HTMLElement | null): void {
  element?.focus()
  element?.scrollIntoView({ block: 'center' })
}
