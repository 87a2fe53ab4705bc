// A company with two sites and both families, on the command line: a real node, dig, and questions at a real terminal.
import type { Test } from 'tap'
import { dig, needs } from '../dns/dig.js'
import { startDnsNodes } from '../dns/nodes.js'
import { ipam } from '../support/command-line.js'
import { t } from '../support/tap.js'
import { Terminal } from '../support/terminal.js'

const PASSWORD = 'correct horse battery'
const [node] = await startDnsNodes(t, 1, {
  IPAM_ADMIN_PASSWORD: PASSWORD,
  IPAM_AUTH_CORE: 'required',
})
const environment = {
  IPAM_SERVER: node.url,
  IPAM_PASSWORD: PASSWORD,
  NO_COLOR: '1',
  HOME: t.testdir(),
}

type Step = readonly [line: string, printed?: string | RegExp, code?: number]

/** @returns what the last step printed */
async function run(t: Test, steps: readonly Step[], variables = {}): Promise<string> {
  let out = ''
  for (const [line, printed = /./, code = 0] of steps) {
    const actual = await ipam(line.split(' '), { ...environment, ...variables })
    t.match({ code: actual.code, printed: actual.out + actual.err }, { code, printed }, line)
    out = actual.out
  }
  return out
}

async function answered(line: string, question: string, answer: string): Promise<string> {
  const terminal = new Terminal(line.split(' '), { environment })
  await terminal.answer(question, `${answer}\r`)
  return (await terminal.ended()).out
}

async function addressesOf(name: string): Promise<string[]> {
  const { out } = await ipam(['list', '--exact-hostname', name, '--json'], environment)
  return JSON.parse(out).map(({ ip }: { ip: string }) => ip)
}

async function undoLast(t: Test): Promise<void> {
  const [{ revision }] = JSON.parse(await run(t, [['history --limit 1 --json']]))
  await run(t, [[`undo ${revision}`]])
}

t.test("a VLAN's name is looked up in the network's site, and a gateway may be an end", async t => {
  await run(t, [[`login --server ${node.url} --user admin`]])
  for (const [n, site] of [
    [1, 'berlin'],
    [2, 'munich'],
  ])
    await run(t, [
      [`network add 10.${n}.0.0/16 --site ${site} --status container`],
      [`network add 2001:db8:${n}::/48 --site ${site} --status container`],
      [`number create ${site} vlan 10 99 --domain ${site}`],
      [`vlan add 10 --pool ${site} --name office`],
      [
        `network add --parent 10.${n}.0.0/16 --prefix-length 24 --vlan office --gateway first --gateway-name gw-${n}`,
      ],
      [`network add 2001:db8:${n}:10::/64 --vlan office`],
      [
        `network show 10.${n}.0.0/24`,
        new RegExp(`gateway: +10.${n}.0.1.*pool ${site}.*gw-${n}`, 's'),
      ],
      [`network show 2001:db8:${n}:10::/64`, `office of pool ${site}`],
    ])
  await run(t, [
    ['network add 10.2.9.0/24 --gateway last --gateway-name edge'],
    ['network show 10.2.9.0/24', /gateway: +10.2.9.254.*edge.*site=munich/s],
    ['network edit 10.2.9.0/24 --vlan office --gateway first'],
    ['network show 10.2.9.0/24', /gateway: +10.2.9.1\n.*pool munich/s],
    ['network edit 10.2.9.0/24 --vlan 99'],
    ['network add 10.9.0.0/24 --vlan office', 'there are several VLANs office', 1],
    [
      'network add --parent 10.2.9.0/24 --prefix-length 8 --gateway first',
      'more than the network',
      1,
    ],
    ['zone add corp.example --networks 10.0.0.0/8,2001:db8::/32'],
    ['allocate --site berlin --family 4,6 -H web-1', /10.1.0.2 .*2001:db8:1:10::1 /s],
  ])
})

t.test('a host moves with both addresses, and one undo takes it back', needs('dig'), async t => {
  const answers = async () => {
    const ask = async (type: string) => (await dig(node, `web-1.corp.example ${type}`)).answers
    return [...(await ask('A')), ...(await ask('AAAA'))].map(line => line.split(' ').at(-1))
  }
  const inBerlin = ['10.1.0.2', '2001:db8:1:10::1']
  const inMunich = ['10.2.0.2', '2001:db8:2:10::1']
  const moves = [
    () => run(t, [['move web-1 -n 10.2.0.0/24 --both']]),
    () => run(t, [['move 2001:db8:1:10::1 10.2.0.2 --both']]),
    () => run(t, [['move web-1 -n 2001:db8:2:10::/64 -n 10.2.0.0/24']]),
    () => answered('move web-1 -n 10.2.0.0/24', 'Move that to 2001:db8:2:10::/64 too?', 'yes'),
  ]
  for (const move of moves) {
    t.notMatch(await move(), 'warning')
    t.same(await answers(), inMunich)
    await undoLast(t)
    t.same(await answers(), inBerlin)
  }
})

