// Follows the link that stands in for a deleted section. The links are declared in bin/manual/moved.mjs.
function followMovedAnchor(): void {
  const link = document.getElementById(location.hash.slice(1))
  if (link instanceof HTMLAnchorElement && link.matches('.moved')) location.replace(link.href)
}

addEventListener('hashchange', followMovedAnchor)
followMovedAnchor()
