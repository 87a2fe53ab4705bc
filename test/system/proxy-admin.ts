// Through a proxy, backups and changes of members need an admin's token, even where sign-in is optional.
import { signIn } from './signed-in.js'
import { until } from './until.js'

export const adminEnvironment = { IPAM_ADMIN_PASSWORD: 'only for this test' }

/** For a cluster that was started with `adminEnvironment`. Waits until its leader has made the admin. */
export async function adminToken(url: string): Promise<string> {
  const admin = { username: 'admin', password: adminEnvironment.IPAM_ADMIN_PASSWORD }
  let token = ''
  await until('the admin can sign in', async () => {
    token = await signIn(url, admin).catch(() => '')
    return token !== ''
  })
  return token
}
