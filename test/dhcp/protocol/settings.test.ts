// The options of a reply: their values, order and size; network boot; names.

import { hostnameOf } from '../../../src/dhcp/protocol/settings.js'
import { type Request, readRequest } from '../../../src/dhcp/transport/message-codec.js'
import { NO_BOOT } from '../../../src/lib/index.js'
import { createAllocation } from '../../store/support.js'
import { t } from '../../support/tap.js'
import { openDesk } from '../desk.js'
import { option, packet } from '../messages.js'

const hexOf = (text: string): string => Buffer.from(text, 'latin1').toString('hex')
const agent = option(82, option(1, 'port 7'))

t.test('options come in the order that the client lists, between ours and its own', async t => {
  const desk = await openDesk(t, {
    dnsServers: ['10.1.0.11', '10.1.0.12'],
    domain: 'corp.example',
    ntpServers: ['10.1.0.2'],
    search: ['a.example', 'b.example'],
    routes: [{ cidr: '172.16.0.0/12', via: '10.1.0.2' }],
    options: [{ code: 26, hex: '05dc' }],
  })
  const wanted = option(55, [121, 26, 6, 1, 6, 200, 51, 3, 119, 15, 42])
  const answer = await desk.ask({
    type: 'discover',
    raw: [...agent, ...option(61, 'id'), ...wanted],
  })
  t.same(answer?.order, [53, 54, 51, 58, 59, 1, 121, 26, 6, 3, 119, 15, 42, 61, 82])
  t.same(answer?.hex, {
    ...{ 53: '02', 54: '0a01000b', 51: '00000e10', 58: '00000708', 59: '00000a8c' },
    ...{ 1: 'ffffff00', 3: '0a010001', 6: '0a01000b0a01000c', 42: '0a010002', 26: '05dc' },
    15: hexOf('corp.example'),
    119: hexOf('\x01a\x07example\0\x01b\xc0\x02'),
    121: '0cac100a010002000a010001',
    61: hexOf('id'),
    82: hexOf('\x01\x06port 7'),
  })
  const few = await desk.ask({ type: 'discover', raw: option(55, [6]) })
  t.same([few?.order.slice(5), few?.size], [[1, 6], 300])
  t.same((await desk.ask({ type: 'discover' }))?.order.slice(5), [1, 3, 6, 15, 42, 119, 121, 26])
  desk.setScope({ routes: [{ cidr: '0.0.0.0/0', via: '10.1.0.2' }] })
  t.equal((await desk.ask({ type: 'discover' }))?.hex[121], '000a010002', 'one default route')
  t.same((await desk.take('10.9.0.1', 1, [...agent, ...wanted]))?.order, [53, 54, 82], 'a NAK')
})

t.test('what does not fit is left out, and option 57 makes room', async t => {
  const options = [224, 225].map(code => ({ code, hex: 'ab'.repeat(200) }))
  const desk = await openDesk(t, { options, boot: { ...NO_BOOT, file: 'all.0' } })
  const raw = [...option(55, [224, 225, 3]), ...agent]
  const sizes = [
    [0, [224, 3, 82], 492],
    [576, [224, 3, 82], 492],
    [657, [224, 3, 82], 492],
    [658, [52, 224, 225, 82, 225], 630],
    [722, [224, 225, 3, 82], 694],
    [65_535, [224, 225, 3, 82], 694],
  ] as const
  for (const [size, order, bytes] of sizes) {
    const answer = await desk.ask({
      type: 'discover',
      raw: [...raw, ...option(57, [size >> 8, size & 255])],
    })
    t.same(
      [answer?.order.slice(2).filter(code => ![51, 58, 59, 1].includes(code)), answer?.size],
      [order, bytes],
      `for ${size}`,
    )
  }
})

t.test(
  'the fields file and sname take options, whole if they can, unless they are in use',
  async t => {
    const desk = await openDesk(t)
    const boot = { ...NO_BOOT, file: 'all.0' }
    const rows = [
      ['no need', [260], null, [224, 224]],
      ['the larger stays', [100, 230], null, [52, 225, 224]],
      ['both fields', [60, 120, 230], null, [52, 226, 225, 224]],
      ['split', [200, 200], null, [52, 224, 225, 225, 225]],
      ['beside a boot file', [60, 230], boot, [52, 225, 224]],
      ['no room beside it', [100, 230], boot, [224]],
    ] as const
    for (const [what, lengths, boot, order] of rows) {
      const options = lengths.map((length, n) => ({
        code: 224 + n,
        hex: Buffer.from(Array.from({ length }, (_, at) => at)).toString('hex'),
      }))
      desk.setScope({ options, boot })
      const answer = await desk.ask({ type: 'discover' })
      const sent = options.filter(({ code }) => answer?.order.includes(code))
      t.same(
        answer?.order.filter(code => code === 52 || code >= 224),
        order,
        what,
      )
      t.has(answer, {
        file: boot?.file ?? '',
        hex: {
          1: 'ffffff00',
          3: '0a010001',
          ...Object.fromEntries(sent.map(one => [one.code, one.hex])),
        },
      })
      t.ok(Number(answer?.size) <= 548)
    }
  },
)

