// Lets a form show what its request would do, and send it only when it is submitted again.
import { useState } from 'react'
import { call } from '../api/call'
import type { Api } from '../api/types'

type DryRunState = {
  /** What the user is being asked about. */
  readonly effects: Api.DryRun | undefined
  /** @returns the effects if they are those shown, or need no question and have no warning; otherwise it shows them @throws Refusal */
  readonly confirms: (
    method: 'POST' | 'DELETE',
    path: string,
    body?: object,
    needsAsking?: (effects: Api.DryRun) => boolean,
  ) => Promise<Api.DryRun | undefined>
  readonly forget: () => void
}

export function useDryRun(): DryRunState {
  const [effects, setEffects] = useState<Api.DryRun>()
  return {
    effects,
    forget: () => setEffects(undefined),
    // It runs on the second submission too: the plan may have changed while the question was open.
    confirms: async (method, path, body, needsAsking = () => true) => {
      const now = await call<Api.DryRun>(method, `${path}?dry_run=true`, body)
      const isHarmless = !needsAsking(now) && now.warnings === undefined
      if (isHarmless || JSON.stringify(now) === JSON.stringify(effects)) return now
      setEffects(now)
      return undefined
    },
  }
}

export const adoptsAddresses = ({ adopted }: Api.DryRun): boolean =>
  adopted.allocations + adopted.reservations + adopted.ranges > 0
