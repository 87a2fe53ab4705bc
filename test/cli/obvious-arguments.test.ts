// Tests the arguments and spellings that people try before they read the help.
import { PASSWORD, startOffice } from '../http/subnet/office.js'
import { ipam } from '../support/command-line.js'
import { t } from '../support/tap.js'

t.test('an obvious argument works, and an ambiguous one changes nothing', async t => {
  const server = await startOffice(t)
  const environment = {
    IPAM_SERVER: server.harness.url,
    IPAM_API_TOKEN: await server.token('admin'),
    IPAM_PASSWORD: PASSWORD,
  }
  for (const [line, code, text] of [
    ['network add 10.0.0.0/22 --name campus --tag core', 0, 'net-1'],
    ['network add --parent net-1 --prefix-length /24', 0, '10.0.0.0/24'],
    ['network add 10.1.0.0/24 --name a -d b', 2, 'cannot be used with'],
    ['network list --tag core', 0, /^ID.*\nnet-1 .*campus\n$/],
    ['network free 10.0.0.0/22', 0, /\n10.0.1.0\/24 +256\n10.0.2.0\/23 +512\n$/],
    ['network free net-1 --prefix-length /23 -o csv', 0, /^cidr,size\s+10.0.2.0\/23,512\s+$/],
    ['allocate 10.0.0.9 --tag a --tag env=test', 0, '10.0.0.9 allocated'],
    ['allocate 10.0.0.0/24 -t b', 0, '10.0.0.1 allocated'],
    ['allocate net-2 10.0.0.20-21', 0, '10.0.0.20-10.0.0.21 allocated'],
    ['allocate net-2 --prefix-length /26', 0, '10.0.0.64-10.0.0.127 allocated'],
    ['allocate 10.0.0.7/24', 2, 'ipam allocate 10.0.0.7'],
    ['allocate 10.0.0.7 --site ulm', 2, 'cannot be used with a network filter'],
    ['allocate 10.0.0.7 --range printers', 2, 'cannot be used with --range'],
    ['allocate 10.0.0.0/24 -n net-1', 2, 'cannot be used with --network'],
    ['allocate -n net-2 web-1', 2, '--hostname'],
    ['edit 10.0.0.9 --tag c', 2, 'Did you mean --tags?'],
    ['list 10.0.0.0/24', 0, /^ID.*\n(alloc-.*\n){4}$/],
    ['list 10.0.0.0/22', 0, 'its subnets are not listed'],
    ['list 10.0.0.21', 0, /^ID.*\n.*10.0.0.20-10.0.0.21.*\n$/],
    ['list --tags b,env=*', 0, /^ID.*\n.*10.0.0.9 .*\n.*10.0.0.1 .*\n$/],
    ['list networks', 2, 'ipam network list'],
    ['list net-1 -n net-2', 2, 'cannot be used with --network'],
    ['show 10.0.0.0/22', 0, /description: +campus/],
    ['show 10.0.0.0/22 --at 2026-01-01', 2, '--at needs an address'],
    ['user add robot --service --role reader', 0, 'added as user'],
    ['user role robot reader --json', 0, '"role": "user"'],
  ] as const) {
    const run = await ipam(line.split(' '), environment)
    t.match({ code: run.code, text: run.out + run.err }, { code, text }, line)
  }
})
