// Cluster-wide settings.

import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Entered } from '../api/request'
import type { Api } from '../api/types'
import { useData } from '../parts/useData'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'

export type SystemSettings = Api.SystemConfig

const settingsKey = ['settings']

/** @param isEnabled pass false for non-admins, who may not read the settings */
export const useSystemSettings = (isEnabled = true): SystemSettings | undefined =>
  useData(settingsKey, { path: '/api/system/config' }, isEnabled)

type Changes = Entered<Api.SystemConfigChange>

/** @throws Refusal */
export async function changeSettings(before: SystemSettings, changed: Changes): Promise<void> {
  const names = Object.keys(changed) as (keyof SystemSettings)[]
  if (names.length === 0) return
  const put = async (body: Changes): Promise<void> => {
    await call({ method: 'PUT', path: '/api/system/config', body: body as Api.SystemConfigChange })
    await queryClient.invalidateQueries({ queryKey: settingsKey })
  }
  await put(changed)
  const undo = () => put(Object.fromEntries(names.map(name => [name, before[name]])))
  // A password change cannot be undone, because the API never returns the old one.
  showNotice(t('settingsSaved'), 'smtp_password' in changed ? undefined : undo)
}

/** @returns the error message, or null if the mail was sent */
export async function sendTestMail(): Promise<string | null> {
  const result = await call({ method: 'POST', path: '/api/system/config/test' })
  return result.error_message
}
