// A verdict as other pages show it: its mark, its name, and the counts that lead to the tab.
import type { ReactNode } from 'react'
import type { Network } from '../networks/tree/tree'
import { formatCount, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { type Counts, useSightings, type Verdict } from './sightings'
import './seen.css'

export const verdictNames = {
  unknown: 'verdictUnknown',
  other_mac: 'verdictOtherMac',
  silent: 'verdictSilent',
  seen: 'verdictSeen',
} as const
export const verdicts = Object.keys(verdictNames) as readonly Verdict[]

/** Its sign comes from the style sheet, so that it is no part of a cell's text. */
export function Mark({ verdict }: { readonly verdict: Verdict }): ReactNode {
  return <span className="seen-mark" data-verdict={verdict} aria-hidden="true" />
}

export function VerdictName({ verdict }: { readonly verdict: Verdict }): ReactNode {
  return (
    <span className="verdict" title={t(verdictNames[verdict])}>
      <Mark verdict={verdict} />
      <span className="cut">{t(verdictNames[verdict])}</span>
    </span>
  )
}

type AtProps = { readonly network: Network | undefined; readonly address: bigint }

export function VerdictAt({ network, address }: AtProps): ReactNode {
  const sighting = useSightings(network, address)?.get(address)
  return sighting && <VerdictName verdict={sighting.verdict} />
}

export function VerdictLinks({ counts }: { readonly counts: Counts }): ReactNode {
  return verdicts
    .filter(verdict => counts[verdict] > 0)
    .map(verdict => (
      <Link
        key={verdict}
        to={`networks/${counts.network_id}?view=seen&verdict=${verdict}`}
        className="verdict"
      >
        <VerdictName verdict={verdict} /> <b className="num">{formatCount(counts[verdict])}</b>
      </Link>
    ))
}
