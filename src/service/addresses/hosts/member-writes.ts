// Predicts whether the ledger's `guardHosts` would refuse a member's command, from the command types that it knows. Up
// to command version 19 the ledger has no such check, so this prediction is what protects the inventory. From version
// 20 it only answers ahead of the ledger: for previews, and for an import before its first step has run.
import {
  ansibleSettingsIn,
  type Command,
  type CustomFieldChanges,
  type CustomFields,
  checkSettingsDefined,
  HOST_GUARD_VERSION,
  HostNameRule,
  type Refusal,
  rolePermissions,
  type SettingWrite,
  TakeoverCheck,
} from '../../../ledger/index.js'
import type { Access } from '../../access.js'
import { iterateChangesOf } from '../../history/undo/reads.js'
import { visitInSlices } from '../../time-slicer.js'
import type { View } from '../../view.js'
import { AddressForecast, addressIdOf, mayChangeName } from './address-forecast.js'
import { hasStoredSteps, type Step, stepsOf } from './command-steps.js'

type RefusedStep = { readonly step: number; readonly refusal: Refusal }

export class MemberWrites {
  private constructor(
    private readonly access: Access,
    private readonly userId: number,
  ) {}

  /** null for admins and managers, even with a narrowed token, and where anonymous callers may write. */
  static of(access: Access): MemberWrites | null {
    const { caller, isOpen, service } = access
    if (caller === null || isOpen) return null
    const { id, role } = service.identities.user(caller.user.id) ?? caller.user
    return rolePermissions[role].has('update') ? null : new MemberWrites(access, id)
  }

  /** A stored import runs with the rights of the user who uploaded it, even if an admin applies it. */
  static ofCommand(access: Access, command: Command): MemberWrites | null {
    const own = MemberWrites.of(access)
    if (own !== null || command.type !== 'import.apply' || access.isOpen) return own
    const { internal, identities } = access.service
    const authorId = internal.store.reads.imports.import(command.uid)?.userId ?? null
    const author = authorId === null ? null : identities.user(authorId)
    if (!author || rolePermissions[author.role].has('update')) return null
    return new MemberWrites(access, author.id)
  }

  /** Whether the ledger itself refuses the whole command, so that nothing needs to be predicted. */
  isJudgedByLedger(command: Command): boolean {
    const version = this.#view.reads.cluster()?.commandVersion ?? 1
    return version >= HOST_GUARD_VERSION && !runsImport(command)
  }

  /** False for most commands, which can then be proposed without a read. */
  needsCheck(command: Step): boolean {
    if (command.type === 'bulk' || command.type === 'transaction')
      return command.steps.some(step => this.needsCheck(step))
    if (hasStoredSteps(command) || ansibleSettingsIn(addressFieldsIn(command)).length > 0)
      return true
    return mayChangeName(command, this.#view.reads)
  }

  /** Call `access.read` first. */
  async checkCommand(command: Command): Promise<Refusal | null> {
    let refusal: Refusal | null = null
    const findings = this.#findingsOf(command)
    function* untilRefused(): Generator<null> {
      refusal = yield* findings
    }
    await visitInSlices(this.access, untilRefused(), () => {})
    return refusal
  }

  /** For one row of an import. */
  checkStep(step: Step): Refusal | null {
    const checking = this.#checkTogether([step])
    let next = checking.next()
    while (!next.done) next = checking.next()
    return next.value?.refusal ?? null
  }

  /** Unscoped, because the host that needs protection is usually hidden from the member. */
  get #view(): View {
    return this.access.service.internal.store
  }

  *#findingsOf(command: Command): Generator<null, Refusal | null> {
    const steps = stepsOf(command, this.#view, this.userId)
    // An import is not atomic, so any of its steps may be the last that takes effect.
    if (runsImport(command)) {
      for (const step of steps) {
        const refusal = step && this.checkStep(step)
        if (refusal !== null) return refusal
        yield null
      }
      return null
    }
    const refused = yield* this.#checkTogether(steps)
    if (refused === null) return null
    const isBatch = command.type === 'bulk' || command.type === 'transaction'
    return isBatch ? { code: 'step-refused', ...refused } : refused.refusal
  }

