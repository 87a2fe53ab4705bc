// A custom field such as `ansible_connection` becomes a setting of Ansible through its inventory. A team member may
// therefore write one only if an admin has defined it.
import type { CustomFieldChanges } from '../../declarations/image.js'
import type { CatalogueView } from '../../features/catalogue/catalogue.js'
import { invalid } from '../decision.js'
import type { Refusal } from '../outcomes.js'

const SETTING_PREFIX = 'ansible_'
const REASONS = {
  set: 'is an Ansible setting, which you can set only after an admin has defined this custom field for addresses',
  restore:
    'is an Ansible setting that is not defined for addresses, so only an admin or manager can restore it',
}

export type AnsibleSetting = [name: string, value: CustomFieldChanges[string]]
export type SettingWrite = keyof typeof REASONS

/** Removing a setting is always allowed, so null values are left out. */
export function ansibleSettingsIn(fields: CustomFieldChanges | undefined): AnsibleSetting[] {
  return Object.entries(fields ?? {}).filter(
    ([name, value]) => name.startsWith(SETTING_PREFIX) && value !== null,
  )
}

/** Refuses the first of the settings that is not defined for addresses. */
export function checkSettingsDefined(
  catalogue: CatalogueView,
  settings: readonly AnsibleSetting[],
  write: SettingWrite,
): Refusal | null {
  for (const [name, value] of settings)
    if (catalogue.customFieldNamed('ip', name) === null)
      return invalid(`custom_fields.${name}`, value, REASONS[write]).refusal
  return null
}
