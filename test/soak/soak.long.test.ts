// The soak's sharing of time and its report, with runs that only move a clock.
import { t } from '../support/tap.js'
import { type Kind, kinds } from './kinds.js'
import { type Ended, soak } from './soak.js'

const TEST_SECONDS = 10

/** A main takes the time that it is given. Seeds are counted up from 1. */
async function soakFor(seconds: number, chosen: readonly Kind[], ended: Ended) {
  const lines: string[] = []
  let nowSeconds = 0
  let seed = 0
  const ok = await soak(
    { kinds: chosen, seconds, jobs: 1 },
    {
      async run(args) {
        nowSeconds += Number(/--seconds=(\S+)/.exec(args.join(' '))?.[1] ?? TEST_SECONDS)
        return ended
      },
      newSeed: () => ++seed,
      nowSeconds: () => nowSeconds,
      print: line => lines.push(line),
    },
  )
  return { ok, lines, report: lines.slice(lines.indexOf('') + 1) }
}

const named = (...names: string[]) => kinds.filter(({ name }) => names.includes(name))

t.test('the kinds share the time by their weights', async t => {
  const ended = { ok: true, output: '20 seeds in 300.0 s' }
  const { ok, report } = await soakFor(800, named('kill', 'simulator', 'model'), ended)
  t.ok(ok)
  t.same(report, [
    'kill: 20 seeds in 200 s, nothing found',
    'simulator: 20 seeds in 300 s, nothing found',
    'model: 30 seeds in 300 s, nothing found',
  ])
})

t.test('each kind runs once, however short the time, unless it cannot', async t => {
  const chosen = named('kill', 'simulator', 'model').map(kind =>
    kind.name === 'model' ? { ...kind, obstacle: 'needs luck' } : kind,
  )
  t.same((await soakFor(1, chosen, { ok: true, output: '1 seeds in 5 s' })).report, [
    'model: not run, needs luck',
    'kill: 1 seed in 10 s, nothing found',
    'simulator: 1 seed in 5 s, nothing found',
  ])
})

t.test('a failure is shown with the line that repeats it, and ends its kind', async t => {
  const { ok, lines, report } = await soakFor(600, named('model'), { ok: false, output: 'differs' })
  t.notOk(ok)
  t.ok(lines.includes('  differs'))
  t.same(report, [
    'model: 1 seed in 10 s, FAILED',
    'again: IPAM_TEST_SEED=1 npm test -- ledger/model.long',
    "  With the fix, add 1 to 'model' in test/support/found-seeds.ts.",
  ])
})

t.test('a main that breaks off is repeated from its first seed', async t => {
  const { ok, report } = await soakFor(600, named('simulator'), { ok: false, output: 'Killed' })
  t.notOk(ok)
  t.equal(report[1], 'again: npm run simulate -- --from 1')
})
