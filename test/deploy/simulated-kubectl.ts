// Simulates the `kubectl` commands of docs/operate/kubernetes.md. The real kubectl applies `patch` and `set` to local
// files. The other commands, the StatefulSet controller and the kubelet are simulated.
import { execFileSync } from 'node:child_process'
import { createHash, randomUUID } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseAllDocuments } from 'yaml'
import type { Container } from './container.js'
import type { ContainerLab, ContainerSpec, Invocation } from './container-lab.js'

export const PODS = ['ipam-0', 'ipam-1', 'ipam-2']
const STATEFUL_SET = 'statefulset/ipam'

type Named = { readonly name: string }
type PodContainer = {
  readonly image: string
  readonly command: readonly string[]
  readonly env: readonly (Named & { readonly value?: string })[]
  readonly volumeMounts: readonly (Named & { readonly mountPath: string })[]
}
type Source = { readonly configMap?: Named; readonly secret?: Named }
type Volume = Named & {
  readonly persistentVolumeClaim?: { readonly claimName: string }
  readonly projected?: { readonly sources: readonly Source[] }
}
type PodSpec = {
  readonly initContainers?: readonly PodContainer[]
  readonly containers: readonly [PodContainer]
  readonly volumes: readonly Volume[]
}
type Resource = {
  readonly kind: string
  readonly metadata: Named
  readonly data?: { readonly [key: string]: string }
  readonly spec: PodSpec & { readonly template: { readonly spec: PodSpec } }
}
type Pod = { readonly revision: string; readonly spec: ContainerSpec; readonly process: Container }

export class SimulatedKubectl {
  readonly #resources = new Map<string, Resource>()
  readonly #pods = new Map<string, Pod>()
  readonly #lab: ContainerLab
  #restartCount = 0
  #replicas = 0

  constructor(lab: ContainerLab) {
    this.#lab = lab
  }

  async call({ args, inputFile }: Invocation): Promise<string | Buffer> {
    const is = (prefix: string) => args.join(' ').startsWith(prefix)
    if (is('exec ')) return this.#exec(args, inputFile)
    if (is(`get ${STATEFUL_SET} `)) return this.#getStatefulSet(args.at(-1) ?? '')
    if (is('get pods -l app=ipam ')) return this.#getPods(args.at(-1) ?? '')
    if (is('patch ') || is('set ')) this.#edit(args)
    else if (is('create -f -')) await this.create(readFileSync(inputFile, 'utf8'))
    else if (is('delete pod/')) await this.#delete(args[1]?.slice('pod/'.length) ?? '')
    else if (is(`scale ${STATEFUL_SET} --replicas=`))
      await this.#scale(Number(args[2]?.split('=')[1]))
    else if (is(`rollout restart ${STATEFUL_SET}`)) this.#restartCount++
    else if (is('create --raw ')) await this.#evict(args[2] ?? '')
    // Pods are created and deleted synchronously here, so `wait` has nothing to wait for.
    else if (!is('wait ')) throw new Error(`not simulated: kubectl ${args.join(' ')}`)
    return ''
  }

  async create(manifests: string): Promise<void> {
    for (const document of parseAllDocuments(manifests)) {
      const resource = document.toJS() as Resource
      const { kind, metadata, spec } = resource
      this.#resources.set(`${kind.toLowerCase()}/${metadata.name}`, resource)
      if (kind === 'Pod') await this.#start(metadata.name, spec)
      if (kind === 'StatefulSet') await this.#scale(PODS.length)
    }
  }

  get #template(): PodSpec {
    return (this.#resources.get(STATEFUL_SET) as Resource).spec.template.spec
  }

  get #revision(): string {
    return createHash('sha256')
      .update(JSON.stringify([this.#template, this.#restartCount]))
      .digest('hex')
  }

  #getStatefulSet(format: string): string {
    const patch = JSON.stringify({
      metadata: { namespace: 'default', generation: 1 },
      spec: { replicas: this.#replicas },
      status: { observedGeneration: 1, updateRevision: this.#revision },
    })
    const statefulSet = this.#resources.get(STATEFUL_SET)
    return this.#runLocally(statefulSet, ['patch', '-p', patch, '-o', format])
  }

  /** kubectl prints local files one resource at a time, so the format's loop over the items runs here. */
  async #getPods(format: string): Promise<string> {
    const itemFormat = format.replace('{range .items[*]}', '').replace('{end}', '')
    let output = ''
    for (const [name, { revision, spec }] of this.#pods) {
      const readiness = await this.#lab.curl(spec.slot, '/readyz').then(
        () => 'True',
        () => 'False',
      )
      const pod = {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name, labels: { 'controller-revision-hash': revision } },
        status: {
          conditions: [{ type: 'Ready', status: readiness }],
          containerStatuses: [{ name: 'ipam', started: true }],
        },
      }
      output += this.#runLocally(pod, ['patch', '-p', '{}', '-o', itemFormat])
    }
    return output
  }

