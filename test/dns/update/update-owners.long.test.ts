// A key has no more rights than its owner has at the time of the update.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { sized } from '../../../src/dns/messages/tsig-record.js'
import { ipam } from '../../support/command-line.js'
import { Daemon } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { checkLogged, killOnTeardown, temporaryDirectory } from '../../system/cluster-of-three.js'
import { create, startDnsNodes } from '../nodes.js'
import { transfer, transferRequest } from '../transfer/transfer-client.js'
import { addKey, KEY, KEY_BODY, sendUpdate, signed, updateOf } from './update-client.js'

const PASSWORD = 'correct horse battery'
const ZONE = 'corp.example'

t.test("a member's key stops and goes on with her grant", async t => {
  const [node] = await startDnsNodes(t, 1, {
    IPAM_ADMIN_PASSWORD: PASSWORD,
    IPAM_AUTH_CORE: 'required',
  })
  const as = (more: object = {}) => {
    const environment = {
      IPAM_SERVER: node.url,
      IPAM_PASSWORD: PASSWORD,
      HOME: temporaryDirectory(t),
      ...more,
    }
    return (line: string) => ipam(line.split(' '), environment)
  }
  const admin = as()
  const must = async (line: string): Promise<string> => {
    const { code, out, err } = await admin(line)
    if (code !== 0) throw new Error(`ipam ${line}: ${err}`)
    return out
  }
  const withToken = async (flags: string) =>
    as({
      IPAM_API_TOKEN: /ipam_\w{30,}/.exec(await must(`token create --user admin ${flags}`))?.[0],
    })
  await must(`login --server ${node.url} --user admin`)
  await must(`zone add ${ZONE}`)
  await must('user add robot --service --role member')
  const robot = await withToken('--for robot')
  const add = `zone key add ${ZONE} certs --names * --types TXT --json`
  t.match(await robot(add), { code: 1, err: /grant|not found/ })
  const grant = async () =>
    JSON.parse(await must(`grant add zone:${ZONE} --user robot --level manage --json`))
  const { id: grantId } = await grant()
  t.match(await robot(`${add} --transfer`), { err: /read the whole plan/ })
  const narrowed = await withToken(`--scope zone:${ZONE} --level manage`)
  t.match(await narrowed(add), { code: 1, err: /narrowed token cannot make tokens or keys/ })

  const made = await robot(add)
  t.match(made.err, /first name server of corp\.example is localhost/)
  const { name, algorithm, secret } = JSON.parse(made.out)
  const key = { name, secret: Buffer.from(secret, 'base64') }
  const update = () => sendUpdate(node, signed(updateOf(ZONE, ['add a 5 TXT "a"']), key, algorithm))
  const listed = async () => JSON.parse(await must(`zone key list ${ZONE} --json`))
  t.equal(await update(), 'NOERROR')
  t.match(await listed(), [
    { name: 'certs', owner: 'robot', stopped_reason: null, secret: undefined },
  ])
  t.match(await robot('history --json'), { out: /zone_key_created/ })

  await must(`grant delete ${grantId}`)
  t.equal(await update(), 'REFUSED')
  t.match(await listed(), [{ stopped_reason: 'right-lost' }])
  await checkLogged(t, node.daemon, /"cause":"right-lost"/)
  await grant()
  t.equal(await update(), 'NOERROR')

  await t.test('in a second zone', async t => {
    const other = 'shop.example'
    const share = `zone key add ${other} CERTS. --names b --types TXT --json`
    const messageFor = (label: string): Buffer =>
      signed(updateOf(other, [`add ${label} 5 TXT "b"`]), key)
    const transferOf = async (zone: string): Promise<string> =>
      (await transfer(node, sized(signed(transferRequest(zone).subarray(2), key)))).rcode
    await must(`zone add ${other}`)
    t.match(await admin(`${share} --existing`), { code: 1, err: /owner who manages this zone/ })
    const granted = JSON.parse(
      await must(`grant add zone:${other} --user robot --level manage --json`),
    )
    t.match(await narrowed(`${add} --existing`), { code: 1, err: /narrowed token/ })
    const file = join(temporaryDirectory(t), 'secret')
    writeFileSync(file, KEY_BODY.secret)
    t.match(await robot(`${share.replace(' --json', '')} --secret-file ${file}`), {
      code: 1,
      err: /different secret/,
    })
    t.equal(await sendUpdate(node, messageFor('b')), 'REFUSED')
    const shared = JSON.parse(await must(`${share} --existing`))
    t.same([shared.owner, shared.secret], ['robot', ''], 'the admin does not learn the secret')
    t.equal(await sendUpdate(node, messageFor('a')), 'REFUSED', 'names apply to one zone')
    const message = messageFor('b')
    t.equal(await sendUpdate(node, message), 'NOERROR')
    await must(`record delete ${other} b`)
    t.equal(await sendUpdate(node, message), 'NOERROR')
    t.same(JSON.parse(await must(`record list ${other} --json`)), [], 'a replay changes nothing')

    t.match(await robot(`zone key delete ${other} certs`), {
      code: 0,
      err: /remains valid in corp/,
    })
    t.same([await update(), await sendUpdate(node, messageFor('b'))], ['NOERROR', 'REFUSED'])
    writeFileSync(file, secret)
    await must('user role robot user')
    await must(`${share} --transfer --secret-file ${file}`)
    t.same([await transferOf(ZONE), await transferOf(other)], ['REFUSED', 'NOERROR'])
    await must('user role robot member')

    await must(`grant delete ${granted.id}`)
    t.same([await update(), await sendUpdate(node, messageFor('b'))], ['NOERROR', 'REFUSED'])
    t.match(await must(`zone key list ${ZONE}`), other)
    const [seen] = JSON.parse((await robot(`zone key list ${ZONE} --json`)).out)
    t.equal(seen.other_zones, undefined, 'a hidden zone is not listed')
    t.match(await narrowed(`zone key delete ${ZONE} certs --all-zones`), { code: 1 })
    t.match(await robot(`zone key delete ${ZONE} certs --all-zones`), { code: 0 })
    t.same([await update(), await sendUpdate(node, messageFor('b'))], ['NOTAUTH', 'NOTAUTH'])
    t.match(await robot(`${add} --secret-file ${file}`), { code: 0 })
  })

  await must('user delete robot')
  t.equal(await update(), 'REFUSED')

  await must(`record delete ${ZONE} a`)
  for (const flag of ['--dry-run', '--yes'])
    t.match(await admin(`zone delete ${ZONE} ${flag}`), { code: 1, err: /still has keys/ })
  await must(`zone key delete ${ZONE} certs`)
  t.match(await admin(`zone delete ${ZONE}`), { code: 0 })
})

