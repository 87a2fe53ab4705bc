// Lets a form show what its request would do, and send it only when it is submitted again.
import { useRef, useState } from 'react'
import { callDryRun } from '../api/call'
import type { DryRunPath, Request } from '../api/request'
import type { Api } from '../api/types'
import { noteShownWarnings } from '../api/warnings'

type Write = Request<'POST', DryRunPath<'POST'>> | Request<'DELETE', DryRunPath<'DELETE'>>
type Preview = { readonly request: string; readonly effects: Api.DryRun }

type DryRunState = {
  /** What the user is being asked about. */
  readonly effects: Api.DryRun | undefined
  /** @returns the effects if they are those shown, or need no question and have no warning; otherwise it shows them @throws Refusal */
  readonly confirms: (
    request: Write,
    needsAsking?: (effects: Api.DryRun) => boolean,
  ) => Promise<Api.DryRun | undefined>
  /** Shows what another request would do, in place of what is shown. @throws Refusal */
  readonly show: (request: Write) => Promise<void>
  /** Whether a submission was held back because the effects were no longer those shown. */
  readonly hasChanged: boolean
  readonly forget: () => void
}

export function useDryRun(): DryRunState {
  const [shown, setShown] = useState<Preview>()
  const [hasChanged, setChanged] = useState(false)
  const editCount = useRef(0)
  const ask = async (request: Write) => {
    const editsBefore = editCount.current
    // The compiler follows one method at a time.
    const effects = await (request.method === 'POST' ? callDryRun(request) : callDryRun(request))
    const preview = { request: JSON.stringify(request), effects }
    const display = (): void => {
      // A late answer is about what the form no longer says.
      if (editCount.current !== editsBefore) return
      setChanged(preview.request === shown?.request)
      setShown(preview)
    }
    return { preview, display }
  }
  return {
    effects: shown?.effects,
    hasChanged,
    forget: () => {
      editCount.current++
      setChanged(false)
      setShown(undefined)
    },
    show: async request => (await ask(request)).display(),
    // It runs on the second submission too: the plan may have changed while the question was open.
    confirms: async (request, needsAsking = () => true) => {
      const { preview, display } = await ask(request)
      const { effects } = preview
      const isHarmless = !needsAsking(effects) && effects.warnings === undefined
      if (isHarmless || JSON.stringify(preview) === JSON.stringify(shown)) {
        noteShownWarnings(effects.warnings)
        return effects
      }
      display()
      return undefined
    },
  }
}

export const adoptsAddresses = ({ adopted }: Api.DryRun): boolean =>
  adopted.allocations + adopted.reservations + adopted.ranges > 0
