// ipam effects [on | off]: switches the background jobs ("effects") that expire leases and prune history. They are off
// after a restore.
import { Argument, Command } from 'commander'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { show } from '../../output/output.js'

export function effectsCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('effects')).addArgument(
    new Argument('[state]', 'omit to show whether effects are on').choices(['on', 'off']),
  )
  return command.action(async (state: 'on' | 'off' | undefined) => {
    const { client, output } = contextOf(command, io)
    const path = '/api/v1/effects'
    const answer = await (state === undefined
      ? client.call({ method: 'GET', path })
      : client.call({ method: 'POST', path, body: { enabled: state === 'on' } }))
    await show(output, answer, ({ enabled }) =>
      enabled
        ? 'Effects are on: leases end, and history is pruned.'
        : 'Effects are off: no lease ends, and no history is pruned, until: ipam effects on',
    )
  })
}
