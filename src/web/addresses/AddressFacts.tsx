import type { ReactNode } from 'react'
import { now } from '../api/clock'
import type { Allocation, TakenAddress } from '../api/types'
import { exactTime, t, when } from '../look/words'
import { rangeOf } from './actions'
import { endsSoon } from './taken'

type Props = {
  readonly said: TakenAddress | undefined
  readonly allocation: Allocation | undefined
}

/** An address's details. Empty fields are left out. */
export function AddressFacts({ said, allocation }: Props): ReactNode {
  const ends = said?.ends_at
  const also = allocation?.former_mac_addresses?.join(' ')
  const { device_type: kind, location, allocated_at: since, custom_fields: more } = allocation ?? {}
  return (
    <>
      <Fact name={t('range')} isMono>
        {said?.end_ip && rangeOf(said)}
      </Fact>
      <Fact name={t('since')}>{since && <Time time={since} />}</Fact>
      <Fact name={t('untilHead')}>
        {ends ? <Time time={ends} /> : allocation && <span className="quiet">{t('noEnd')}</span>}
      </Fact>
      <Fact name={t('mac')} isMono>
        {said?.mac_address}
      </Fact>
      <Fact name={t('also')} isMono isWrong>
        {also}
      </Fact>
      <Fact name={t('kind')}>{kind}</Fact>
      <Fact name={t('whose')}>{said?.owner}</Fact>
      <Fact name={t('place')}>{location}</Fact>
      <Fact name={t('about')}>{said?.hostname && said.description}</Fact>
      <Fact name={t('tags')}>{said?.tags?.join(', ')}</Fact>
      {Object.entries(more ?? {}).map(([name, value]) => (
        <Fact key={name} name={name}>
          {String(value)}
        </Fact>
      ))}
    </>
  )
}

type FactProps = {
  readonly name: string
  readonly children: ReactNode
  readonly isMono?: boolean
  readonly isWrong?: boolean
}

function Fact({ name, children, isMono, isWrong }: FactProps): ReactNode {
  if (!children) return null
  const classes = [isMono && 'mono', isWrong && 'wrong-word'].filter(Boolean).join(' ')
  return (
    <>
      <dt>{name}</dt>
      <dd className={classes}>{children}</dd>
    </>
  )
}

export function Time({ time }: { readonly time: string }): ReactNode {
  const isSoon = Date.parse(time) > now() && endsSoon(time)
  return (
    <time dateTime={time} title={exactTime(time)} className={isSoon ? 'soon-word' : ''}>
      {when(time)}
    </time>
  )
}
