// The holders of an address, a block, a network or a number, each with a button that lets it go.
import type { ReactNode } from 'react'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Request } from '../api/request'
import { useChangeable } from '../api/rights'
import type { Api } from '../api/types'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'
import { Confirm } from './Confirm'
import './holders.css'

type Props = {
  readonly names: readonly string[] | undefined
  /** Of what is held; `value` is its address, CIDR or number. */
  readonly id: string
  readonly value: string
  /** Where it is held, if the page knows that. The question then shows the node's warnings. */
  readonly place?: Omit<Api.HolderRelease, 'name'> | undefined
  readonly mayChange: boolean
}

/** With a heading, for a panel or the head of a page. */
export function HolderSection(props: Omit<Props, 'mayChange'>): ReactNode {
  const count = props.names?.length ?? 0
  const mayChange = useChangeable(count > 0 ? [props.id] : []).length > 0
  if (count === 0) return null
  return (
    <div className="holder-section">
      <span className="quiet">{t(count === 1 ? 'holder' : 'holders')}</span>
      <Holders {...props} mayChange={mayChange} />
    </div>
  )
}

export function Holders({ names = [], id, value, place, mayChange }: Props): ReactNode {
  if (names.length === 0) return null
  const question = names.length === 1 ? 'askLetGoLast' : 'askLetGo'
  return (
    <ul className="holders" aria-label={t('holders')}>
      {names.map(name => (
        <li key={name}>
          <span className="mono">{name}</span>
          {mayChange && (
            <Confirm
              button={t('letGo')}
              consequence={t(question, { value })}
              preview={() => (place ? releaseOf({ name, ...place }) : [])}
              send={() => letGo(name, id, value)}
            />
          )}
        </li>
      ))}
    </ul>
  )
}

const releaseOf = (body: Api.HolderRelease): Request<'POST', '/api/v1/holders/release'> => ({
  method: 'POST',
  path: '/api/v1/holders/release',
  body,
})

/** The name may hold something in other places too, or by now something else in this one; that stays. */
async function letGo(name: string, id: string, value: string): Promise<void> {
  const held = await findHeld(name, id)
  if (held) {
    const { kind, network_id, pool } = held
    const ip = held.value.split(/[/-]/)[0]
    const places = { allocation: { network_id, ip }, network: { network_id: id }, number: { pool } }
    // The node refuses a place that is null. Leaving it out would let go of more than this one.
    const body = { name, ...places[kind] } as Api.HolderRelease
    await call(releaseOf(body))
  }
  showNotice(t('holderGone', { name, value }))
  void queryClient.invalidateQueries()
}

async function findHeld(name: string, id: string) {
  let after: string | undefined
  for (;;) {
    const { holders, next } = await call({
      method: 'GET',
      path: '/api/v1/holders',
      query: { name, after },
    })
    const held = holders.find(one => one.id === id)
    if (held || next === null) return held
    after = next
  }
}