  #exec(args: readonly string[], inputFile: string): Promise<Buffer> {
    const separator = args.indexOf('--')
    const pod = this.#pods.get(args[separator - 1] ?? '')
    if (pod === undefined) throw new Error(`pod ${args[separator - 1]} not found`)
    return this.#lab.run({ ...pod.spec, command: args.slice(separator + 1) }, inputFile)
  }

  #edit(args: readonly string[]): void {
    const name = args.find(arg => this.#resources.has(arg)) ?? ''
    const edited = this.#runLocally(this.#resources.get(name), [
      ...args.filter(arg => arg !== name),
      '-o',
      'json',
    ])
    // `set image` prints nothing if nothing changes.
    if (edited !== '') this.#resources.set(name, JSON.parse(edited))
  }

  /** kubectl gets no network and an empty home directory, so that it cannot reach a real cluster. */
  #runLocally(resource: object | undefined, args: readonly string[]): string {
    const home = this.#lab.directory('kubectl')
    const file = join(home, 'resource.json')
    writeFileSync(file, JSON.stringify(resource))
    const command = ['--net', 'kubectl', ...args, '--local', '-f', file]
    return String(execFileSync('unshare', command, { env: { PATH: process.env.PATH, HOME: home } }))
  }

  async #scale(replicas: number): Promise<void> {
    this.#replicas = replicas
    await Promise.all(PODS.slice(replicas).map(name => this.#stop(name)))
    for (const name of PODS.slice(0, replicas))
      if (!this.#pods.has(name)) await this.#start(name, this.#template)
  }

  async #evict(path: string): Promise<void> {
    const name = PODS.find(pod => path === `/api/v1/namespaces/default/pods/${pod}/eviction`)
    if (name === undefined) throw new Error(`not simulated: POST ${path}`)
    await this.#delete(name)
  }

  /** A pod of the StatefulSet comes back with the current template. */
  async #delete(name: string): Promise<void> {
    await this.#stop(name)
    await this.#scale(this.#replicas)
  }

  async #stop(name: string): Promise<void> {
    await this.#pods.get(name)?.process.stop()
    this.#pods.delete(name)
  }

  async #start(podName: string, pod: PodSpec): Promise<void> {
    if (this.#pods.has(podName)) throw new Error(`pod ${podName} already exists`)
    const specOf = ({ image, command, env, volumeMounts }: PodContainer): ContainerSpec => ({
      image,
      command,
      slot: Math.max(0, PODS.indexOf(podName)),
      // The only variable without a literal value is the pod's name.
      environment: Object.fromEntries(env.map(({ name, value }) => [name, value ?? podName])),
      mounts: volumeMounts.flatMap(({ name, mountPath }) => {
        const volume = pod.volumes.find(each => each.name === name)
        if (volume?.projected)
          return ['--ro-bind', this.#project(volume.projected.sources), mountPath]
        const claim = volume?.persistentVolumeClaim?.claimName ?? `${name}-${podName}`
        return ['--bind', this.#lab.directory(`volumes/${claim}`), mountPath]
      }),
    })
    for (const container of pod.initContainers ?? []) await this.#lab.run(specOf(container))
    const spec = specOf(pod.containers[0])
    this.#pods.set(podName, { revision: this.#revision, spec, process: this.#lab.start(spec) })
  }

  /** @returns a new directory with a file for each key of the sources */
  #project(sources: readonly Source[]): string {
    const directory = this.#lab.directory(`projected/${randomUUID()}`)
    for (const { configMap, secret } of sources) {
      const name = secret ? `secret/${secret.name}` : `configmap/${configMap?.name}`
      const encoding = secret ? 'base64' : 'utf8'
      for (const [key, value] of Object.entries(this.#resources.get(name)?.data ?? {}))
        writeFileSync(join(directory, key), value, { encoding, mode: 0o440 })
    }
    return directory
  }
}
