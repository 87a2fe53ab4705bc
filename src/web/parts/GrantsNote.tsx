import type { ReactNode } from 'react'
import { useSession } from '../api/session'
import { t } from '../ui/i18n'

/** Follows a "not found" for whoever sees only a part of the plan. It is the same whether or not the thing exists. */
export function GrantsNote(): ReactNode {
  return useSession()?.confined && ` ${t('onlyGranted')}`
}