t.test('a machine that boots from the network gets the file for its firmware', async t => {
  const boot = {
    server: '10.1.0.5',
    ipxe: 'http://boot/menu',
    bios: 'a.kpxe',
    uefi: 'b.efi',
    arm64: 'c.efi',
  }
  const desk = await openDesk(t, { boot })
  const pxe = option(60, 'PXEClient:Arch:00000')
  const ask = (...raw: number[][]) => desk.ask({ type: 'discover', raw: raw.flat() })
  for (const [architecture, file] of [
    [0, 'a.kpxe'],
    [7, 'b.efi'],
    [9, 'b.efi'],
    [11, 'c.efi'],
    [6, ''],
  ] as const)
    t.same((await ask(pxe, option(93, [0, architecture])))?.file, file, `for ${architecture}`)
  const answer = await ask(
    pxe,
    option(77, 'iPXE'),
    option(93, [0, 7]),
    option(94, [1, 2, 1]),
    option(97, [0, 9]),
  )
  t.has(answer, {
    siaddr: '10.1.0.5',
    file: boot.ipxe,
    hex: { 93: '0007', 94: '010201', 97: '0009' },
  })
  t.same((await ask(option(60, 'MSFT 5.0'), option(93, [0, 0])))?.siaddr, '0.0.0.0')
})

t.test('any other client gets the general file, and HTTP boot a URL with option 60', async t => {
  const desk = await openDesk(t)
  const [url, http] = ['http://boot/a.efi', 'HTTPClient:Arch:00016']
  for (const [files, vendor, file, isHttp] of [
    [{}, 'phone', 'any', false],
    [{ http: url }, 'PXEClient', 'any', false],
    [{ uefi: 'b.efi' }, http, 'any', false],
    [{ uefi: url }, http, url, true],
    [{ uefi: 'http://boot/other', http: url }, http, url, true],
    [{ file: url }, http, url, true],
    [{ file: url }, 'phone', url, false],
  ] as const) {
    desk.setScope({ boot: { ...NO_BOOT, server: '10.1.0.5', file: 'any', http: '', ...files } })
    const answer = await desk.ask({
      type: 'discover',
      raw: [...option(60, vendor), ...option(93, [0, 16])],
    })
    t.strictSame(
      [answer?.siaddr, answer?.file, answer?.hex[60]],
      ['10.1.0.5', file, isHttp ? hexOf('HTTPClient') : undefined],
    )
  }
})

t.test('the router replaces the gateway, in routes too, and some options go unasked', async t => {
  const routes = [{ cidr: '172.16.0.0/12', via: '10.1.0.2' }]
  const desk = await openDesk(t, { routes, router: '10.1.0.9', alwaysSend: [3, 121, 200] })
  const ask = () => desk.ask({ type: 'discover', raw: option(55, [3]) })
  t.has((await ask())?.hex, { 3: '0a010009', 121: '0cac100a010002000a010009' })
  desk.setScope({ routes, router: 'none' })
  const answer = await ask()
  t.strictSame([answer?.order.slice(5), answer?.hex[121]], [[1, 121], '0cac100a010002'])
})

t.test("a host's name wins over the scope's option 12, but not over its own", async t => {
  const named = (name: string) => ({ options: [{ code: 12, hex: hexOf(name) }] })
  const desk = await openDesk(t, { ...named('all'), sendHostname: true })
  for (const [client, host, name] of [
    [1, {}, 'pc'],
    [2, named('own'), 'own'],
    [3, { sendHostname: false }, 'all'],
  ] as const) {
    const facts = { mac: `02:00:00:00:00:0${client}`, dhcpSettings: JSON.stringify(host) }
    desk.apply(createAllocation(1, { place: { ip: `10.1.0.2${client}` }, hostname: 'pc', facts }))
    t.equal((await desk.ask({ type: 'discover', client }))?.hex[12], hexOf(name))
  }
})

t.test('renewal comes before rebinding, and that before the end, whatever is set', async t => {
  const desk = await openDesk(t)
  for (const [set, sent] of [
    [{ 58: 600, 59: 900 }, [600, 900]],
    [{ 58: 3600, 59: 7200 }, [1800, 2700]],
    [{ 58: 3000 }, [3000, 3300]],
    [{ 59: 600 }, [300, 600]],
  ] as const) {
    const options = Object.entries(set).map(([code, seconds]) => ({
      code: Number(code),
      hex: seconds.toString(16).padStart(8, '0'),
    }))
    desk.setScope({ leaseSeconds: 3600, options })
    const answer = await desk.ask({ type: 'discover' })
    t.strictSame(
      [58, 59].map(code => Number(`0x${answer?.hex[code]}`)),
      sent,
    )
  }
})

t.test('the name is the first label of option 81, else of 12', async t => {
  const names: [number[], string | null][] = [
    [option(12, 'laptop.home\0'), 'laptop'],
    [option(12, 'laptop\0'), 'laptop'],
    [[...option(12, 'other'), ...option(81, '\0\0\0pc-1.corp')], 'pc-1'],
    [option(81, '\x04\0\0\x02pc\x04corp\0'), 'pc'],
    [[...option(12, 'other'), ...option(81, '\x04\0\0')], 'other'],
    [option(12, 'a'.repeat(255)), 'a'.repeat(64)],
    [option(81, []), null],
  ]
  for (const [raw, name] of names)
    t.equal(hostnameOf(readRequest(packet({ type: 'request', raw })) as Request), name)
})

t.test('option 81 is answered with our name where the network has a zone', async t => {
  const desk = await openDesk(t)
  const echo = async (value: string) =>
    (await desk.take('10.1.0.150', 1, option(81, value)))?.hex[81]
  t.equal(await echo('\x01\0\0pc'), undefined)
  desk.apply({ type: 'zone.create', name: 'corp.example', set: { networks: ['10.1.0.0/24'] } })
  t.equal(await echo('\x01\0\0pc.home'), hexOf('\x01\xff\xffpc.corp.example'))
  t.equal(await echo('\x04\0\0\x02pc'), hexOf('\x07\xff\xff\x02pc\x04corp\x07example\0'))
})
