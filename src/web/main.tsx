import './look/mantine.css'
import '@fontsource-variable/public-sans'
import '@fontsource-variable/azeret-mono'
import './look/tokens.css'
import './look/base.css'
import './look/parts.css'
import './frame/frame.css'
import './networks/tree.css'
import './networks/plan.css'
import './addresses/grid.css'
import './addresses/addresses.css'
import './search/search.css'
import './look/touch.css'
import { MantineProvider } from '@mantine/core'
import { QueryClientProvider } from '@tanstack/react-query'
import { createRoot } from 'react-dom/client'
import { queryClient } from './api/client'
import { App } from './frame/App'
import { loadLanguage, preferredLanguage } from './look/i18n'
import { currentLocation } from './look/route'
import { theme } from './look/theme'
import { savedFolding, topQuery } from './networks/folding'
import { childrenQuery, isNetworkId, prefetchTree } from './networks/tree-query'

// Prefetch the network tree for the pages that depend on it.
const { path } = currentLocation()
const networkId = path.replace(/^networks\/?/, '')
if (networkId === '') void prefetchTree(topQuery(savedFolding.get()))
else if (isNetworkId(networkId)) void prefetchTree(childrenQuery(networkId))
await loadLanguage(preferredLanguage())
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