  /** Checks steps that apply atomically, by the state in which they leave each address. Yields where it may pause. */
  *#checkTogether(steps: Iterable<Step | null>): Generator<null, RefusedStep | null> {
    const forecast = new AddressForecast(this.#view)
    let index = 0
    for (const step of steps) {
      yield null
      if (step === null) continue
      const refusal = this.#checkSettings(step) ?? this.#checkTarget(step, forecast)
      if (refusal !== null) return { step: index, refusal }
      yield* forecast.apply(step, index)
      index += 1
    }
    const takeover = new TakeoverCheck(new HostNameRule(() => this.#view.reads), this.userId, {
      changesOf: revision => iterateChangesOf(this.#view, revision),
      replaced: new Map(),
    })
    for (const change of forecast.changes()) {
      yield null
      const refusal =
        this.#checkFields(change.returningFields, 'restore') ?? (yield* takeover.check(change))
      if (refusal === null) continue
      // The refusal would reveal the name or a field of an address that the member may not see.
      const { id } = change.before
      const isHidden = this.access.view.reads.allocation(id) === null
      return {
        step: change.step,
        refusal: isHidden ? { code: 'allocation-not-found', id } : refusal,
      }
    }
    return null
  }

  /**
   * Refuses an id that the caller cannot see yet. Otherwise, a step could escape the checks by guessing the id that an
   * earlier step of the same command will assign.
   */
  #checkTarget(step: Step, forecast: AddressForecast): Refusal | null {
    const { reads } = this.access.view
    if (step.type === 'network.move' && reads.network(step.id) === null)
      return { code: 'network-not-found', id: step.id }
    const id = forecast.hasMoved ? addressIdOf(step) : null
    return id !== null && reads.allocation(id) === null
      ? { code: 'allocation-not-found', id }
      : null
  }

  #checkSettings(step: Step): Refusal | null {
    if (step.type === 'reservation.restore') {
      const fields = this.#view.reads.reservation(step.id)?.details?.customFields
      return this.#checkFields(fields, 'restore')
    }
    // Forms and Terraform send unchanged values back.
    const changed = ansibleSettingsIn(addressFieldsIn(step)).filter(
      ([name, value]) => this.#storedFieldsOf(step)?.[name] !== value,
    )
    return this.#checkFields(Object.fromEntries(changed), 'set')
  }

  #checkFields(fields: CustomFieldChanges | undefined, write: SettingWrite): Refusal | null {
    return checkSettingsDefined(this.#view.reads.catalogue(), ansibleSettingsIn(fields), write)
  }

  /** The values of an ended address do not count as stored, because setting them again would bring them back. */
  #storedFieldsOf(step: Step): CustomFields | undefined {
    const { reads } = this.access.view
    if (step.type === 'allocation.update' || step.type === 'host.update') {
      const address = reads.allocation(step.id)
      return address?.status === 'allocated' ? address.details?.customFields : undefined
    }
    if (step.type === 'reservation.update' || step.type === 'reservation.convert')
      return reads.reservation(step.id)?.details?.customFields
    return undefined
  }
}

function runsImport({ type }: Command): boolean {
  return type === 'import.apply' || type === 'import.undo'
}

/** A reservation's fields count too, because the address that is allocated from it inherits them. */
function addressFieldsIn(step: Step): CustomFieldChanges | undefined {
  switch (step.type) {
    case 'allocation.update':
    case 'host.update':
    case 'reservation.update':
      return step.set.customFields
    case 'reservation.create':
    case 'reservation.add':
    case 'reservation.place':
      return step.details?.customFields
    case 'reservation.convert':
      return 'host' in step.to ? step.to.host.facts.customFields : undefined
    case 'allocation.create':
    case 'block.place':
    case 'hosts.create':
      return step.facts?.customFields
    default:
      return undefined
  }
}
