// A slow, simple reference model of the ledger (the replicated state machine), written independently of the real rules.
// It judges who has which address or number: whether a request succeeds, what is chosen, what is free or on hold, and
// what expires. It predicts no warnings, no authors and no details of refusals; see model-agreement.ts.

import type { Command, Outcome, Request, Result } from '../../src/ledger/index.js'
import { chosen } from './model-choice.js'
import { ModelClaims } from './model-claims.js'
import { ModelConversions } from './model-conversions.js'
import { ModelCountries } from './model-countries.js'
import { ModelDeletions } from './model-deletions.js'
import { expire } from './model-expiry.js'
import { FormerMacs } from './model-former-macs.js'
import { ModelGrantCuts } from './model-grant-cuts.js'
import { ModelGrants } from './model-grants.js'
import { ModelHosts } from './model-hosts.js'
import { acknowledged, givenUp, leased, served, withdrawn } from './model-leases.js'
import { ModelMembers } from './model-members.js'
import { moved } from './model-moves.js'
import { letGo } from './model-names.js'
import { ModelNumbers } from './model-numbers.js'
import { ModelPairs } from './model-pairs.js'
import { allocated } from './model-placement.js'
import { ModelPools } from './model-pools.js'
import { ModelRanges } from './model-ranges.js'
import { resolved } from './model-references.js'
import { type Now, type Reason, Refused, refuse, type Verdict } from './model-refused.js'
import { ModelRegions } from './model-regions.js'
import { ModelReservations } from './model-reservations.js'
import { ModelReshaping } from './model-reshaping.js'
import { restored } from './model-restores.js'
import { ModelReversals } from './model-reversals.js'
import { ModelSightings } from './model-sightings.js'
import type { ModelSpace } from './model-space.js'
import { ModelSubnets } from './model-subnets.js'
import { ModelTags } from './model-tags.js'
import { ModelUsers } from './model-users.js'

type Of<Type extends Command['type']> = Extract<Command, { type: Type }>

export class Model {
  readonly members = new ModelMembers()
  /** The command being applied: its log index, time and caller. Shared with all parts of the model. */
  private readonly now: Now = {
    revision: 0,
    timeMs: 0,
    actor: '',
    userId: null,
    isAdmin: false,
  }
  private readonly claims = new ModelClaims(this.now)
  private readonly formerMacs = new FormerMacs(this.claims.space)
  readonly pools = new ModelPools(this.claims, this.now)
  readonly numbers = new ModelNumbers(this.claims.space, this.now)
  private readonly subnets = new ModelSubnets(this.claims, this.numbers, this.now)
  private readonly ranges = new ModelRanges(this.claims)
  readonly reservations = new ModelReservations(this.claims, this.now)
  private readonly sightings = new ModelSightings(this.claims, this.reservations)
  readonly users = new ModelUsers(this.now)
  private readonly grants = new ModelGrants(this.claims.space, this.now)
  private readonly grantCuts = new ModelGrantCuts(this.claims)
  private readonly reshaping = new ModelReshaping(this.claims)
  private readonly deletions = new ModelDeletions(this.claims)
  private readonly reversals = new ModelReversals(this.claims)
  readonly countries = new ModelCountries(this.now)
  readonly hosts = new ModelHosts(this.claims)
  readonly regions = new ModelRegions(this.claims, this, this.now)
  private readonly conversions = new ModelConversions(this.claims, this, this.now)
  readonly tags = new ModelTags(this.claims, this, this.now)
  /** Every outcome so far, by node id, process start and sequence number. */
  private readonly answers = new Map<string, Verdict>()
  /** By node id: its latest process start, and the lowest sequence number that still awaits a response. */
  private readonly sessions = new Map<number, { start: number; awaitedFrom: number }>()
  /** The idempotency keys seen so far. */
  private readonly keys = new Map<string, { requestHash: string; outcome: Verdict }>()

  private get nodeAddresses(): string[] {
    return [...this.space.wires.values()].flat()
  }

  get space(): ModelSpace {
    return this.claims.space
  }