t.test('a key that was made without sign-in stops once sign-in is required', async t => {
  const [node] = await startDnsNodes(t, 1, { IPAM_ADMIN_PASSWORD: PASSWORD })
  await create(node.url, 'zones', { name: ZONE })
  await addKey(node.url, ZONE, { transfer: true })
  const useKey = async () => [
    await sendUpdate(node, signed(updateOf(ZONE, ['add a 5 TXT "a"']))),
    (await transfer(node, sized(signed(transferRequest(ZONE).subarray(2))))).rcode,
  ]
  t.same(await useKey(), ['NOERROR', 'NOERROR'])

  await checkLogged(t, node.daemon, /the first admin was created/)
  await node.daemon.end('SIGTERM')
  const { options } = node.daemon
  const environment = { ...options.environment, IPAM_AUTH_CORE: 'required' }
  const closed = new Daemon({ ...options, environment })
  killOnTeardown(t, [closed])
  closed.start()
  await closed.ready()
  t.same(await useKey(), ['REFUSED', 'REFUSED'])
  await checkLogged(t, closed, /"cause":"no-owner".*--secret-file/)

  const home = temporaryDirectory(t)
  const admin = (line: string) =>
    ipam(line.split(' '), { IPAM_SERVER: node.url, IPAM_PASSWORD: PASSWORD, HOME: home })
  await admin(`login --server ${node.url} --user admin`)
  const { out } = await admin(`zone key list ${ZONE} --json`)
  t.match(JSON.parse(out), [{ owner: null, stopped_reason: 'right-lost' }])

  const secretFile = join(home, 'secret')
  writeFileSync(secretFile, KEY_BODY.secret)
  await admin(`zone key delete ${ZONE} ${KEY.name}`)
  await admin(
    `zone key add ${ZONE} ${KEY.name} --names * --types TXT --transfer --secret-file ${secretFile}`,
  )
  t.same(await useKey(), ['NOERROR', 'NOERROR'], 'the cure in the log works')
})
