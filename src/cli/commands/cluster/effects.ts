// ipam effects [on | off]: switches the background jobs ("effects") that expire leases and prune history. They are off
// after a restore. ipam cluster confirm-data: lets automatic allocation begin after a restore or a recovery.
import { Argument, Command } from 'commander'
import type { Api } from '../../../client/index.js'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { show } from '../../output/output.js'

const OFF =
  'Background jobs are off: no lease expires, and no history is pruned. To start them: ipam effects on'
const WAITING = 'Automatic allocation waits until: ipam cluster confirm-data'

export function effectsCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('effects')).addArgument(
    new Argument('[state]', 'omit to show whether the background jobs are on').choices([
      'on',
      'off',
    ]),
  )
  return command.action(async (state: 'on' | 'off' | undefined) => {
    const { client, output } = contextOf(command, io)
    const path = '/api/v1/effects'
    const answer = await (state === undefined
      ? client.call({ method: 'GET', path })
      : client.call({ method: 'POST', path, body: { enabled: state === 'on' } }))
    await show(output, answer, describe)
  })
}

export function confirmDataCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('confirm-data')).description(
    'after a restore or a recovery: state that everything in use is recorded, and start automatic allocation',
  )
  return command.action(async () => {
    const { client, output } = contextOf(command, io)
    const answer = await client.call({ method: 'POST', path: '/api/v1/cluster/confirm-data' })
    const confirmed = 'The data is confirmed: addresses and numbers are allocated automatically.'
    await show(output, answer, ({ enabled }) =>
      enabled
        ? confirmed
        : `${confirmed}
${OFF}`,
    )
  })
}

function describe({ enabled, data_confirmed: isConfirmed }: Api.Effects): string {
  const state = enabled ? 'Background jobs are on: leases expire, and history is pruned.' : OFF
  return isConfirmed ? state : `${state}\n${WAITING}`
}
