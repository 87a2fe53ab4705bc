// What can be done about a verdict, and the section of an address's panel that offers it.
import type { ReactNode } from 'react'
import { Fact, Time } from '../addresses/AddressFacts'
import { useChangeable, useMay } from '../api/rights'
import type { Network } from '../networks/tree/tree'
import { ActionButton } from '../parts/ActionButton'
import { t } from '../ui/i18n'
import { type Sighting, settle, settlementOf, useSightings } from './sightings'
import { VerdictName } from './Verdicts'

const labels = {
  adopt: 'seenAdopt',
  ignore: 'seenIgnore',
  accept: 'seenAccept',
  release: 'release',
} as const

/** The allocations that have an action which the user may take. */
export const useSettleable = (rows: readonly Sighting[]): readonly string[] =>
  useChangeable(rows.flatMap(row => (row.actions.length > 0 && row.allocation_id) || []))

type Props = {
  readonly network: Network
  readonly sighting: Sighting
  /** From `useSettleable`. */
  readonly settleable: readonly string[]
}

export function SightingActions({ network, sighting, settleable }: Props): ReactNode {
  const mayAllocate = useMay('allocate', network)
  const isAllowed =
    sighting.verdict === 'unknown' ? mayAllocate : settleable.includes(sighting.allocation_id ?? '')
  if (!isAllowed) return null
  return (
    <div className="seen-actions">
      {sighting.actions.map(action => (
        <ActionButton
          key={action}
          preview={() => (action === 'release' ? settlementOf(network.id, sighting, action) : [])}
          work={() => settle(network.id, sighting, action)}
        >
          {t(sighting.verdict === 'seen' ? 'seenSaveMac' : labels[action])}
        </ActionButton>
      ))}
    </div>
  )
}

type SectionProps = { readonly network: Network; readonly address: bigint }

export function SightingSection({ network, address }: SectionProps): ReactNode {
  const sighting = useSightings(network, address)?.get(address)
  // The panel has a Release of its own.
  const settleable = useSettleable(sighting && sighting.verdict !== 'silent' ? [sighting] : [])
  if (!sighting) return null
  const { verdict, mac_address: mac, seen_at: seenAt, silent_since: silentSince } = sighting
  return (
    <section className="sighting" aria-label={t('seenTab')}>
      <VerdictName verdict={verdict} />
      <dl>
        <Fact name={t('since')}>{silentSince && <Time time={silentSince} />}</Fact>
        <Fact name={t('seenLast')}>{seenAt ? <Time time={seenAt} isCalm /> : t('seenNever')}</Fact>
        <Fact name={t('seenMac')} isMono isError={verdict === 'other_mac'}>
          {mac}
        </Fact>
      </dl>
      <SightingActions network={network} sighting={sighting} settleable={settleable} />
    </section>
  )
}
