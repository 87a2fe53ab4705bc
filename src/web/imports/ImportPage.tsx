// The import flow: upload a file, preview the changes, fix refused rows, apply, and undo if needed.
import './import.css'
import type { ReactNode } from 'react'
import type { PageProps } from '../ui/route'
import { ImportDetails } from './ImportDetails'
import { ImportStart } from './ImportStart'

export function ImportPage({ subpath: importId }: PageProps): ReactNode {
  return importId === '' ? <ImportStart /> : <ImportDetails id={importId} />
}
