// Tests `ipam dhcp` against a real HTTP server.

import { lease } from '../../../http/dhcp/dhcp-leases.js'
import { startHarness } from '../../../http/harness.js'
import { startPlan } from '../../../http/networks/plan.js'
import { ipam } from '../../../support/command-line.js'
import { t } from '../../../support/tap.js'

t.test('one command starts a scope, and later ones change only what they name', async t => {
  const { harness, gateway, json } = await startPlan(t)
  const check = async (rows: readonly (readonly [string, number, RegExp])[]) => {
    for (const [line, code, text] of rows) {
      const run = await ipam(line.split(' '), { IPAM_SERVER: harness.url })
      t.match({ code: run.code, text: run.out + run.err }, { code, text }, line)
    }
  }
  await check([
    ['dhcp show net-1', 1, /10.0.0.0\/24/],
    ['dhcp set net-1 --range 10.0.0.10-19 --dns nowhere', 1, /nowhere/],
    ['range list', 0, /No ranges/],
    ['dhcp set net-1 --range printers', 1, /no range printers/],
    ['dhcp set net-1 --lease-time 12', 2, /30m, 12h or 7d/],
    ['dhcp set net-1 --routes 10.8.0.0/16', 2, /CIDR=ROUTER/],
    [
      'dhcp set 10.0.0.0/24 --range 10.0.0.100-10.0.0.199',
      0,
      /probing: +on\nHowever, clients get no answer. No node serves DHCP/,
    ],
    ['dhcp set net-1 --no-ping-check', 0, /probing: +off/],
    ['dhcp set net-1 --ntp 10.0.0.150', 0, /probing: +off.*10.0.0.150 .* NTP server/s],
    ['dhcp set net-1 --ntp= --ping-check', 0, /probing: +on/],
    ['dhcp list', 0, /10.0.0.0\/24 +0 +100 +100 +not served/],
    ['dhcp why 0200.0000.0001', 0, /No node remembers/],
    ['dhcp why printer', 0, /No node remembers a packet from printer\. .*MAC address/],
    ['dhcp why 02:00:00:00:01', 1, /MAC address/],
    ['dhcp why 10.0.0.5', 1, /MAC address/],
    ['dhcp resume 10.0.0.0/24', 0, /as usual in 10.0.0.0\/24/],
    ['dhcp resume', 0, /all networks/],
    ['dhcp set net-1 --range 10.0.0.100-199 --lease-time 90m', 0, /100 of 100 .*\n.* 90m/],
    ['dhcp set net-1 --dns 10.0.0.53 --domain lab.example --ignore-client-id', 0, /ignored/],
    [
      'dhcp set net-1 --boot-server 10.0.0.5 --boot-bios a --options 26=05dc',
      0,
      /interface-mtu=1500/,
    ],
    [
      'dhcp set net-1 --option wpad=http://a/?b=c,d --option 224:u8=1,2',
      0,
      /mtu=1500; wpad=http:\/\/a\/\?b=c,d; 224:hex=0102\n/,
    ],
    ['dhcp set net-1 --option 224= --always-send wpad,26', 0, /c,d\n.*always send: +26,252/s],
    ['dhcp set net-1 --option mtu=big', 2, /such as 1400/],
    ['dhcp set net-1 --option 26=0578', 2, /224:text=hello/],
    ['dhcp set net-1 --option routers=10.0.0.9', 2, /--router/],
    ['dhcp set net-1 --router 10.0.0.150 --boot-file c', 0, /file=c.*never leased/s],
    ['dhcp set net-1 --router= --boot-file=', 0, /100 of 100 .*bios=a\n/s],
    ['dhcp set net-1 --boot-uefi b --domain= --routes 10.8.0.0/16=10.0.0.9', 0, /bios=a, uefi=b/],
  ])
  const kept = { lease_time: 5400, dns_servers: ['10.0.0.53'], ignore_client_id: true, size: 100 }
  t.has(await json('GET /networks/net-1/dhcp'), { ...kept, domain: null })
  for (const ip of ['10.0.0.100', '10.0.0.101']) lease(gateway, 1, ip, `pc-${ip.slice(-1)}`)
  await check([
    ['dhcp leases 10.0.0.0/24', 0, /10.0.0.100 +02:00:0a:00:00:64 +pc-0 +20.*\n10.0.0.101/],
    ['who 10.0.0.100', 0, /leased by DHCP.*\nhostname: +pc-0\nmac: +02:00:0a:00:00:64\nexpires/],
    ['dhcp set net-1 --range 10.0.0.100-220 --dns nowhere', 1, /nowhere/],
    ['dhcp show net-1', 0, /10.0.0.100-10.0.0.199\n/],
    ['dhcp set net-1 --range 10.0.0.100-220', 0, /10.0.0.100-10.0.0.220\nleases: +2;/],
    ['dhcp set net-1 --range 10.0.0.110-230', 1, /in the way.*ipam range edit/],
    ['dhcp set net-1 --range 10.0.0.221-230 --dry-run', 0, /leave 2 leases outside/],
    [
      'dhcp set net-1 --range 10.0.0.221-230',
      0,
      /leases: +0;.*not renewed: 2.*2 leases are now outside/s,
    ],
    ['dhcp list', 0, /2 outside the ranges/],
    ['dhcp set net-1 --range 10.0.0.100-220', 0, /leases: +2;/],
    ['range edit 10.0.0.100 --first 10.0.0.101 --dry-run', 0, /leave 1 lease outside/],
    ['range edit 10.0.0.100 --first 10.0.0.101', 0, /1 lease is now outside/],
    ['dhcp static 10.0.0.100', 0, /now the static address of 02:00:0a:00:00:64/],
    [
      'dhcp disable net-1 --dry-run',
      0,
      /2 leases will run out, counting 1 static client.\nNothing was changed/,
    ],
    ['dhcp disable net-1', 0, /DHCP is off .*\n.*ipam dhcp enable 10.0.0.0\/24/],
    ['dhcp set net-1 --boot-bios=', 0, /DHCP is off .*server=10.0.0.5, uefi=b/s],
    ['dhcp list', 0, /120 +off/],
    ['dhcp enable net-1', 0, /DHCP is configured .*10.0.0.220.*90m.*10.0.0.53.*mtu=1500/s],
    [
      'dhcp off net-1 --dry-run',
      0,
      /2 leases will run out, counting 1 static client.\nNothing was changed/,
    ],
  ])
  const off = await ipam(['dhcp', 'off', 'net-1'], { IPAM_SERVER: harness.url })
  t.match(off, { code: 0, out: /DHCP is off for 10.0.0.0\/24, and its settings were deleted/ })
  const [, undo = 'no hint'] = /To restore the settings: ipam (undo \d+)/.exec(off.out) ?? []
  await check([
    ['dhcp enable net-1', 1, /no DHCP settings.*ipam dhcp set/],
    ['dhcp leases net-1', 0, /^IP.*\n10.0.0.101.*\n$/],
    [undo, 0, /^/],
    ['dhcp show net-1', 0, /10.0.0.220.*90m.*10.0.0.53/s],
  ])
})

t.test('--take-over opens an imported scope, which --range may name', async t => {
  const { url } = await startHarness(t)
  const cli = (line: string) => ipam(line.split(' '), { IPAM_SERVER: url })
  await cli('network add 10.0.0.0/24')
  await cli('allocate -n net-1 --ip 10.0.0.100-199 --tag status=dhcp')
  const { out, err } = await cli('dhcp set net-1 --take-over --range 10.0.0.100-199')
  t.match(out + err, /100 of 100 addresses are free/)
})
