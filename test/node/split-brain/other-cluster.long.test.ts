// A restored or recovered cluster keeps the original cluster's users but none of its signing keys. So old tokens are
// refused, and someone who has the backup cannot forge new ones.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Test } from 'tap'
import {
  authenticate,
  issueAccessToken,
  KeyRing,
  newestKey,
  Sealer,
  systemRandom,
  VerifiedTokens,
} from '../../../src/auth/index.js'
import { type Config, loadConfig, type OptionKey } from '../../../src/config/index.js'
import {
  type IpamNode,
  openNode,
  recoverDirectory,
  restoreDirectory,
} from '../../../src/node/index.js'
import { openStore } from '../../store/support.js'
import { fetchBackup } from '../../support/backup-key.js'
import { freePorts } from '../../support/processes.js'
import { t } from '../../support/tap.js'

const SECRET = 'a secret for tests only, long enough'

function temporaryDirectory(t: Test): string {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-node-'))
  t.teardown(() => rmSync(directory, { recursive: true, force: true }))
  return directory
}

/** Starts two nodes, waits for the first admin, takes a backup from node 1, and stops both. */
async function stoppedPair(t: Test) {
  const directory = temporaryDirectory(t)
  const ports = await freePorts(4)
  const nodes = [1, 2].map(id => {
    const [raft, api] = [ports[id - 1], ports[id + 1]]
    return { node_id: id, raft_addr: `127.0.0.1:${raft}`, api_addr: `127.0.0.1:${api}` }
  })
  const secret_file = join(directory, 'secret')
  writeFileSync(secret_file, SECRET)
  const configs = nodes.map(({ node_id: node }) =>
    configure({ node, nodes, secret_file, data_dir: join(directory, `${node}`) }),
  )
  const printed: string[] = []
  const [first, second] = (await Promise.all(
    configs.map(config =>
      openNode(
        config,
        nodeEnvironment(text => printed.push(text)),
      ),
    ),
  )) as [IpamNode, IpamNode]
  // The first admin's password is printed when that user is created.
  while (printed.length === 0) await new Promise(resolve => setTimeout(resolve, 50))
  const { host, port } = first.httpAddress
  const backup = join(directory, 'the.backup')
  const answer = await fetchBackup(`http://${host}:${port}`)
  t.equal(answer.status, 200)
  writeFileSync(backup, Buffer.from(await answer.arrayBuffer()))
  await Promise.all([first.close('stopping'), second.close('stopping')])
  t.equal(printed.length, 1, 'exactly one node prints the password')
  return { backup, dataDirectory: join(directory, '1') }
}

function configure(flags: { readonly [Key in OptionKey]?: unknown }): Config {
  return loadConfig({ file: null, environment: {}, flags: { 'log.level': 'error', ...flags } })
    .config
}

function nodeEnvironment(print: (text: string) => void) {
  return { abort: new AbortController().signal, environment: {}, print }
}

/**
 * Opens the state in `directory`. Returns `text`, an admin token signed with that state's key (null if it has none),
 * and `judge`, which authenticates a token against that state.
 */
async function identityIn(t: Test, directory: string) {
  const store = await openStore(t, directory)
  const clusterUuid = store.reads.cluster()?.clusterUuid ?? ''
  const identities = store.reads.identities()
  const keys = new KeyRing(new Sealer(SECRET, systemRandom), systemRandom)
  const signingKeys = () => keys.decryptKeys(identities.signingKeys())
  const [user, key] = [identities.userNamed('admin'), newestKey(signingKeys(), Date.now())]
  if (user === null) throw new Error('there is no admin')
  const request = key === null ? null : { user, key, clusterUuid, nowMs: Date.now() }
  const issued = request === null ? null : await issueAccessToken(request, systemRandom)
  const state = {
    clusterUuid,
    user: identities.user.bind(identities),
    apiTokenByHash: identities.apiTokenByHash.bind(identities),
    signingKeys,
    isRevoked: identities.isRevoked.bind(identities),
  }
  const judge = (text: string) =>
    authenticate(
      { text, clientAddress: null },
      { state, verified: new VerifiedTokens() },
      Date.now(),
    )
  return { text: issued?.text ?? null, judge, close: () => store.close() }
}

t.test('tokens of the original cluster are refused after a restore or recovery', async t => {
  const { backup, dataDirectory } = await stoppedPair(t)
  const old = await identityIn(t, dataDirectory)
  const { text } = old
  if (text === null) throw new Error('the original cluster has no signing key')
  t.match(
    await old.judge(text),
    { user: { username: 'admin' } },
    'valid in the cluster that issued it',
  )
  await old.close()

  const restored = join(temporaryDirectory(t), 'restored')
  await restoreDirectory({ file: backup, directory: restored, nodeId: 5 })
  await recoverDirectory(dataDirectory)
  for (const [what, directory] of [
    ['restored', restored],
    ['recovered', dataDirectory],
  ] as const) {
    const other = await identityIn(t, directory)
    const refused = { ok: false, code: 'token-invalid', reason: 'unknown-key' }
    t.strictSame(await other.judge(text), refused, what)
    t.equal(other.text, null, `${what}: it has no key until it starts`)
    await other.close()
  }
})

t.test('a restored cluster creates no second admin, and prints no password', async t => {
  const { backup } = await stoppedPair(t)
  const data_dir = join(temporaryDirectory(t), 'restored')
  await restoreDirectory({ file: backup, directory: data_dir, nodeId: 5 })
  const printed: string[] = []
  const config = configure({ node: 5, data_dir, listen: ['127.0.0.1:0'] })
  const node = await openNode(
    config,
    nodeEnvironment(text => printed.push(text)),
  )
  await new Promise(resolve => setTimeout(resolve, 1000))
  await node.close('stopping')
  t.strictSame(printed, [])
})
