// Runs a cluster under random faults. No address may be allocated twice, no acknowledged write may be lost, and no
// refused request may take effect. A scenario's `findings` are the violations.
// Full depth runs 8 seeds. More: SEEDS=500 node --import tsx test/gateway/random.long.test.ts; one: SEED=17.
import { isDeep } from '../support/depth.js'
import { t } from '../support/tap.js'
import { Scenario } from './scenario.js'

const { SEED, SEEDS } = process.env

function chosenSeeds(): number[] {
  if (SEED !== undefined) return [Number(SEED)]
  // This seed has lost frames, long delays and a low limit of uncommitted commands.
  if (SEEDS === undefined && !isDeep) return [6]
  return Array.from({ length: Number(SEEDS ?? 8) }, (_, at) => at + 1)
}

const seeds = chosenSeeds()

const totals: Record<string, number> = {}

for (const seed of seeds) {
  t.test(`seed ${seed}`, async t => {
    const scenario = new Scenario(seed)
    try {
      await scenario.run()
    } finally {
      if (!t.strictSame(scenario.findings, [])) t.comment(`reproduce with SEED=${seed}`)
    }
    for (const [what, count] of Object.entries(scenario.counts))
      totals[what] = (totals[what] ?? 0) + count
  })
}

t.test('each counted case occurs at least once per seed, on average', async t => {
  t.comment(JSON.stringify(totals))
  if (seeds.length === 1) return
  for (const [what, count] of Object.entries(totals)) t.ok(count >= seeds.length, what)
})
