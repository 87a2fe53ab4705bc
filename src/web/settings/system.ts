// Cluster-wide settings.

import { Action } from '../api/action'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Entered } from '../api/request'
import type { Api } from '../api/types'
import { announce } from '../parts/announce'
import { useData } from '../parts/useData'
import type { Edit } from '../parts/useEdit'
import { t } from '../ui/i18n'

export type SystemSettings = Api.SystemConfig

const settingsKey = ['settings']

/** @param isEnabled pass false for non-admins, who may not read the settings */
export const useSystemSettings = (isEnabled = true): SystemSettings | undefined =>
  useData(settingsKey, { path: '/api/system/config' }, isEnabled)

type Changes = Entered<Api.SystemConfigChange>

/** @throws Refusal */
export async function changeSettings(
  changed: Changes,
  { ifMatch }: Edit<SystemSettings>,
): Promise<void> {
  const action = new Action()
  const body = changed as Api.SystemConfigChange
  await call({ method: 'PUT', path: '/api/system/config', body }, { action, ifMatch })
  await queryClient.invalidateQueries({ queryKey: settingsKey })
  announce(action, t('settingsSaved'))
}

/** @returns the error message, or null if the mail was sent */
export async function sendTestMail(): Promise<string | null> {
  const result = await call({ method: 'POST', path: '/api/system/config/test' })
  return result.error_message
}
