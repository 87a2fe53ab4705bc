// Builds dist/client, which the package exports as `ipam/client`. The compiler is not needed: the declarations of
// client.ts are committed (test/client/generated.long.test.ts), and types/ holds only types.
import { copyFileSync, mkdirSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { NODE_MAJOR_MIN } from './node-version.mjs'
import { esbuildPackage } from './packages.mjs'
import { root } from './steps.mjs'

const source = join(root, 'src', 'client')
const target = join(root, 'dist', 'client')

export async function buildClient() {
  await createRequire(join(root, 'package.json'))(esbuildPackage()).build({
    absWorkingDir: root,
    entryPoints: [join(source, 'client.ts')],
    outdir: target,
    bundle: true,
    packages: 'external',
    platform: 'node',
    target: `node${NODE_MAJOR_MIN}`,
    format: 'esm',
    logLevel: 'silent',
  })
  copyFileSync(join(root, 'bin', 'prepare', 'client.d.ts.txt'), join(target, 'client.d.ts'))
  mkdirSync(join(target, 'types'), { recursive: true })
  for (const name of ['index', 'paths', 'schemas'])
    copyFileSync(join(source, 'types', `${name}.ts`), join(target, 'types', `${name}.d.ts`))
}
