// Tests that the options in the Dockerfile and the compose file are valid, and describe a cluster whose nodes know each
// other.
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { ipamProgram, projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { environmentWithoutTestHooks } from '../system/workflow.js'
import { imageEnvironment } from './container.js'

const dockerDirectory = join(projectRoot(), 'deploy', 'docker')

type Compose = {
  readonly services: {
    readonly [name: string]: {
      readonly environment: { readonly [name: string]: string | number | null }
    }
  }
}

t.test('nodes accept the options of the image and the compose file', async t => {
  const text = readFileSync(join(dockerDirectory, 'compose.yaml'), 'utf8')
  const { services } = parse(text, { merge: true }) as Compose
  const secret = join(t.testdir({ secret: 'a secret for tests only, long enough' }), 'secret')
  const file = join(t.testdirName, 'cluster.yaml')
  const cluster = String(services.node1?.environment.CLUSTER_YAML)
  writeFileSync(file, cluster.replace('/run/ipam/cluster.secret', secret))
  for (const node of ['1', '2', '3']) {
    const { IPAM_ADMIN_PASSWORD: _, ...serviceEnvironment } =
      services[`node${node}`]?.environment ?? {}
    const variables = Object.entries({
      ...imageEnvironment(),
      ...serviceEnvironment,
      IPAM_CONFIG: file,
    }).filter(([, value]) => value !== null)
    const environment = Object.fromEntries(variables.map(([name, value]) => [name, String(value)]))
    const options = execFileSync(process.execPath, [ipamProgram(), 'serve', '--check'], {
      env: { ...environmentWithoutTestHooks(), ...environment },
      encoding: 'utf8',
    })
    t.match(options, new RegExp(`^node: ${node}$`, 'm'))
    t.match(options, /^data_dir: "?\/data/m)
    t.match(options, /required/)
    t.match(options, new RegExp(`node${node}:5001`))
  }
})
