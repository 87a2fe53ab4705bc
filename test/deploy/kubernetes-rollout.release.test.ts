// Runs `update-pods` against a real API server and real controllers. The test reports the pods' status, as a kubelet would.
import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { until } from '../system/until.js'
import { type Kubectl, missingProgram, startKubernetes } from './kube-api.js'

const folder = join(projectRoot(), 'deploy', 'kubernetes')
const manifest = join(folder, 'ipam.yaml')
const timeout = 300_000
t.setTimeout(timeout)

/** An `unready` node is running, for example with a disk that hangs or is slow. */
type Health = 'ready' | 'unready' | 'down'

t.test(
  'a rollout never takes a pod that the quorum needs',
  { skip: missingProgram(), timeout },
  async t => {
    const directory = temporaryDirectory(t)
    const kubectl = await startKubernetes(t, directory)
    const setImage = (image: string) => kubectl('set', 'image', 'statefulset/ipam', `ipam=${image}`)
    const updatePods = async (readySeconds: number) => {
      const env = {
        PATH: process.env.PATH,
        HOME: directory,
        KUBECONFIG: join(directory, 'access'),
        IPAM_READY_SECONDS: String(readySeconds),
      }
      const { stdout } = await promisify(execFile)(join(folder, 'update-pods'), { env })
      return stdout.match(/(?<=^Replacing )ipam-\d/gm)
    }
    /** Runs the script while each new pod becomes ready. @returns the pods that it has replaced, in order */
    const updateSuccessfully = async (image: string) => {
      await setImage(image)
      const startPods = async () => {
        for (const pod of ['ipam-0', 'ipam-1', 'ipam-2'])
          await until(`${pod} is replaced`, async () => {
            const current = (await listImages(kubectl)).flatMap((each, at) =>
              each === image ? [at] : [],
            )
            for (const at of current) await report(kubectl, at, 'ready')
            return current.includes(Number(pod.at(-1)))
          })
      }
      const [replaced] = await Promise.all([updatePods(60), startPods()])
      return replaced
    }
    const reportAll = async (...healths: readonly Health[]) => {
      for (const [at, health] of healths.entries())
        await until(`ipam-${at} exists`, () => report(kubectl, at, health))
    }

    const earlierManifest = join(directory, 'earlier.yaml')
    writeFileSync(
      earlierManifest,
      readFileSync(manifest, 'utf8').replace(/^ *updateStrategy:.*$/m, ''),
    )
    await kubectl('apply', '-f', earlierManifest)
    await reportAll('ready', 'ready', 'ready')
    await t.rejects(
      updatePods(60),
      /kubectl patch/,
      'the script says how to turn rolling updates off',
    )
    await kubectl('apply', '-f', manifest)
    t.equal(await updatePods(60), null, 'an installation accepts the manifest, and no pod restarts')

    t.same(await updateSuccessfully('v2'), ['ipam-2', 'ipam-1', 'ipam-0'], 'a healthy cluster')

    await reportAll('unready', 'ready', 'ready')
    await setImage('mistyped')
    await t.rejects(updatePods(3), /Stopped waiting for ipam-0 to become ready/)
    t.same(await listImages(kubectl), ['mistyped', 'v2', 'v2'], 'only the failed pod is replaced')
    t.same(await updateSuccessfully('v3'), ['ipam-0', 'ipam-2', 'ipam-1'], 'the image is corrected')

    await reportAll('ready', 'unready', 'down')
    await setImage('v4')
    await t.rejects(updatePods(3), /Stopped waiting for ipam-1 ipam-2 to become ready/)
    t.same(await listImages(kubectl), ['v3', 'v3', 'v4'], 'the quorum may need a running pod')

    await reportAll('unready', 'unready', 'unready')
    await setImage('v5')
    await t.rejects(updatePods(3), /Stopped waiting for ipam-0 ipam-1 ipam-2 to become ready/)
    t.same(await listImages(kubectl), ['v5', 'v5', 'v5'], 'without a quorum, all pods are replaced')

    await reportAll('ready', 'ready', 'ready')
    await kubectl('patch', 'pdb/ipam', '-p', 'spec: { maxUnavailable: 0 }')
    await setImage('v6')
    await until('the budget is processed', async () => {
      return (
        (await kubectl('get', 'pdb/ipam', '-o', 'jsonpath={.status.observedGeneration}')) === '2'
      )
    })
    await t.rejects(updatePods(3), /Stopped waiting for the disruption budget/)
    t.same(await listImages(kubectl), ['v5', 'v5', 'v5'], 'the script respects the budget')
  },
)

/** A pod that is bound to no machine is deleted at once, but the controller needs a moment to recreate it. */
function listImages(kubectl: Kubectl): Promise<string[]> {
  return until('all pods exist', async () => {
    const text = await kubectl('get', 'pods', '-o', 'jsonpath={.items[*].spec.containers[0].image}')
    const images = text.split(' ')
    return images.length === 3 && images
  })
}

function report(kubectl: Kubectl, ordinal: number, health: Health): Promise<string> {
  const status = {
    phase: 'Running',
    conditions: [{ type: 'Ready', status: health === 'ready' ? 'True' : 'False' }],
    containerStatuses: [{ name: 'ipam', started: health !== 'down' }],
  }
  const patch = JSON.stringify({ status })
  return kubectl(
    'patch',
    `pod/ipam-${ordinal}`,
    '--subresource=status',
    '--type=merge',
    '-p',
    patch,
  )
}
