// Tests `ipam seen` against a real HTTP server.

import { startPlan } from '../../../http/networks/plan.js'
import { ipam } from '../../../support/command-line.js'
import { t } from '../../../support/tap.js'

t.test('seen lists the verdicts in every format, and acts on them', async t => {
  const { harness, gateway, json } = await startPlan(t)
  await json('POST /allocations', { ip: '10.0.0.5', hostname: 'gone' })
  await json('POST /allocations', { ip: '10.0.0.6', mac_address: '02:00:00:00:00:ff' })
  const scanned = ['10.0.0.0/24']
  await json('POST /sightings', { sightings: [], scanned })
  gateway.timeMs += 25 * 3_600_000
  const sightings = [6, 7, 8, 9].map(n => ({
    ip: `10.0.0.${n}`,
    mac_address: `02:00:00:00:00:0${n}`,
    source: 'neighbor',
  }))
  await json('POST /sightings', { sightings, scanned })
  for (const [line, code, text] of [
    ['seen 10.0.0.0/24', 0, /10.0.0.5 +silent +- +gone.*\n10.0.0.6 +other-mac .*:ff\n.*unknown/],
    ['seen net-1 --verdict other-mac -o wide', 0, /^IP.*\n10.0.0.6.*neighbor.*alloc-2\n$/],
    ['seen net-1 --verdict silent -o json', 0, /"verdict": "silent".*"last_scan_at"/s],
    ['seen -o yaml net-1', 0, /^sightings:\n {2}- ip: 10.0.0.5/],
    ['seen net-1 -o csv --sort=-ip', 0, /^ip,verdict,.*\r?\n10.0.0.9,unknown/],
    ['seen net-1 --verdict loud', 2, /other-mac/],
    ['seen 10.9.0.0/24', 1, /no network 10.9.0.0\/24/],
    ['seen adopt 10.9.0.1', 1, /10.9.0.1 is in no network/],
    ['seen release 10.0.0.6', 1, /10.0.0.6 in 10.0.0.0\/24 is not a silent allocation/],
    ['seen release 10.0.0.5', 0, /Released 10.0.0.5/],
    ['seen accept 10.0.0.6', 0, /Saved the MAC of 10.0.0.6 \(02:00:00:00:00:06\)/],
    ['seen adopt 10.0.0.7 --hostname printer -o json', 0, /"hostname": "printer"/],
    ['seen ignore 10.0.0.8', 0, /Reserved 10.0.0.8/],
    ['who 10.0.0.9', 0, /reserved for an unknown device/],
    ['seen forget net-1 --dry-run', 0, /Nothing was changed/],
    ['seen forget 10.0.0.0/24', 0, /Forgot what was seen in 10.0.0.0\/24/],
    ['seen net-1', 0, /No scan has covered this network/],
  ] as const) {
    const run = await ipam(line.split(' '), { IPAM_SERVER: harness.url })
    t.match({ code: run.code, text: run.out + run.err }, { code, text }, line)
  }
})
