// A network that an allocation is in the way of is refused with the one reason that applies.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describeRefusal } from '../../../src/http/refusals/describe-refusal.js'
import { formatId } from '../../../src/http/request/ids.js'
import type { Command } from '../../../src/ledger/index.js'
import { reserve } from '../../ledger/office.js'
import { allocate, network, release } from '../../ledger/world.js'
import { projectRoot } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { importWebModule } from '../../web/module.js'
import { startPlan } from '../networks/plan.js'

const { wordError } = await importWebModule<{
  wordError(failure: object, texts: object, locale: string): string
}>('errors/word-error.ts')

/** Network 2 is 10.1.0.0/24. Its first block is 10.1.0.16/28. */
const block = allocate(2, { prefixLength: 28 })
const inner = network('10.1.0.16/28')
const merge: Command = { type: 'network.merge', id: 3, ifRevision: null, others: [2] }
const at = (ip: string, networkId = 2) => allocate(networkId, { ip })

/** The last command is refused. */
const table: [obstacle: string, words: string, commands: Command[]][] = [
  [
    'broadcast-address',
    '10.1.0.15 would be its broadcast',
    [at('10.1.0.15'), network('10.1.0.8/29')],
  ],
  ['network-address', '10.1.0.8 would be its network', [at('10.1.0.8'), network('10.1.0.8/29')]],
  ['across-edge', 'partly inside', [allocate(2, { count: 10 }), network('10.1.0.8/29')]],
  ['block', 'would enclose', [block, network('10.1.0.0/26')]],
  ['held-block', 'still on hold', [block, release(1), network('10.1.0.16/29')]],
  ['in-block', 'the block that it lies in', [block, inner, at('10.1.0.20', 3), merge]],
  ['occupied-block', 'that it overlaps', [block, inner, reserve('10.1.0.20'), merge]],
]

for (const [obstacle, words, commands] of table)
  t.test(`${obstacle} is told, in the console too`, async t => {
    const { gateway } = await startPlan(t)
    const outcomes = [network('10.1.0.0/24', { holdHours: 1 }), ...commands].map(command =>
      gateway.apply(command),
    )
    const [refusal] = outcomes.flatMap(outcome => (outcome.ok ? [] : [outcome.refusal]))
    if (refusal === undefined) throw new Error('Nothing was refused.')
    for (const told of [refusal, { code: 'step-refused', step: 1, refusal } as const]) {
      const { message, fields } = describeRefusal(told, formatId, gateway.store.reads)
      t.match({ message, ...fields }, { message: words, obstacle })
      for (const language of ['en', 'de', 'es', 'fr', 'zh']) {
        const path = join(projectRoot(), 'src/web/errors', `${language}.json`)
        const texts = JSON.parse(readFileSync(path, 'utf8'))
        const own = texts[`claim-in-the-way.${obstacle}`].replace(
          /\{(\w+)\}/g,
          (_: string, name: string) => fields[name],
        )
        t.equal(wordError({ code: told.code, fields, english: message }, texts, language), own)
      }
    }
  })

t.test('the API gives the reason in words and as fields', async t => {
  const { api, gateway } = await startPlan(t)
  gateway.apply(at('10.0.0.15', 1))
  const { status, json } = await api('POST /networks', { cidr: '10.0.0.8/29' })
  t.equal(status, 409)
  t.match(JSON.stringify(json), '10.0.0.15 would be its broadcast address, but belongs to')
  t.match(JSON.stringify(json), '"obstacle":"broadcast-address","address":"10.0.0.15"')
})
