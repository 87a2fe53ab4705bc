// A site's life on a real node: it is copied, filled with hosts, renamed, deleted and restored.
import { dig, needs } from '../dns/dig.js'
import { startDnsNodes } from '../dns/nodes.js'
import { ipam } from '../support/command-line.js'
import { t } from '../support/tap.js'
import { Terminal } from '../support/terminal.js'

const SETUP = [
  'network add 10.3.0.0/16 --site berlin --status container -d Berlin',
  'network add 2001:db8:3::/48 --site berlin --status container',
  'number create berlin vlan 2 99',
  'vlan add 10 --name office',
  'vlan add 20 --name spare',
  'network add 10.3.10.0/24 --vlan office --gateway first',
  'network add 2001:db8:3:10::/64 --vlan office',
  'range add 10.3.10.20-49 --name printers',
  'dhcp set 10.3.10.0/24 --range 10.3.10.100-199',
  'pool create berlin-links 10.3.250.0/24',
  'zone add corp.example --networks 10.0.0.0/8,2001:db8::/32 --reverse',
  'allocate --site berlin --family 4,6 -H berlin-1',
]
const NEW_SITE = [
  'network copy 10.3.0.0/16=10.4.0.0/16 2001:db8:3::/48=2001:db8:4::/48 --site cologne',
  'dhcp enable 10.4.10.0/24',
  'network edit 10.4.10.0/24 --gateway-name gw',
  'allocate --site cologne --family 4,6 -H web-1',
  'allocate --site cologne --family 4,6 -H web-2 --holder ci/web-2',
  'reservation add 10.4.10.60 --reason Later',
  'pool allocate cologne-links 31',
  'site rename cologne Köln',
]

t.test('a deleted site is restored exactly', needs('dig'), async t => {
  const [node] = await startDnsNodes(t, 1)
  const environment = { IPAM_SERVER: node.url, NO_COLOR: '1', HOME: t.testdir() }
  const run = (line: string) => ipam(line.split(' '), environment)
  const cli = async (line: string): Promise<string> => {
    const { code, out, err } = await run(line)
    if (code !== 0) throw new Error(`${line}: ${err}`)
    return out
  }
  const exported = async (): Promise<object[]> =>
    JSON.parse(await cli('export --format json')).entries
  const resolve = async (question: string) => (await dig(node, question)).answers
  const questions = ['web-1.corp.example A', 'web-1.corp.example AAAA', '-x 10.4.10.2']
  const dnsAnswers = async () => (await Promise.all(questions.map(resolve))).flat()
  /** Runs `meanwhile` while the prompt is open. */
  const deleteAtTerminal = async (answer: string, meanwhile?: string) => {
    const terminal = new Terminal(['site', 'delete', 'Köln', '--with-contents'], { environment })
    await terminal.answer('Go on?', '')
    if (meanwhile !== undefined) await cli(meanwhile)
    await terminal.answer('Go on?', `${answer}\r`)
    return terminal.ended()
  }

  for (const line of SETUP) await cli(line)
  const withoutSite = await exported()
  for (const line of NEW_SITE) await cli(line)
  t.match(await run('site delete Köln'), { code: 1, err: 'add --with-contents' })
  t.match(await deleteAtTerminal('no'), {
    code: 1,
    out: /delete +10\.4\.10\.0\/24.*1 DHCP scope.*2 VLANs.*nothing was changed/s,
  })
  t.match(await deleteAtTerminal('yes', 'allocate --ip 10.4.10.9 -H late'), {
    code: 1,
    out: /error: .*changed/,
  })

  const before = await exported()
  const answersBefore = await dnsAnswers()
  t.match(answersBefore, [/A 10\.4\.10\.2$/, /AAAA 2001:db8:4:10:/, /PTR web-1\./])
  const { code, out } = await deleteAtTerminal('yes')
  t.equal(code, 0, 'the site is deleted', { out })
  t.strictSame(await exported(), withoutSite)
  t.strictSame(await dnsAnswers(), [])
  t.match(await resolve('berlin-1.corp.example A'), [/10\.3\.10\.2$/])

  await cli(/ipam (undo \d+)/.exec(out)?.[1] ?? '')
  t.strictSame(await exported(), before)
  t.strictSame(await dnsAnswers(), answersBefore)

  t.match(await run('network delete 10.4.10.0/24'), { code: 1, err: 'add --with-contents' })
  const { revision } = JSON.parse(await cli('network delete 10.4.10.0/24 --with-contents --json'))
  t.strictSame(await dnsAnswers(), [answersBefore[1]])
  await cli(`undo ${revision}`)
  t.strictSame(await exported(), before)
})
