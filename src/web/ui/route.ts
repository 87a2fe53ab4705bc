// Client-side routing, relative to the console's base URL.
import { useEffect, useState } from 'react'
import { makeStore } from '../api/store'

/** The current location within the console. */
export type Place = {
  /** Without the base: "", "overview", "networks/net-5". */
  readonly path: string
  readonly query: URLSearchParams
}

export type PageProps = {
  /** The path after the page's own segment: "hooks/5" in "settings/hooks/5". */
  readonly subpath: string
}

const base = new URL(document.baseURI).pathname
/** Where the VRFs were up to release 1.6. Bookmarks still lead there. */
const FORMER_VRFS_PATH = /^settings\/(?=vrfs(?:\/|$))/

function readLocation(): Place {
  const path = location.pathname.slice(base.length).replace(FORMER_VRFS_PATH, '')
  if (location.pathname === `${base}settings/${path}`)
    history.replaceState(null, '', base + path + location.search)
  return { path, query: new URLSearchParams(location.search) }
}

const place = makeStore(readLocation())
addEventListener('popstate', () => place.set(readLocation()))

export const useLocation = place.use
export const currentLocation = place.get

/**
 * Navigates without reloading the page.
 * @param to a relative URL, such as "networks/net-5?a=10.0.0.7"
 * @param options.replace replace the current history entry instead of adding one
 */
export function navigate(to: string, { replace = false } = {}): void {
  const url = new URL(to || '.', document.baseURI)
  if (url.href === location.href) return
  if (replace) history.replaceState(null, '', url)
  else history.pushState(null, '', url)
  place.set(readLocation())
}

/** Keeps a filter's text in the URL, so Back restores it and links include it. */
export function useQueryParam(
  name: string,
): readonly [text: string, setText: (text: string) => void] {
  const { query } = useLocation()
  const [text, setText] = useState(query.get(name) ?? '')
  useEffect(() => setText(query.get(name) ?? ''), [query, name])
  const updateText = (next: string): void => {
    setText(next)
    const url = new URL(location.href)
    if (next === '') url.searchParams.delete(name)
    else url.searchParams.set(name, next)
    // Only the filter depends on this, so do not notify route subscribers on every keystroke.
    history.replaceState(null, '', url)
  }
  return [text, updateText]
}
