import './ui/mantine.css'
import '@fontsource-variable/public-sans'
import '@fontsource-variable/azeret-mono'
import './ui/tokens.css'
import './ui/base.css'
import './ui/parts.css'
import './frame/frame.css'
import './networks/tree/tree.css'
import './networks/plan.css'
import './addresses/grid/grid.css'
import './addresses/addresses.css'
import './search/search.css'
import './ui/touch.css'
import { MantineProvider } from '@mantine/core'
import { QueryClientProvider } from '@tanstack/react-query'
import { createRoot } from 'react-dom/client'
import { queryClient } from './api/client'
import { App } from './frame/App'
import { showUnhandledRejections } from './frame/unhandled-errors'
import { savedFolding, topQuery } from './networks/tree/folding'
import { childrenQuery, isNetworkId, prefetchTree } from './networks/tree/tree-query'
import { loadLanguage, preferredLanguage } from './ui/i18n'
import { currentLocation } from './ui/route'
import { theme } from './ui/theme'

// Prefetch the network tree for the pages that depend on it.
const { path } = currentLocation()
const networkId = path.replace(/^networks\/?/, '')
if (networkId === '') void prefetchTree(topQuery(savedFolding.get()))
else if (isNetworkId(networkId)) void prefetchTree(childrenQuery(networkId))
await loadLanguage(preferredLanguage())
showUnhandledRejections()
createRoot(document.getElementById('page') as HTMLElement).render(
  // Mantine's variables are in mantine.css, because an injected style element would need a CSP exception.
  <MantineProvider
    theme={theme}
    defaultColorScheme="auto"
    withCssVariables={false}
    withGlobalClasses={false}
  >
    <QueryClientProvider client={queryClient}>
      <App />
    </QueryClientProvider>
  </MantineProvider>,
)
