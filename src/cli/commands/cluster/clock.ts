// ipam clock [status | count | keep]: shows cluster time and handles leases that expired during an outage.

import { Argument, Command } from 'commander'
import type { Api } from '../../../client/index.js'
import { roughDuration } from '../../../lib/index.js'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { show } from '../../output/output.js'
import { EFFECTS_OFF } from '../dhcp/dhcp-text.js'

const HELP = `
  status  show the cluster time and what is waiting to be released
  count   release everything that expired during the outage, including DHCP leases
  keep    extend leases and reservations made before all nodes were off for over 10 minutes by that time`

export function clockCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('clock'))
    .addArgument(new Argument('[action]').choices(['status', 'count', 'keep']).default('status'))
    .addHelpText('after', HELP)
  return command.action(async (action: 'status' | 'count' | 'keep') => {
    const { client, output } = contextOf(command, io)
    // The API calls the time during which all nodes were off a "standstill".
    const path = '/api/v1/cluster/clock'
    const answer = await (action === 'status'
      ? client.call({ method: 'GET', path })
      : client.call({ method: 'POST', path, body: { standstill: action } }))
    await show(output, answer, describeClock)
  })
}

export function describeClock(clock: Api.Clock): string {
  const moving = clock.ends_moving
    ? ['Lease end times are being shifted to match; no lease expires until that is done.']
    : []
  const { dhcp_extended_seconds: seconds } = clock
  const extended = seconds
    ? [
        `DHCP leases from before the outage were extended by ${roughDuration(seconds * 1000)}, as the clocks may be ahead. If that time has really passed and addresses run short: ipam clock count`,
      ]
    : []
  const now = `It is ${clock.time}. ${describeSkew(clock)}`
  return [
    now,
    ...moving,
    ...(clock.effects_off && clock.standstill_seconds === 0 ? [] : [describeDowntime(clock)]),
    ...extended,
    ...(clock.effects_off ? [EFFECTS_OFF] : []),
  ].join('\n')
}

function describeSkew({ clocks_ahead_seconds: ahead }: Api.Clock): string {
  if (ahead === null) return "The nodes' clocks are not known."
  if (Math.abs(ahead) < 2) return "The nodes' clocks agree."
  return `The nodes' clocks are ${roughDuration(ahead * 1000)} ${ahead > 0 ? 'ahead' : 'behind'}.`
}

function describeDowntime({ standstill_seconds, waiting, released_at }: Api.Clock): string {
  const leases = waiting === 1 ? '1 lease or reservation' : `${waiting} leases and reservations`
  if (standstill_seconds === 0 && released_at !== null)
    return `After an outage, expiry is paused until ${released_at}, so that clients can renew. Overdue so far: ${leases} (to release now: ipam clock count).`
  if (standstill_seconds === 0) return 'No leases are waiting to be released.'
  const downtimeText = `All nodes were off for ${roughDuration(standstill_seconds * 1000)}`
  if (waiting === 0) return `${downtimeText}; no lease or reservation ended meanwhile.`
  // Nothing expires while effects (the leader's jobs) are switched off, as they are after a restore.
  const when = released_at === null ? 'once the background jobs are on' : `at ${released_at}`
  return `${downtimeText}. ${leases} expired meanwhile and will be released ${when} (to release now: ipam clock count; to keep: ipam clock keep).`
}
