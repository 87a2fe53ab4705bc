// The soak with a real program and a planted bug: the line that it prints must repeat the failure.
import { t } from '../support/tap.js'
import { type Kind, kinds } from './kinds.js'
import { searches, searchPlanted } from './planted-search.js'
import { runNode } from './run-node.js'
import { soak } from './soak.js'

t.setTimeout(600_000)

t.test('the printed line repeats what the simulator found', async t => {
  const simulator = kinds.find(({ name }) => name === 'simulator') as Kind
  const planted: Kind = {
    ...simulator,
    args: (seed, seconds) => [...simulator.args(seed, seconds), '--mutation=skip-an-fsync'],
  }
  const lines: string[] = []
  const ok = await soak(
    { kinds: [planted], seconds: 600, jobs: 1 },
    {
      run: runNode,
      newSeed: () => 1,
      nowSeconds: () => performance.now() / 1000,
      print: line => lines.push(line),
    },
  )
  const printed = lines.join('\n')
  t.notOk(ok)
  t.match(printed, /^simulator: [1-9]\d* seeds? in \d+ s, FAILED$/m)
  const [, args = ''] = /^again: npm run simulate -- (.*)$/m.exec(printed) ?? []
  const again = await runNode(['dist/test/sim/main.js', ...args.split(' ')], 1)
  const findingIn = (text: string) => /FOUND: .*/.exec(text)?.[0]
  t.notOk(again.ok)
  t.ok(findingIn(again.output))
  t.equal(findingIn(again.output), findingIn(printed))
})

t.test('the search for planted bugs counts only a real finding', async t => {
  const names = ['skip-an-fsync', 'end-an-allocation-without-the-shared-check']
  const chosen = searches.filter(({ name }) => names.includes(name))
  const lines: string[] = []
  const print = (line: string): number => lines.push(line)
  t.ok(await searchPlanted(chosen, 1, { run: runNode, print }), 'real searches', { lines })
  t.equal(lines.at(-1), '\nplanted: 2 of 2 bugs found')
  for (const output of ['', 'FOUND: ReferenceError: x is not defined\nagain: the same']) {
    const run = async () => ({ ok: false, output })
    t.notOk(await searchPlanted(chosen, 1, { run, print }))
    t.ok(lines.includes('\nplanted: 0 of 2 bugs found'))
    lines.length = 0
  }
})
