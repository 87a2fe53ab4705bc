// Takes over every network that an import has prepared, after showing what is not carried over.

import { Button } from '@mantine/core'
import { type ReactNode, useCallback, useState } from 'react'
import { Action } from '../api/action'
import { call, Refusal } from '../api/call'
import { queryClient } from '../api/client'
import type { Api } from '../api/types'
import { LeftBehind } from '../imports/LeftBehind'
import { networkTreeKey } from '../networks/tree/tree-query'
import { Form } from '../parts/Form'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'
import { Unbroken } from '../ui/Unbroken'
import { takeOverKey, useTakeOver } from './scope'
import { TakenWires } from './TakenWires'

export function TakeOverAll(): ReactNode {
  const takeOver = useTakeOver(null)
  const [isAsking, setAsking] = useState(false)
  const [refusals, setRefusals] = useState<readonly string[]>([])
  // The question takes the focus, so that a second Enter confirms nothing.
  const focus = useCallback((element: HTMLElement | null) => element?.focus(), [])
  if (!takeOver?.networks.length) return null
  const { networks, left_behind: entries } = takeOver
  const send = async (_read: unknown, _form: unknown, signal: AbortSignal): Promise<void> => {
    setRefusals(await takeOverEach(takeOver, signal))
    if (!signal.aborted) setAsking(false)
  }
  return (
    <section className="dhcp-take-over">
      <h2>{t('dhcpWaiting', { n: networks.length })}</h2>
      {refusals.map(text => (
        <p key={text} className="wrong-word" role="alert">
          {text}
        </p>
      ))}
      {isAsking ? (
        <Form button={t('dhcpTakeOverAll')} onCancel={() => setAsking(false)} send={send}>
          <p ref={focus} tabIndex={-1} className="dhcp-warning">
            {t('dhcpOtherServer')}
          </p>
          <p className="mono">
            <Unbroken>{networks.map(({ cidr }) => cidr).join(', ')}</Unbroken>
          </p>
          <LeftBehind entries={entries} />
          <TakenWires wires={takeOver.shared_wires} />
        </Form>
      ) : (
        <Button variant="default" onClick={() => setAsking(true)}>
          {t('dhcpReviewTakeOver')}
        </Button>
      )}
    </section>
  )
}

/** @returns a sentence for each network that was refused */
async function takeOverEach(
  { networks, shared_wires: wires }: Api.DhcpTakeOver,
  signal: AbortSignal,
): Promise<string[]> {
  const action = new Action()
  const refusals: string[] = []
  for (const { id, cidr } of networks)
    try {
      const places = wires.find(({ network_id }) => network_id === id)?.shares_wire_with ?? []
      // As it was shown, although the networks before it are served by now.
      const body = { take_over: true, ...(places.length > 0 && { shares_wire_with: places }) }
      await call(
        {
          method: 'PUT',
          path: '/api/v1/networks/{id}/dhcp',
          params: { id },
          query: { listed: true },
          body,
        },
        { signal, action, ifMatch: null },
      )
    } catch (error) {
      // After Cancel, the user may start the old server again.
      if (signal.aborted) break
      if (!(error instanceof Refusal)) throw error
      refusals.push(`${cidr}: ${error.message}`)
    }
  if (!signal.aborted) showNotice(t('dhcpTakenOver', { n: networks.length - refusals.length }))
  await Promise.all(
    [networkTreeKey, takeOverKey].map(queryKey => queryClient.invalidateQueries({ queryKey })),
  )
  return refusals
}
