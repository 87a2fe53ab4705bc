import { useSession } from '../api/session'
import type { Permission } from '../api/types'

/** Unlike `useHasPermission`, this is false without a user, because the routes under /api need one even on an open node. */
export const useUserHas = (permission: Permission): boolean =>
  useSession()?.user?.permissions.includes(permission) ?? false
