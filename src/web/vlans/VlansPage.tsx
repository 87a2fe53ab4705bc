import type { ReactNode } from 'react'

export function VlansPage(): ReactNode {
  return null
}
