// The options of the outbound proxy, as people type them.
import { join } from 'node:path'
import { formatEffectiveConfig, loadConfig } from '../../src/config/index.js'
import { t } from '../support/tap.js'

const load = (environment: Record<string, string>, file: string | null = null) =>
  loadConfig({ file, environment, flags: {} })

function errorOf(environment: Record<string, string>, file: string | null = null): string {
  try {
    load(environment, file)
    return 'accepted'
  } catch (error) {
    return (error as Error).message
  }
}

t.test('each form of no_proxy exempts its destinations and no others', async t => {
  for (const [list, exempt, proxied] of [
    ['example.com', 'example.com a.b.example.com example.com.:81', 'badexample.com example.com.au'],
    ['.Example.COM.', 'example.com a.example.com', 'badexample.com'],
    ['*.example.com', 'a.example.com', 'example.com'],
    ['example.com:443', 'example.com a.example.com:443', 'example.com:8443'],
    ['b\u00fccher.example', 'b\u00fccher.example', 'bucher.example'],
    ['10.0.0.1', '10.0.0.1:81', '10.0.0.11 110.0.0.1'],
    ['10.0.0.1:81', '10.0.0.1:81', '10.0.0.1'],
    ['10.0.0.0/8', '10.9.8.7', '11.0.0.1 10.example.com [fd00::1]'],
    ['::1,[fd00:0::2],[fd00::3]:81', '[::1] [fd00::2] [fd00::3]:81', '[fd00::3] 127.0.0.1'],
    ['fd00::/8', '[fd12::1]', '[2001:db8::1]'],
    [' localhost, a.test b.test,', 'localhost a.test b.test', 'c.test'],
    ['*', 'example.com 10.0.0.1 [::1]', ''],
    ['', '', 'localhost 127.0.0.1'],
  ] as const) {
    const { exemptions } = load({ IPAM_OUTBOUND_NO_PROXY: list }).config.outbound
    const hosts = `${exempt} ${proxied}`.split(' ').filter(Boolean)
    const found = hosts.filter(host => exemptions.some(test => test(new URL(`https://${host}/`))))
    t.equal(found.join(' '), exempt, list)
  }
})

t.test('an entry that would never match is refused by name', async t => {
  for (const entry of [
    '10.*',
    '10.1',
    '10.0.0.0/33',
    'https://a.test',
    'a.test/x',
    'a:b',
    '<local>',
  ])
    t.match(errorOf({ IPAM_OUTBOUND_NO_PROXY: `b.test,${entry}` }), `not "${entry}"`, entry)
})

t.test("the proxy's credentials are neither printed nor given to a new member", async t => {
  const { values, config } = load({ IPAM_OUTBOUND_PROXY: 'http://ann:hunter2@proxy.test:3128' })
  const printed = formatEffectiveConfig(values)
  t.match(printed, 'proxy: http://***@proxy.test:3128\n')
  t.notMatch(printed + JSON.stringify(config.sharedOptions), /hunter2/)
  t.match(errorOf({ IPAM_OUTBOUND_PROXY: 'http://***@proxy.test' }), /in place of/)
})

t.test('an invalid proxy is refused without quoting it', async t => {
  for (const [url, expected] of [
    ['ann:hunter2@proxy.test:3128', /must begin with http/],
    ['socks5://ann:hunter2@proxy.test', /SOCKS/],
    ['http://ann:hunter2#@proxy.test', /percent-encode/],
    ['http://ann:12/hunter2@proxy.test', /percent-encode/],
    ['http://ann:hunter2%@proxy.test', /percent-encode/],
  ] as const) {
    t.match(errorOf({ IPAM_OUTBOUND_PROXY: url }), expected)
    t.notMatch(errorOf({ IPAM_OUTBOUND_PROXY: url }), /hunter2/)
  }
  const folder = t.testdir({ 'a.yaml': 'outbound:\n  proxy: http://ann:hunter2@p.test\n   x: 1\n' })
  const message = errorOf({}, join(folder, 'a.yaml'))
  t.match(message, /at line \d/)
  t.notMatch(message, /hunter2/)
})

t.test('neither HTTPS_PROXY nor an empty value sets a proxy', async t => {
  const { outbound } = load({ HTTPS_PROXY: 'http://proxy.test', IPAM_OUTBOUND_PROXY: '' }).config
  t.strictSame(outbound, { proxy: null, exemptions: [], proxyVariable: 'HTTPS_PROXY' })
})
