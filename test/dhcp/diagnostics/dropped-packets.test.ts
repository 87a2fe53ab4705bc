// A flood of junk is noted within bounds, and nothing of a packet reaches a reader as it was sent.

import { Decisions } from '../../../src/dhcp/diagnostics/decision-log.js'
import { SilenceBudget, silenceOf } from '../../../src/dhcp/diagnostics/dropped-packets.js'
import { readRequest } from '../../../src/dhcp/transport/message-codec.js'
import { t } from '../../support/tap.js'
import { openDesk } from '../desk.js'
import { option, packet } from '../messages.js'

const heard = (client: number, raw: number[] = []) =>
  readRequest(packet({ type: 'discover', client, raw }))

t.test('a flood pushes out only decisions of its own reason', async t => {
  const decisions = new Decisions()
  const place = { timeMs: 0, networkId: 1 }
  decisions.add(silenceOf(heard(1), { reason: 'range-full' }, place))
  decisions.addUnserved(silenceOf(heard(1), { reason: 'bootp' }, place))
  const junk = silenceOf(heard(2), { reason: 'bad-option' }, place)
  for (let timeMs = 1; timeMs <= 20_000; timeMs++) decisions.addUnserved({ ...junk, timeMs })
  const kept = decisions.select({ mac: null, networkIds: null, limit: 50_000 })
  t.strictSame([kept.length, kept[0]?.timeMs], [5001, 20_000])
  t.has(kept.slice(-2), [{ reason: 'range-full' }, { reason: 'bootp' }])
})

t.test('a repeat is noted once in ten seconds, and a flood only in part', async t => {
  const budget = new SilenceBudget()
  const bootp = (nowMs: number) => budget.take(heard(1), { reason: 'bootp' }, nowMs)
  t.strictSame([0, 9999, 10_000].map(bootp), [true, false, true])
  const junk = (client: number, nowMs: number) =>
    budget.take(heard(client), { reason: 'too-short' }, nowMs)
  const noted = Array.from({ length: 3000 }, (_, client) => junk(client, 20_000))
  t.equal(noted.filter(Boolean).length, 2000)
  t.ok(bootp(20_000), 'another reason is still noted')
  t.ok(junk(2999, 30_000))
})

t.test(
  'a decision has the name that was sent, as plain text, or else the recorded one',
  async t => {
    const desk = await openDesk(t, { pingCheck: false })
    const nameAfter = async (name: string) => {
      await desk.ask({ type: 'discover', raw: name === '' ? [] : option(12, name) })
      return desk.decisions.at(-1)?.hostname
    }
    t.equal(await nameAfter(''), null)
    t.equal(await nameAfter('\x1b[2J<b>=\x9b\n"X'), '?2j?b?x')
    await desk.take('10.1.0.150', 1, option(12, 'Laptop-1.example'))
    t.equal(await nameAfter(''), 'laptop-1')
  },
)
