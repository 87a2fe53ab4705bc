// What the console says of networks before any of it is drawn.
import t from 'tap'
import { webModule } from './module.js'

type Said = { readonly cidr: string; readonly used: number; readonly free: number }
type Tree = {
  readNetwork(said: object): object
  matcherOf(filter: string): (network: object) => boolean
}
type Strip = { isNearlyFull(branch: object): boolean }

const facts = { id: 'net-1', vrf: 'default', description: null, tags: [], reserved: 0, strip: '' }

t.test('full links are in order, full networks are not', async t => {
  const { readNetwork } = await webModule<Tree>('networks/tree.ts')
  const { isNearlyFull } = await webModule<Strip>('networks/strip.ts')
  const rows: readonly [Said, boolean][] = [
    [{ cidr: '10.0.0.0/32', used: 1, free: 0 }, false],
    [{ cidr: '10.0.0.0/31', used: 2, free: 0 }, false],
    [{ cidr: '10.0.0.0/30', used: 2, free: 0 }, false],
    [{ cidr: '10.0.0.0/29', used: 6, free: 0 }, true],
    [{ cidr: '10.0.0.0/29', used: 5, free: 1 }, false],
    [{ cidr: '2001:db8::/126', used: 4, free: 0 }, false],
    [{ cidr: '2001:db8::/125', used: 8, free: 0 }, true],
  ]
  for (const [said, wanted] of rows) {
    const branch = { network: readNetwork({ ...facts, ...said }), children: [] }
    t.equal(isNearlyFull(branch), wanted, `${said.cidr}, ${said.free} free`)
  }
})

t.test('networks are found however their letters are composed', async t => {
  const { readNetwork, matcherOf } = await webModule<Tree>('networks/tree.ts')
  const network = { ...facts, cidr: '10.0.0.0/24', used: 0, free: 254 }
  for (const [name, filter] of [
    ['Caf\u00e9', 'cafe\u0301'],
    ['Cafe\u0301', 'CAF\u00c9'],
  ] as const)
    t.ok(matcherOf(filter)(readNetwork({ ...network, description: name })), name)
})

t.test('a mistyped IPv6 address is not taken for another one', async t => {
  type Cidr = { parseAddress(text: string): { value: bigint } | undefined }
  const { parseAddress } = await webModule<Cidr>('networks/cidr.ts')
  t.equal(parseAddress('2001:db8::1')?.value, 0x2001_0db8_0000_0000_0000_0000_0000_0001n)
  for (const text of ['2001:db8::1::2', '2001:db8::12345', '2001:db8:::1'])
    t.equal(parseAddress(text), undefined, text)
})
