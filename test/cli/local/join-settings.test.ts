// The sign-in and the id that a newcomer takes from the cluster's answer.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { settingsOf, signInNotes } from '../../../src/cli/local/join-settings.js'
import { machineOf } from '../../../src/cli/local/machine.js'
import { checkConfiguration, writeMemberFiles } from '../../../src/cli/local/member-files.js'
import { t } from '../../support/tap.js'

const address = '127.0.0.1'

t.test('a newcomer signs clients in as the members do, or the difference is told', async t => {
  const [required, exposed] = ['auth: { core: required }', 'listen: ["0.0.0.0:8080"]']
  for (const [theirs, before, expected, note] of [
    ['required', 'auth: { core: open }', 'required', /^$/],
    ['open', required, 'open', /auth.core: open. Everybody who reaches it/],
    ['open', exposed, 'open', /auth.core: open/],
    [null, required, 'unset', /no auth.core. Everybody on this machine/],
    [null, exposed, 'required', /members have no auth.core.* has auth.core: required/],
  ] as const) {
    const machine = await machineOf({ dir: t.testdir({ 'cluster.yaml': before }), address }, {})
    const offer = { node_id: 2, expected_node_id: 2, options: { 'auth.core': theirs } }
    const config = await checkConfiguration(machine, settingsOf(offer, machine))
    t.equal(
      config.isCoreAuthChosen ? config.coreAuthMode : 'unset',
      expected,
      `${theirs}, ${before}`,
    )
    t.match(signInNotes(offer, machine).join(), note)
  }
})

t.test('it is told if the newcomer alone asks for client certificates', async t => {
  const machine = await machineOf({ dir: t.testdir(), address }, { IPAM_HTTP_TLS_CLIENT_CA: '/a' })
  const notes = (options: object): string[] =>
    signInNotes(
      { node_id: 2, expected_node_id: 2, options: { 'auth.core': 'required', ...options } },
      machine,
    )
  t.match(notes({}), [/Unlike the members.*http.tls.client_ca/])
  t.same(notes({ 'http.tls.client_ca': '/a' }), [])
})

t.test('IPAM_NODE passes the rehearsal only if it is the id to come', async t => {
  const dir = t.testdir()
  const rehearse = async (
    environment: Record<string, string>,
    expected_node_id: number,
  ): Promise<void> => {
    const machine = await machineOf({ dir, address }, environment)
    await checkConfiguration(
      machine,
      settingsOf({ node_id: null, options: {}, expected_node_id }, machine),
    )
  }
  await t.resolves(rehearse({ IPAM_NODE: '4' }, 4))
  await t.rejects(rehearse({ IPAM_NODE: '1' }, 4), /IPAM_NODE=1 .* node: 4/)
  await t.resolves(rehearse({}, 4))
})

t.test('a newcomer inherits the upgrade hold in a file that it reads', async t => {
  const dir = t.testdir({ 'node.env': 'IPAM_LOG_LEVEL=info' })
  const offer = { node_id: 2, expected_node_id: 2, options: {}, upgrade_hold: true }
  const byHand = await machineOf({ dir, address }, {})
  t.ok((await checkConfiguration(byHand, settingsOf(offer, byHand))).holdsUpgrade)
  const optedOut = await machineOf({ dir, address }, { IPAM_UPGRADE_HOLD: 'false' })
  t.notOk((await checkConfiguration(optedOut, settingsOf(offer, optedOut))).holdsUpgrade)
  const environmentFile = join(dir, 'node.env')
  const service = {
    environment: {},
    origins: {},
    environmentFile,
    owner: { uid: 0, gid: 0 },
    portMin: 0,
  }
  const machine = { ...byHand, service }
  const credentials = { secret: 'secret', authority: { cert: 'cert', key: 'key' } }
  await writeMemberFiles(machine, { ...settingsOf(offer, machine), ...credentials })
  t.equal(readFileSync(environmentFile, 'utf8'), 'IPAM_LOG_LEVEL=info\nIPAM_UPGRADE_HOLD=true\n')
  t.notMatch(readFileSync(machine.configFile, 'utf8'), /\bhold:/)
})
