// Predicts whether the ledger's `guardHosts` would refuse a step of a member's import, so that the import or its undo
// can be refused before any step has run. A rehearsal could tell as well, but it needs a copy of the database, for
// which a node may have no room.
import {
  type Allocation,
  ansibleSettingsIn,
  type CustomFieldChanges,
  checkSettingsDefined,
  currentVrfId,
  type HostChange,
  HostNameRule,
  isImportedLease,
  type Refusal,
  rolePermissions,
  type SettingWrite,
  TakeoverCheck,
} from '../../../ledger/index.js'
import type { Access } from '../../access.js'
import { iterateChangesOf, lookupOf } from '../../history/undo/reads.js'
import { visitInSlices } from '../../time-slicer.js'
import type { View } from '../../view.js'
import { type ImportRun, type Step, stepsOf } from './import-steps.js'

export class MemberImports {
  private constructor(
    private readonly access: Access,
    private readonly userId: number,
  ) {}

  /** null for admins and managers, even with a narrowed token, and for anonymous callers. */
  static of(access: Access): MemberImports | null {
    const { caller, service } = access
    if (caller === null) return null
    const { id, role } = service.identities.user(caller.user.id) ?? caller.user
    return rolePermissions[role].has('update') ? null : new MemberImports(access, id)
  }

  /** A stored import runs with the rights of the user who uploaded it, even if an admin applies it. */
  static ofCommand(access: Access, command: ImportRun): MemberImports | null {
    const own = MemberImports.of(access)
    if (own !== null || command.type !== 'import.apply') return own
    const { internal, identities } = access.service
    const authorId = internal.store.reads.imports.import(command.uid)?.userId ?? null
    const author = authorId === null ? null : identities.user(authorId)
    if (!author || rolePermissions[author.role].has('update')) return null
    return new MemberImports(access, author.id)
  }

  /** Call `access.read` first. An import is not atomic, so each step is checked as if it were the only one. */
  async checkCommand(command: ImportRun): Promise<Refusal | null> {
    let refusal: Refusal | null = null
    const steps = stepsOf(command, this.#view.reads, this.userId)
    function* untilRefused(checks: MemberImports): Generator<null> {
      for (const step of steps) {
        refusal = step && checks.checkStep(step)
        if (refusal !== null) return
        yield null
      }
    }
    await visitInSlices(this.access, untilRefused(this), () => {})
    return refusal
  }

  checkStep(step: Step): Refusal | null {
    return this.#checkSettings(step) ?? this.#checkAddress(step)
  }

  /** Unscoped, because the host that needs protection is usually hidden from the member. */
  get #view(): View {
    return this.access.service.internal.store
  }

  /** Checks a step that restores or edits an existing address. */
  #checkAddress(step: Step): Refusal | null {
    if (step.type !== 'allocation.restore' && step.type !== 'allocation.update') return null
    const before = this.#view.reads.allocation(step.id)
    if (before === null) return null
    const refusal =
      step.type === 'allocation.update'
        ? this.#checkEdit(before, step.set.hostname)
        : this.#checkRestore(before)
    // The refusal would reveal the name or a field of an address that the member may not see.
    const isHidden = refusal !== null && this.access.view.reads.allocation(step.id) === null
    return isHidden ? { code: 'allocation-not-found', id: step.id } : refusal
  }

  #checkEdit(before: Allocation, hostname: string | null | undefined): Refusal | null {
    const live = this.#asLive(before)
    if (hostname === undefined && !isImportedLease(live)) return null
    // The details are dropped because an edit may lift what kept the name out of the inventory.
    const after = { ...live, details: null, ...(hostname !== undefined && { hostname }) }
    return this.#checkName({ before, after, isRenamed: true })
  }

  #checkRestore(before: Allocation): Refusal | null {
    if (before.status === 'allocated') return null
    return (
      this.#checkFields(before.details?.customFields, 'restore') ??
      this.#checkName({ before, after: this.#asLive(before), isRenamed: false })
    )
  }

  /** An ended address returns in the VRF that its network is in now. */
  #asLive(address: Allocation): Allocation {
    if (address.status === 'allocated') return address
    const vrfId = currentVrfId(lookupOf(this.#view), address) ?? address.vrfId
    return { ...address, status: 'allocated', vrfId }
  }

  #checkName(change: HostChange): Refusal | null {
    const version = this.#view.reads.cluster()?.commandVersion ?? 1
    const rule = new HostNameRule(() => this.#view.reads)
    const takeover = new TakeoverCheck(rule, this.userId, version, {
      changesOf: revision => iterateChangesOf(this.#view, revision),
      replaced: new Map(),
    })
    const checking = takeover.check(change)
    let next = checking.next()
    while (!next.done) next = checking.next()
    return next.value
  }

  #checkSettings(step: Step): Refusal | null {
    if (step.type === 'reservation.restore') {
      const fields = this.#view.reads.reservation(step.id)?.details?.customFields
      return this.#checkFields(fields, 'restore')
    }
    // A file may repeat the stored values.
    const changed = ansibleSettingsIn(addressFieldsIn(step)).filter(
      ([name, value]) => this.#storedFieldsOf(step)?.[name] !== value,
    )
    return this.#checkFields(Object.fromEntries(changed), 'set')
  }

  #checkFields(fields: CustomFieldChanges | undefined, write: SettingWrite): Refusal | null {
    return checkSettingsDefined(this.#view.reads.catalogue(), ansibleSettingsIn(fields), write)
  }

  /** The values of an ended address do not count as stored, because setting them again would bring them back. */
  #storedFieldsOf(step: Step): CustomFieldChanges | undefined {
    const { reads } = this.access.view
    if (step.type === 'reservation.update') return reads.reservation(step.id)?.details?.customFields
    if (step.type !== 'allocation.update') return undefined
    const address = reads.allocation(step.id)
    return address?.status === 'allocated' ? address.details?.customFields : undefined
  }
}

/** A reservation's fields count too, because the address that is allocated from it inherits them. */
function addressFieldsIn(step: Step): CustomFieldChanges | undefined {
  switch (step.type) {
    case 'allocation.update':
    case 'reservation.update':
      return step.set.customFields
    case 'reservation.add':
      return step.details?.customFields
    case 'allocation.create':
    case 'block.place':
      return step.facts?.customFields
    default:
      return undefined
  }
}
