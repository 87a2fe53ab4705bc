// Tests the console's network logic without a browser: the "nearly full" rule and filtering.
import { fullnessText } from '../../src/cli/commands/networks/network-text.js'
import { percentTenths } from '../../src/http/answer/percent.js'
import { t } from '../support/tap.js'
import { importWebModule } from './module.js'

type Usage = { readonly cidr: string; readonly used: number; readonly free: number }
type TreeModule = {
  readNetwork(row: object): object
  matcherOf(filter: string): (network: object) => boolean
}
type StripModule = { isNearlyFull(branch: object): boolean; percentText(percent: number): string }

const defaults = {
  id: 'net-1',
  vrf: 'default',
  description: null,
  tags: [],
  reserved: 0,
  // Data for the usage bar.
  strip: '',
}

t.test('full networks are flagged as nearly full, but point-to-point links are not', async t => {
  const { readNetwork } = await importWebModule<TreeModule>('networks/tree/tree.ts')
  const { isNearlyFull } = await importWebModule<StripModule>('networks/usage-bar.ts')
  const cases: readonly [Usage, boolean][] = [
    [{ cidr: '10.0.0.0/32', used: 1, free: 0 }, false],
    [{ cidr: '10.0.0.0/31', used: 2, free: 0 }, false],
    [{ cidr: '10.0.0.0/30', used: 2, free: 0 }, false],
    [{ cidr: '10.0.0.0/29', used: 6, free: 0 }, true],
    [{ cidr: '10.0.0.0/29', used: 5, free: 1 }, false],
    [{ cidr: '2001:db8::/126', used: 4, free: 0 }, false],
    [{ cidr: '2001:db8::/125', used: 8, free: 0 }, true],
  ]
  for (const [usage, expected] of cases) {
    const fullness = { used: usage.used, size: usage.used + usage.free }
    const branch = { network: readNetwork({ ...defaults, ...usage, fullness }), children: [] }
    t.equal(isNearlyFull(branch), expected, `${usage.cidr}, ${usage.free} free`)
  }
  const fullness = { used: 13, size: 254, free_outside_ranges: 0, percent_outside_ranges: 100 }
  const network = readNetwork({ ...defaults, cidr: '10.0.0.0/24', used: 13, free: 241, fullness })
  t.ok(isNearlyFull({ network, children: [] }), 'full outside its ranges')
})

t.test('the filter ignores case and Unicode normalization', async t => {
  const { readNetwork, matcherOf } = await importWebModule<TreeModule>('networks/tree/tree.ts')
  const network = { ...defaults, cidr: '10.0.0.0/24', used: 0, free: 254 }
  for (const [name, filter] of [
    ['Caf\u00e9', 'cafe\u0301'],
    ['Cafe\u0301', 'CAF\u00c9'],
  ] as const)
    t.ok(matcherOf(filter)(readNetwork({ ...network, description: name })), name)
})

t.test('the console and the CLI round usage in the same way', async t => {
  const { percentText } = await importWebModule<StripModule>('networks/usage-bar.ts')
  for (const size of [254, 4094]) {
    const differing = Array.from({ length: size + 1 }, (_, used) => used).filter(used => {
      const free = size - used
      const percent = percentTenths(BigInt(used), BigInt(size))
      const inCli = fullnessText({ size, used, free, free_outside_ranges: free, percent })
      return percentText((100 * used) / size).replace(' ', '') !== inCli
    })
    t.same(differing, [])
  }
})