t.test('what takes one address still does, and warns', async t => {
  const stays = 'warning: web-1 also has the address 2001:db8:1:10::1'
  await run(t, [['move web-1 -n 10.2.0.0/24', stays]])
  await undoLast(t)
  t.match(await answered('move web-1 -n 10.2.0.0/24', 'too?', 'no'), stays)
  await undoLast(t)
  await run(t, [
    ['edit 10.1.0.2 -d one', stays],
    ['release web-1', /has 2 addresses.*--both takes both/s, 1],
    ['move web-1 -n 10.2.9.0/24 --both', 'VLAN 99 of 10.2.9.0/24 has no active IPv6 network', 1],
    ['move web-1 -n 10.2.0.0/24 -n 10.2.9.0/24', 'only once for each family', 2],
    ['move web-1 10.1.0.7 --both', /^web-1 moved from 10.1.0.2 to 10.1.0.7[^\n]*\n[^\n]*stays/],
  ])
  await undoLast(t)
})

t.test('who, edit and release take the host', async t => {
  await run(t, [
    ['who web-1', /^10.1.0.2 in VRF default.*\n\n2001:db8:1:10::1 in VRF default/s],
    ['edit web-1 --both -H www --mac 02:00:00:00:00:01', /10.1.0.2 changed.*::1 changed/s],
  ])
  t.equal(JSON.parse(await run(t, [['who www --json']])).length, 2)
  await undoLast(t)
  const both = ['10.1.0.2', '2001:db8:1:10::1']
  t.same(await addressesOf('web-1'), both)

  t.match(await answered('release web-1', 'Release both', 'no'), 'has 2 addresses')
  for (const release of [
    () => answered('release web-1', 'Release both', 'yes'),
    () => answered('release 10.1.0.2', 'Release that too?', 'yes'),
    () => run(t, [['release 2001:db8:1:10::1 --both', /^10.1.0.2 \(web-1\) released.\n2001/]]),
  ]) {
    await release()
    t.same(await addressesOf('web-1'), [])
    await undoLast(t)
    t.same(await addressesOf('web-1'), both)
  }
  await run(t, [['edit gw-1 --both -d router', 'has no address of the other family']])
})

t.test('several hosts are released in one change, after a preview', async t => {
  await run(t, [
    ['allocate --ip 10.1.0.50 -H till'],
    ['release till nobody', 'host name nobody', 1],
    ['release till web-1', '--both takes both', 1],
    ['release till web-1 --revision 1', 'only one host', 2],
    [`release${' till'.repeat(401)}`, 'at most 400', 2],
    ['release till --dry-run', /10.1.0.50 \(till\)\nNothing was changed/],
  ])
  const line = 'release till web-1 10.1.0.50 --both'
  const count = async () => [...(await addressesOf('till')), ...(await addressesOf('web-1'))].length
  t.match(await answered(line, 'Go on?', 'no'), /would release.*till.*::1 \(web-1/s)
  t.equal(await count(), 3)
  for (const release of [() => answered(line, 'Go on?', 'yes'), () => run(t, [[line]])]) {
    await release()
    t.equal(await count(), 0)
    await undoLast(t)
    t.equal(await count(), 3)
  }
})

t.test('a refusal says why two addresses are not one host', async t => {
  await run(t, [
    ['network add fd00:7::/64'],
    ['allocate -n fd00:7::/64 -H till'],
    ['release till --both', /full names differ: till\.\S+ and till\./, 1],
  ])
})

t.test('a grant offers the rest of the site, and a refusal mentions grants', async t => {
  const grant = (user: string) => `grant add 10.1.0.0/16 --user ${user} --level manage`
  const tokens: string[] = []
  for (const user of ['ann', 'bob', 'cy']) {
    await run(t, [[`user add ${user} --service`]])
    tokens.push((await run(t, [[`token create --for ${user}`]])).trim())
  }
  await run(t, [
    [grant('ann'), 'The site also has 2001:db8:1::/48, pool:berlin, which --whole-site'],
    [`${grant('bob')} --whole-site`, /10.1.0.0\/16.*2001:db8:1::\/48.*pool:berlin/s],
  ])
  t.match(await answered(grant('cy'), 'Grant that too?', 'yes'), 'manage in pool:berlin')

  const note = 'You see only what your grants'
  const [ann, bob] = tokens.map(IPAM_API_TOKEN => ({ IPAM_API_TOKEN }))
  const steps: readonly Step[] = [
    ['vlan list', new RegExp(`No VLANs found.*${note}`, 's')],
    ['network add 10.1.7.0/24 --vlan berlin/10', note, 1],
    ['allocate -n 2001:db8:1:10::/64', note, 1],
    ['allocate -n 2001:db8:7::/64', note, 1],
    ['move web-1 10.1.0.60 --both', 'other family that you may see'],
    ['edit gw-1 --both -d gateway', 'other family that you may see'],
  ]
  await run(t, steps, ann)
  await run(
    t,
    [['network add 10.1.7.0/24 --vlan office'], ['allocate --site berlin --family 6']],
    bob,
  )
  await run(t, [['network show 10.7.0.0/24', /network list\n$/, 1]])
})
