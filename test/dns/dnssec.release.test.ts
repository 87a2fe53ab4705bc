// Follows docs/use/dnssec.md on loopback: BIND signs the zone of three real nodes, and delv validates its answers.
import { execFile } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { promisify } from 'node:util'
import { freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { codeBlocks } from '../system/doc-code-blocks.js'
import { DEFINE_IPAM } from '../system/pasted-line.js'
import { until } from '../system/until.js'
import { dig, needs } from './dig.js'
import { type DnsAddress, startDnsNodes } from './nodes.js'
import { bindOptions, missing, startConfigured } from './secondaries.js'

const MANUAL = 'docs/use/dnssec.md'
const skip = missing('BIND') || needs('dig', 'delv', 'dnssec-dsfromkey', 'openssl').skip

/** @throws unless the page has a block in this language that contains the text */
function example(language: string, text: string): string {
  const block = codeBlocks(MANUAL, language).find(each => each.includes(text))
  if (block === undefined) throw new Error(`${MANUAL} has no ${language} block with ${text}`)
  return block
}

t.test('BIND signs the zone, and each change of it', { skip }, async t => {
  const directory = temporaryDirectory(t)
  const nodes = await startDnsNodes(t, 3)
  const signer: DnsAddress = { host: '127.0.0.1', port: (await freePorts(1))[0] as number }

  /** Runs a script in which the page's address of BIND stands for the server. @returns its output */
  async function bash(script: string, { host, port }: DnsAddress = signer): Promise<string> {
    const local = script
      .replaceAll('@10.0.0.53', `@${host} -p ${port}`)
      .replaceAll('10.0.0.53', `${host}:${port}`)
    const { stdout } = await promisify(execFile)('bash', ['-ec', `${DEFINE_IPAM}\n${local}`], {
      cwd: directory,
      env: { ...process.env, IPAM_SERVER: nodes[0].url, HOME: directory },
    })
    return stdout
  }

  await bash(`ipam network add 10.0.0.0/24
    ipam zone add lab.example --networks 10.0.0.0/24
    ipam allocate --ip 10.0.0.1 -H web-1`)
  const secret = await bash(
    `{ ${example('sh', 'ipam zone set')}\n} >&2; printf %s "$IPAM_TSIG_SECRET"`,
  )
  const zone = example('bind', 'inline-signing')
    .replace('SECRET', secret)
    .replaceAll(/10\.0\.0\.1(\d)/g, `127.0.0.$1 port ${nodes[0].port}`)
  let workingDirectory = ''
  startConfigured(t, 'BIND', path => {
    workingDirectory = path
    return [...bindOptions(signer, path), zone]
  })

  const validation = example('sh', 'delv')
  const found = (name: string, ip: string): RegExp =>
    new RegExp(`^; fully validated\\n${name}\\.lab\\.example\\.\\s+\\d+\\s+IN\\s+A\\s+${ip}\\n`)
  await until('web-1 is validated', async () =>
    found('web-1', '10.0.0.1').test(await bash(validation)),
  )
  t.ok(
    readdirSync(workingDirectory).some(file => /^Klab\.example\..*\.private$/.test(file)),
    'the key is where the page says to back it up',
  )

  // From here on, the trust anchor stays as it was saved.
  const lookUp = (name: string, server?: DnsAddress): Promise<string> =>
    bash(
      `${validation.slice(validation.indexOf('delv')).trim().replace('web-1', name)} 2>&1`,
      server,
    )
  await bash('ipam allocate --ip 10.0.0.2 -H web-2; ipam release 10.0.0.1 --yes')
  await until('the new name is validated', async () =>
    found('web-2', '10.0.0.2').test(await lookUp('web-2')),
  )
  await until('the released name is denied with a proof', async () =>
    (await lookUp('web-1')).includes('; negative response, fully validated'),
  )

  t.same((await dig(nodes[0], 'web-2.lab.example +dnssec')).answers, [
    'web-2.lab.example. 60 IN A 10.0.0.2',
  ])
  t.match(await lookUp('web-2', nodes[0]), /resolution failed/, "a node's own answer is rejected")
  t.match(
    await bash(example('sh', 'dnssec-dsfromkey')),
    /^lab\.example\. IN DS \d+ 13 2 [0-9A-F]{64}$/m,
  )
})
