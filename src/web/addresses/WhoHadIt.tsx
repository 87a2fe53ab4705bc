// "Who had this address then?"
import { TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useState } from 'react'
import { call } from '../api/call'
import { now } from '../api/clock'
import type { Api } from '../api/types'
import { exactTime, t } from '../ui/i18n'
import { Fact } from './AddressFacts'
import { localMinute } from './durations'

const stateNames = {
  allocation: 'used',
  hold: 'held',
  reservation: 'reserved',
  gateway: 'gateway',
} as const

export function WhoHadIt({ vrf, ip }: { readonly vrf: string; readonly ip: string }): ReactNode {
  const [time, setTime] = useState('')
  const timeMs = Date.parse(time)
  const { data, error } = useQuery({
    queryKey: ['history', ip, vrf, time],
    queryFn: async ({ signal }) => {
      const answer = await call(
        {
          method: 'GET',
          path: '/api/v1/addresses/{ip}/history',
          params: { ip },
          query: { vrf, limit: 1, at: new Date(timeMs).toISOString() },
        },
        { signal },
      )
      // A request with `at` gets a tenure.
      return answer as Api.AddressTenure
    },
    // A year that is still being typed is 0002, then 0020.
    enabled: timeMs >= 0,
  })
  return (
    <div className="who-had">
      <TextInput
        type="datetime-local"
        label={t('whoHadItThen')}
        max={localMinute(now())}
        value={time}
        onChange={event => setTime(event.currentTarget.value)}
        // It belongs to no form: inside the allocation form, it must neither submit nor block that.
        form="none"
        error={error?.message}
      />
      <div aria-live="polite">{data && <Answer tenure={data} />}</div>
    </div>
  )
}

function Answer({ tenure }: { readonly tenure: Api.AddressTenure }): ReactNode {
  const { state, holder, since, until, history_starts_at: start } = tenure
  if (state === 'unknown') return <p>{t('cannotKnowBefore', { when: local(start) ?? '–' })}</p>
  if (state === 'nobody') return <p>{t('nobodyHadIt')}</p>
  return (
    <dl>
      <Fact name={t('state')}>{t(stateNames[state])}</Fact>
      <Fact name={t('hostName')}>{holder?.hostname}</Fact>
      <Fact name={t('mac')} isMono>
        {holder?.mac_address}
      </Fact>
      <Fact name={t('owner')}>{holder?.owner}</Fact>
      <Fact name={t('description')}>{holder?.description}</Fact>
      <Fact name={t('since')}>{local(since)}</Fact>
      <Fact name={t('until')}>{local(until)}</Fact>
    </dl>
  )
}

const local = (time: string | null): string | undefined =>
  time === null ? undefined : exactTime(time).split('\n')[0]