  /**
   * @param told the real ledger's outcome, for a command that the model does not implement. The model still checks
   * permissions, retries and idempotency keys.
   */
  execute(
    request: Request,
    revision: number,
    timeMs: number,
    told: Outcome | null = null,
  ): Verdict {
    const { origin, principal } = request
    const userId = principal?.userId ?? origin.userId ?? null
    const isAdmin = this.users.isAdmin(userId)
    Object.assign(this.now, { revision, timeMs, actor: origin.actor, userId, isAdmin })
    const { nodeId, start } = request.session
    const name = `${nodeId}/${start}/${request.sequence}`
    const session = this.sessions.get(nodeId)
    if (session !== undefined && start < session.start) return this.refused('stale-request')
    const newer = session === undefined || start > session.start
    // Requests below `mark` were answered already, so they are stale. A restarted node begins again at 0.
    const mark = newer ? 0 : session.awaitedFrom
    if (request.sequence < mark) return this.refused('stale-request')
    const known = this.answers.get(name)
    if (known !== undefined) return known
    const awaitedFrom = Math.max(mark, request.awaitedFrom)
    this.sessions.set(nodeId, { start, awaitedFrom })
    if (request.sequence < awaitedFrom) return this.refused('stale-request')
    const outcome = this.keyed(request, told)
    this.answers.set(name, outcome)
    return outcome
  }

  /** Checks permissions and the idempotency key, then applies the command. */
  private keyed(request: Request, told: Outcome | null): Verdict {
    const { idempotency, command, principal } = request
    const refusal = this.users.refusal(principal, command)
    if (refusal !== null) return this.refused(refusal)
    const record = idempotency === null ? undefined : this.keys.get(idempotency.scopeHash)
    if (record !== undefined) {
      if (record.requestHash !== idempotency?.requestHash)
        return this.refused('idempotency-key-reused')
      return { ...record.outcome, revision: this.now.revision }
    }
    this.formerMacs.noteBefore(this.now)
    this.space.runningRevision = this.now.revision
    const outcome = told ?? this.outcome(() => this.decide(command))
    this.space.runningRevision = 0
    if (idempotency !== null) {
      this.keys.set(idempotency.scopeHash, { requestHash: idempotency.requestHash, outcome })
    }
    return outcome
  }

  private outcome(decide: () => Result): Verdict {
    const revisions = { revision: this.now.revision, originalRevision: this.now.revision }
    try {
      return { ...revisions, ok: true, result: decide() }
    } catch (error) {
      if (!(error instanceof Refused)) throw error
      return { ...revisions, ok: false, refusal: { code: error.code } }
    }
  }

  private refused(code: Reason): Verdict {
    return this.outcome(() => refuse(code))
  }

  /** A refused command changes nothing. */
  private decide(command: Command): Result {
    this.reversals.remember(command)
    const goBack = [this.claims.save(), this.numbers.save(), this.pools.save()]
    try {
      return this.grantCuts.around(command, () => this.decideRule(command))
    } catch (error) {
      for (const restore of goBack) restore()
      throw error
    }
  }

  private decideRule(command: Command): Result {
    const { claims } = this
    if ('among' in command && command.among)
      return chosen(claims, command, command.among, plain => this.decide(plain))
    if (this.users.isMember(this.now.userId)) this.grants.check(command)
    switch (command.type) {
      case 'genesis':
        // Founds the cluster with these members.
        this.members.found(command.members)
        return { type: 'none' }
      case 'member.add':
      case 'member.update':
      case 'member.remove':
      case 'member.keep':
      case 'member.set-voting':
      case 'member.forget':
        this.members.decide(command)
        return { type: 'none' }
      case 'network.create':
        return { type: 'network', network: claims.createNetwork(command) }
      case 'network.update':
        return { type: 'network', network: claims.updateNetwork(command) }
      case 'network.delete':
        return this.reshaping.delete(command)
      case 'allocation.create':
        return allocated(claims, command)
      case 'holder.release':
        return letGo(claims, command)
      case 'allocation.release':
        return { type: 'allocation', allocation: claims.release(command) }
      case 'allocation.restore':
        return { type: 'allocation', allocation: restored(claims, this.formerMacs, command) }
      case 'allocation.move':
        return { type: 'allocation', allocation: moved(claims, command) }
      case 'allocation.update':
        return { type: 'allocation', allocation: claims.update(command) }
      case 'allocation.renew':
        return { type: 'allocation', allocation: claims.renew(command) }
      case 'bulk':
        return this.bulk(command)
      case 'transaction':
        return { type: 'transaction', results: this.steps(command.steps) }
      case 'subnet.create':
        return { type: 'network', network: this.subnets.create(command) }
      case 'subnet.update':
        return { type: 'network', network: this.subnets.update(command) }
      case 'reservation.create':
        return { type: 'reservation', reservation: this.reservations.create(command) }
      case 'reservation.add':
        return this.reservations.add(command)
      case 'reservation.cancel':
        return { type: 'reservation', reservation: this.reservations.cancel(command) }
      case 'reservation.place':
        return { type: 'reservation', reservation: this.reservations.place(command) }
      case 'reservation.update':
        return { type: 'reservation', reservation: this.reservations.update(command) }
      case 'reservation.convert':
        return this.conversions.convert(command)
      case 'reservation.dismiss':
        return { type: 'reservation', reservation: this.reservations.dismiss(command) }
      case 'expire':
        return expire(claims, command)
      case 'sweep':
        // The model leaves no claims of deleted pools behind, so this batch of cleanup (`slice`) is always empty.
        return { type: 'slice', rows: 0, more: false }
      default:
        return this.decideShapes(command)
    }
  }

