// Import reservations inside new ranges, in the refusal of a full network or range, and in lists.
import type { Test } from 'tap'
import { jobSubmitContext } from '../../../../src/effects/job-commands.js'
import { type MentionedAs, reservationText } from '../../../../src/ledger/index.js'
import { keep } from '../../../ledger/model-kept-requests.js'
import { ipam } from '../../../support/command-line.js'
import { startImportServer } from '../../../support/import-server.js'
import { t } from '../../../support/tap.js'

const TERMINAL = { isTerminal: false, columns: 200 }

async function start(t: Test, prefix: string, length: number) {
  const { harness } = await startImportServer(t)
  const { gateway } = harness
  const cli = (line: string, terminal?: typeof TERMINAL) =>
    ipam(line.split(' '), { IPAM_SERVER: harness.url }, terminal)
  await cli(`network add ${prefix}0/${length}`)
  const mention = async (ends: readonly number[], mentionedAs?: MentionedAs): Promise<void> => {
    for (const end of ends) {
      const command = { ...keep(1, prefix + end, mentionedAs), ...(mentionedAs && { mentionedAs }) }
      await gateway.submit(command, jobSubmitContext)
    }
  }
  const active = () => gateway.store.reads.activeReservations({ afterId: 0, limit: 100 })
  const reserved = () => active().map(one => Number(reservationText(one).slice(prefix.length)))
  return { harness, cli, mention, active, reserved }
}

t.test(
  'single addresses survive a new or larger range, and an undo restores the origin',
  async t => {
    const { harness, cli, mention, active, reserved } = await start(t, '10.0.0.', 24)
    await mention([2, 3, 20], 'address')
    await mention([4, 5, 6, 7, 8, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19], 'range')
    const { err } = await cli('range add 10.0.0.2-9 --name static')
    t.match(err, /skips .*: 10.0.0.2-10.0.0.3\..*\n.*no longer reserved: 10.0.0.4-10.0.0.8\./)
    t.match((await cli('allocate --range static')).out, /^10.0.0.4 /)
    const { json } = await harness.call('PATCH', '/api/v1/ranges/range-1', { last: '10.0.0.20' })
    t.has(
      json.warnings,
      ['10.0.0.20', '10.0.0.10-10.0.0.19'].map(addresses => ({ details: { addresses } })),
    )
    t.same(reserved(), [2, 3, 20])
    await harness.call('POST', `/api/v1/changes/${json.revision}/undo`)
    t.has(active().at(-1), { mentionedAs: 'range' })
  },
)

t.test('without a recorded origin, only isolated addresses survive a DHCP pool', async t => {
  const { cli, mention, reserved } = await start(t, '10.0.0.', 24)
  await mention([9, 10, 12, 14, 15, 16])
  const { err } = await cli('dhcp set 10.0.0.0/24 --range 10.0.0.10-16')
  t.match(err, 'no longer reserved: 10.0.0.10, 10.0.0.14-10.0.0.16.')
  t.same(reserved(), [9, 12])
})

t.test('a mentioned range survives a new range of which it is only a small part', async t => {
  const { cli, mention, reserved } = await start(t, '10.0.0.', 24)
  await mention([10, 11, 12], 'range')
  t.match((await cli('range add 10.0.0.10-15')).err, /skips .*: 10.0.0.10-10.0.0.12\./)
  t.same(reserved(), [10, 11, 12])
})

t.test('the refusal of a full network or range gives a command that makes room', async t => {
  const { cli, mention, reserved } = await start(t, '10.0.0.', 29)
  await mention([1, 2, 3], 'address')
  await mention([4, 5, 6], 'range')
  await cli('range add 10.0.0.1-2 --name core')
  for (const [request, count] of [
    ['allocate -n net-1', 4],
    ['allocate --range core', 2],
  ] as const) {
    const { err } = await cli(request)
    t.match(err, `Imports have reserved ${count} of its addresses`)
    await cli(/"ipam (.*)"/.exec(err)?.[1] ?? '')
    t.has(await cli(request), { code: 0 })
  }
  t.same(reserved(), [3])
})

t.test('a mentioned range is one line on a terminal, and is cancelled as one', async t => {
  const { cli, mention, reserved } = await start(t, 'fd00::', 64)
  await mention([4, 5, 6], 'range')
  await cli('reservation add fd00::7')
  t.match(
    (await cli('reservation list', TERMINAL)).out,
    /^ID.*\n- +fd00::4-fd00::6 .*\n.*fd00::7 .*\n$/,
  )
  t.match((await cli('reservation list')).out, 'fd00::5 ')
  t.match((await cli('reservation cancel fd00::9-5')).err, 'comes before')
  t.match((await cli('reservation cancel fd00::5-9 --vrf red')).err, 'no import reservations')
  await cli('reservation cancel fd00::5-9')
  t.same(reserved(), [4, 7])
})
