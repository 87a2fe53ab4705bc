import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Test } from 'tap'
import { PASSWORD, startOffice } from '../../../http/subnet/office.js'
import { ipam } from '../../../support/command-line.js'
import { t } from '../../../support/tap.js'

async function start(t: Test) {
  const office = await startOffice(t, { auth: 'required' })
  const HOME = mkdtempSync(join(tmpdir(), 'ipam-home-'))
  t.teardown(() => rmSync(HOME, { recursive: true }))
  /** Each step is a command line, a pattern for what it prints, and its exit code. */
  const as =
    (environment: object) =>
    async (...steps: readonly (readonly [string, RegExp?, number?])[]) => {
      let out = ''
      for (const [line, printed = /^/, code = 0] of steps) {
        const variables = { HOME, IPAM_SERVER: office.harness.url, IPAM_PASSWORD: PASSWORD }
        const run = await ipam(line.split(' '), { ...variables, ...environment })
        t.match({ ...run, both: run.out + run.err }, { code, both: printed }, line)
        out = run.out.trim()
      }
      return out
    }
  return { office, HOME, as, admin: as({ IPAM_API_TOKEN: await office.token('admin') }) }
}

t.test('an admin manages teams, grants and links', async t => {
  const { admin } = await start(t)
  await admin(
    ['vrf add lab'],
    ['number create campus vlan 100 199'],
    ['user add anna --role member', /--email is needed/, 2],
    ['user add anna -e anna@example.com', /added as member/],
    ['access check anna', /^anna \(member\) has no access\.$/m],
    ['team add servers --users anna --group a,b --group c', /Team servers added/],
    ['team edit servers --name hosts -d Racks'],
    ['team show hosts -o json', /"groups": \[\s+"a,b",\s+"c"/],
    ['team list', /hosts +anna +a,b,c +Racks/],
    ['grant add 10.1.0.0/16 -l view', /--user or --team/, 2],
    ['grant add lab -l view --user anna', /vrf:NAME/, 2],
    ['grant add 10.1.2.0/16 -l view --user anna', /host bits/, 1],
    ['grant add 10.1.0.0/16@lab --team hosts -l allocate --own-only --addresses-max 9'],
    ['grant add vrf:lab --user anna -l view', /grant-2: anna may view in vrf:lab/],
    ['grant add pool:campus --user reader -l manage'],
    ['grant list --team hosts', /hosts +10\.1\.0\.0\/16@lab +allocate +own only, at most 9 \w+\n$/],
    ['access check anna 10.1.2.0/24@lab', /may allocate in .*grant-1: team hosts may allocate/s],
    ['access check anna 10.1.2.0/24', /no access in 10\.1\.2\.0\/24/],
    ['access check reader pool:campus', /may manage .*the role: view\n +grant-3/s],
    ['__names teams', /^hosts\n$/],
    ['__names grants', /^grant-1\n/],
    ['team delete hosts --dry-run', /and 1 grant\./],
    ['team delete hosts'],
    ['grant delete grant-2 --dry-run', /would delete grant-2: anna/],
    ['grant delete grant-2'],
    ['grant list vrf:lab', /No grants found/],
    ['user link anna --issuer https://login.test --subject 7'],
    ['user list', /anna .*https:\/\/login\.test/],
    ['user unlink anna'],
    ['user list', /^(?!.*login\.test).*anna/s],
  )
})

t.test('a member signs in and works inside a grant', async t => {
  const { office, admin, as } = await start(t)
  await office.addUser('anna', 'member')
  const field = { entity_type: 'ip', field_name: 'floor', field_type: 'number' }
  await office.callWithToken(await office.token('admin'), 'POST', '/api/custom-fields', field)
  await admin(
    ['network add 10.2.0.0/24'],
    ['number create campus vlan 100 199'],
    ['grant add 10.1.0.0/16 --user anna -l manage'],
    ['grant add pool:campus --user anna -l allocate'],
  )
  await as({})(
    ['login -u anna', /Signed in as anna/],
    ['access check', /anna \(member\) may manage at most/],
    ['access check 10.2.0.0/24', /no access/],
    ['access check admin', /403/, 1],
    ['number allocate campus'],
    ['number list'],
    ['number show campus'],
    ['network add 10.1.2.0/24 --vlan campus/100'],
    ['network list', /^(?!.*10\.2\.0\.0).*10\.1\.2\.0/s],
    ['network show 10.1.2.0/24'],
    ['network stats 10.1.2.0/24'],
    ['network edit 10.1.2.0/24 -d Racks'],
    ['network split 10.1.2.0/24 25 --dry-run'],
    ['range add 10.1.2.20-49 --name printers'],
    ['range list', /printers/],
    ['allocate --range printers -H printer-1 -f floor=3 -o json', /"floor": 3/],
    ['allocate -n 10.2.0.0/24', /10\.2\.0\.0\/24/, 1],
    ['edit 10.1.2.20 --owner anna'],
    ['renew 10.1.2.20 -T 1'],
    ['list', /printer-1/],
    ['who 10.1.2.20', /printer-1/],
    ['history', /10\.1\.2\.20/],
    ['history 10.1.2.20'],
    ['export', /printer-1/],
    ['reservation add 10.1.2.99'],
    ['reservation cancel 10.1.2.99'],
    ['release 10.1.2.20'],
    ['vrf list', /default/],
    ['version'],
    ['token list -o json', /"data": .*"token_id": "pt_1"/s],
    ['token revoke pt_9', /pt_9 not found/, 1],
    ['logout', /its token revoked/],
  )
})

t.test('a service account gets a narrowed token, which is read from a file', async t => {
  const { admin, as, HOME } = await start(t)
  const token = await admin(
    ['network add 10.1.2.0/24'],
    ['network add 10.2.0.0/24'],
    ['user add ci --service --role manager'],
    ['user list', /ci +manager .*service/],
    ['token create --for ci --scope 10.1.0.0/16 --scope fd00::/8 --level view'],
  )
  await admin(['token list --for ci', /view +10\.1\.0\.0\/16,fd00::\/8/])
  const file = join(HOME, 'token')
  const program = as({ IPAM_API_TOKEN_FILE: file })
  await program(['list', /the token cannot be read.*token/, 1])
  writeFileSync(file, 'two words')
  await program(['list', /must hold one token/, 1])
  writeFileSync(file, `${token}\n`)
  await program(
    ['network list', /^(?!.*10\.2\.0\.0).*10\.1\.2\.0/s],
    ['allocate -n 10.1.2.0/24', /403/, 1],
    [`list --token a --token-file ${file}`, /not both/, 2],
  )
  await admin([`--token-file ${file} user list`, /403/, 1])
})
