// Tests host names in place of addresses, and the networks in tables, against a real HTTP server.
import type { Test } from 'tap'
import { startHarness } from '../../../http/harness.js'
import { ipam } from '../../../support/command-line.js'
import { t } from '../../../support/tap.js'

type Step = readonly [line: string, printed?: string | RegExp, code?: number]

const harness = await startHarness(t)

async function run(t: Test, steps: readonly Step[]): Promise<void> {
  for (const [line, printed = /./, code = 0] of steps) {
    const actual = await ipam(line.split(' '), { IPAM_SERVER: harness.url })
    t.match({ code: actual.code, printed: actual.out + actual.err }, { code, printed }, line)
  }
}

t.test('a host name stands for its address if it has only one', t =>
  run(t, [
    ['vrf add lab'],
    ['network add 10.0.0.0/24 --vlan 20 --gateway 10.0.0.254'],
    ['network add 10.9.0.0/24 --vrf lab'],
    ['zone add example.com --networks 10.0.0.0/24'],
    ['add -n net-1 -H web-1 --owner anna', 'web-1.example.com'],
    ['add -n net-1 -H web-10 -d web-1'],
    ['add -n net-1 -H DB.other.test'],
    ['show WEB-1', /^10.0.0.1 in VRF default/],
    ['show alloc-2', /^10.0.0.2 /],
    ['renew db -T 1', '10.0.0.3 renewed'],
    ['edit db.other.test. -d x', '10.0.0.3 changed'],
    ['delete web-1.other.test', 'no active allocation has the host name web-1.other.test', 1],
    ['delete web', 'no active allocation has the host name web;', 1],
    ['add -n net-2 -H web-1'],
    ['delete web-1', /2 addresses.*\n {2}10.0.0.1 in VRF default.*\n {2}10.9.0.1 in VRF lab/, 1],
    ['edit web-1.example.com -d x', '10.0.0.1 changed'],
    ['edit web-1 -n 10.9.0.0/24 -d x', '10.9.0.1 changed'],
    ['delete web-1 --vrf lab', '10.9.0.1 (web-1) released.'],
    ['show alloc-4', 'alloc-4 is released', 1],
    ['add -n net-2 -H pod --holder ci'],
    ['who pod --json', '"vrf": "lab"'],
    ['release pod --holder ci', 'ci no longer holds 1 allocation.'],
    ['reservation add 10.0.0.50 -H later'],
    ['edit later --reason soon', '10.0.0.50 changed'],
    ['reservation list', /10.0.0.50 +10.0.0.0\/24 .* default +soon/],
    ['release later', 'no active allocation', 1],
    ['reservation delete web-1', 'no reservation has', 1],
    ['reservation delete later', 'later cancelled'],
  ]),
)

t.test('a mistyped address is explained as an address', async t => {
  for (const text of ['10.0.0.256', '10.0.1', '10.0.0.x', '1o.0.0.1', '10,0,0,1', '2001:db8::g'])
    await run(t, [
      [`release ${text}`, /\(400\)/, 1],
      [`who ${text}`, /\(400\)/, 1],
    ])
})

t.test('tables show CIDR, VRF and owner', async t => {
  await run(t, [
    ['network list', /VLAN +GATEWAY.*\n.* 20 +10.0.0.254 /],
    ['list --all', /10.0.0.1 +10.0.0.0\/24 .* default .*10.9.0.1 +10.9.0.0\/24 .* lab /s],
    ['list --columns owner,for --sort for', /^OWNER +OWNER\nanna +anna\n/],
    ['reservation add 192.0.2.1'],
    ['reservation list --columns ip,network', /192.0.2.1 +-/],
  ])
  for (let n = 0; n < 20; n++)
    await run(t, [[`network add 10.8.${n}.0/24 --vrf lab`], [`add -n 10.8.${n}.0/24`]])
  await run(t, [['list --columns network,vrf', /^(?!.*net-).*10.8.19.0\/24 +lab/s]])
})

t.test('hosts move, all or none, and to another VRF only if that is said', t =>
  run(t, [
    ['network add 10.0.1.0/24'],
    ['range add 10.0.1.20-20 --name tiny'],
    ['network add 2001:db8::/64'],
    ['add -n 2001:db8::/64 -H web-1'],
    ['move web-1 10.0.0.9', /^web-1 moved from 10.0.0.1 to 10.0.0.9, as alloc-\d+\. Its name is/],
    ['move web-1 --ip 2001:db8::9 -n 2001:db8::/64', 'from 2001:db8::1 to 2001:db8::9'],
    ['move web-1 db --range tiny', /^error: db\b.*\nNo host was moved/, 1],
    ['move web-1 db -n 10.0.1.0/24', /10.0.0.9 to 10.0.1.1,.*\n.*10.0.0.3 to 10.0.1.2,/],
    ['move 10.0.1.1 --range tiny --json', /^{.*"ip": "10.0.1.20".*"assigned_to": "anna"/s],
    ['move db -n 10.9.0.0/24', 'give --to-vrf lab', 2],
    ['move db 10.9.0.7 --to-vrf lab', 'to 10.9.0.7 in VRF lab'],
    ['move db 10.9.0.8', 'from 10.9.0.7 to 10.9.0.8'],
    ['move db -n 10.0.1.0/24 --vrf lab --to-vrf default', 'in VRF default'],
    ['move db 10.0.1.256', /10.0.1.256.*\(400\)/, 1],
    ['move db --ip 10.0.0.77 -n 10.0.1.0/24', 'not an address of 10.0.1.0/24', 2],
    ['move db', 'say where to', 2],
    ['move db web-1', 'say where to', 2],
    ['move db web-1 10.0.0.77', 'for one host', 2],
    ['move db DB -n net-1', 'named twice', 2],
    ['move db -n net-1 -n net-2', 'only once', 2],
  ]),
)

t.test('who shows the inside address of a NAT link until it is released', t =>
  run(t, [
    ['add --ip 10.9.0.77 --vrf lab'],
    ['add --ip 10.0.0.77 --field nat_inside=10.9.0.77@lab'],
    ['who 10.0.0.77', 'nat_inside=10.9.0.77@lab'],
    ['delete 10.9.0.77 --vrf lab'],
    ['who 10.0.0.77', /^10.0.0.77 (?!.*nat_inside)/s],
  ]),
)