  private decideShapes(command: Command): Result {
    const { claims, ranges, reshaping } = this
    switch (command.type) {
      case 'vrf.create':
        return claims.createVrf(command)
      case 'network.resize':
        return reshaping.resize(command)
      case 'network.split':
        return reshaping.split(command)
      case 'network.merge':
        return reshaping.merge(command)
      case 'network.move':
        return reshaping.move(command)
      case 'site.delete':
        return this.deletions.deleteSite(command)
      case 'network.delete-with-contents':
        return this.deletions.deleteNetwork(command)
      case 'deletion.undo':
        return this.deletions.undo(command)
      case 'creation.undo':
      case 'merge.undo':
        return this.reversals.undo(command)
      case 'range.create':
        return { type: 'range', range: ranges.create(command) }
      case 'range.update':
        return { type: 'range', range: ranges.update(command) }
      case 'range.open':
        return { type: 'range', range: ranges.open(command) }
      case 'range.delete':
        return ranges.delete(command)
      case 'dhcp.set':
        return { type: 'network', network: served(claims, command) }
      case 'dhcp.lease':
        return {
          type: 'allocation',
          allocation: leased(claims, command, this.sightings, this.nodeAddresses),
        }
      case 'dhcp.promise':
        return { type: 'allocation', allocation: acknowledged(claims, command) }
      case 'dhcp.give-up':
        return { type: 'allocation', allocation: withdrawn(claims, command) }
      case 'dhcp.wires':
        this.space.wires.set(command.nodeId, command.addresses)
        return { type: 'none' }
      case 'dhcp.end':
        return { type: 'allocation', allocation: givenUp(claims, command) }
      case 'sightings.record':
        return this.sightings.record(command)
      case 'sightings.forget':
        return this.sightings.forget()
      case 'sightings.sweep':
        return this.sightings.sweep()
      default:
        return this.decidePools(command)
    }
  }

  private decidePools(command: Command): Result {
    const { numbers, pools } = this
    switch (command.type) {
      case 'pool.create':
        return pools.create(command)
      case 'pool.update':
        return pools.update(command)
      case 'pool.delete':
        return pools.delete(command)
      case 'block.allocate':
        return pools.allocate(command)
      case 'block.release':
        return pools.release(command)
      case 'number-pool.create':
        return numbers.create(command)
      case 'number-pool.update':
        return numbers.update(command)
      case 'number-pool.delete':
        return numbers.delete(command)
      case 'number.allocate':
        return numbers.allocate(command)
      case 'number.release':
        return numbers.release(command)
      default:
        return this.decideUsers(command)
    }
  }

  private decideUsers(command: Command): Result {
    const { users } = this
    switch (command.type) {
      case 'user.bootstrap':
        return users.bootstrap(command)
      case 'user.create':
        return users.create(command)
      case 'user.update':
        return users.update(command)
      case 'grant.create':
        return this.grants.create(command)
      case 'user.delete':
        return users.delete(command)
      default:
        return this.decideRegions(command)
    }
  }

  private decideRegions(command: Command): Result {
    const { countries, hosts, regions, tags } = this
    switch (command.type) {
      case 'country.create':
        return countries.create(command)
      case 'country.update':
        return countries.update(command)
      case 'country.delete':
        return countries.delete(command)
      case 'region.create':
        return regions.create(command)
      case 'region.update':
        return regions.update(command)
      case 'region.retire':
        return regions.retire(command)
      case 'hosts.create':
        return hosts.create(command)
      case 'host.update':
        return hosts.update(command)
      case 'tags.apply':
        return tags.apply(command)
      case 'job.create':
        return tags.create(command)
      case 'job.advance':
        return tags.advance(command)
      default:
        throw new Error(`the model does not know ${command.type}`)
    }
  }

  private bulk(command: Of<'bulk'>): Result {
    const allocations = this.steps(command.steps).flatMap(result =>
      result.type === 'allocation' ? [result.allocation] : [],
    )
    return { type: 'bulk', allocations }
  }

  private steps(steps: Of<'transaction'>['steps']): Result[] {
    const results: Result[] = []
    const pairs = new ModelPairs(this.claims, this.numbers, plain => this.decide(plain))
    for (const [step, one] of steps.entries()) {
      // `resolved` replaces references to earlier steps with their results.
      results.push(pairs.decide(resolved(one, results), steps[step + 1]))
    }
    return results
  }
}
