// A cluster in virtual time whose nodes compare their states.
import { StateComparison } from '../../../src/effects/index.js'
import type { SliceProgress, StateSlice } from '../../../src/lib/index.js'
import { openSerializedDatabase } from '../../../src/store/open.js'
import { allocate, GatewayCluster, type GatewayNode } from '../../support/gateway-cluster.js'
import { COARSE_TICKS, slowMainTimers } from './long-ticks.js'

export const EVERY_MS = 1000
const SLICE_ROWS = 2
/** For clusters that compare rarely, and so run for minutes. */
const LONG_TICKS = {
  driver: { tickMs: 250, stallTicksMax: 2 },
  core: { heartbeatTicks: 1, electionTicks: 4 },
}

export class ComparingCluster {
  readonly cluster: GatewayCluster
  /** By node id: the log index at which the node was found to differ. */
  readonly diverged = new Map<number, number>()
  /** By node id: the log index of its latest comparison. */
  readonly comparedAt = new Map<number, number>()
  readonly comparisons = new Map<number, StateComparison>()
  /** The schema version by node id; the default is 1. */
  readonly schemas = new Map<number, number>()
  /** By node id: when it last asked for a comparison. It survives a restart. */
  readonly #askedMs = new Map<number, number>()
  /** The nodes whose own check has found damage. */
  readonly knownDamaged = new Set<number>()
  readonly progress = new Map<number, SliceProgress>()
  /** Runs with each hash, and may delay it or make it fail. */
  onHash: (nodeId: number, slice?: StateSlice) => Promise<void> | undefined = () => undefined
  mismatches = 0
  hashCount = 0
  networkId = 0

  constructor(
    readonly everyMs = EVERY_MS,
    nodeIds = [1, 2, 3],
  ) {
    const ticks = everyMs > EVERY_MS ? LONG_TICKS : COARSE_TICKS
    this.cluster = new GatewayCluster({ seed: 7, nodeIds, ...ticks })
  }

  async begin(): Promise<this> {
    this.networkId = (await this.cluster.begin('10.0.0.0/16')).networkId
    for (const node of this.cluster.nodes) this.startComparison(node)
    return this
  }

  /** Starts the state comparison on a node, as the server does at each start. */
  startComparison(node: GatewayNode): void {
    const { nodeId, driver, process, record } = node
    if (this.everyMs > EVERY_MS) slowMainTimers(node.mainThread, LONG_TICKS.driver.tickMs)
    const comparison = new StateComparison(
      {
        nodeId,
        schema: this.schemas.get(nodeId) ?? 1,
        everyMs: this.everyMs,
        answerMs: this.everyMs / 2,
        sliceRows: SLICE_ROWS,
      },
      {
        raft: driver,
        progress: this.progress.get(nodeId) ?? null,
        recordProgress: progress => this.progress.set(nodeId, progress),
        hashAt: async (index, slice) => {
          this.hashCount++
          const hashing = node.store.hashAt(index, slice)
          await this.onHash(nodeId, slice)
          return hashing
        },
        findsDamage: async () => {
          if (!this.knownDamaged.has(nodeId)) return false
          // The check ends after the hash.
          await new Promise<void>(resolve => process.after(EVERY_MS / 4, resolve))
          return true
        },
        lastAskedMs: this.#askedMs.get(nodeId) ?? null,
        recordAsked: async wallMs => Boolean(this.#askedMs.set(nodeId, wallMs)),
        clock: process,
        log: record.log,
        metrics: {
          compared: index => this.comparedAt.set(nodeId, index),
          mismatch: () => {
            this.mismatches++
          },
        },
        onDiverged: index => this.diverged.set(nodeId, index),
      },
    )
    this.comparisons.set(nodeId, comparison)
    const { gateway } = node
    const onFrame = gateway.onFrame.bind(gateway)
    gateway.onFrame = (from, bytes) => {
      if (!this.comparisons.get(nodeId)?.onFrame(from, bytes)) onFrame(from, bytes)
    }
  }

  /** Restarts the node with a row altered, as by a broken disk or a bug. */
  async corrupt(
    node: GatewayNode,
    sql = "UPDATE claims SET hostname = 'other' WHERE id = 1",
  ): Promise<void> {
    const db = openSerializedDatabase(node.store.serialize(), 1 << 20)
    db.exec(sql)
    const image = db.serialize()
    db.close()
    await this.restart(node, image)
  }

  async stop(node: GatewayNode, image = node.store.serialize()): Promise<void> {
    this.comparisons.get(node.nodeId)?.close()
    await node.crash(image)
  }

  async restart(node: GatewayNode, image?: Uint8Array): Promise<void> {
    await this.stop(node, image)
    await node.start()
    this.startComparison(node)
  }

  async write(count: number): Promise<void> {
    for (let at = 0; at < count; at++) {
      const node = this.cluster.nodes[at % 3] as GatewayNode
      await this.cluster.runUntilSettled(node.submit(allocate(this.networkId, `host-${at}`)))
    }
  }
}
