// Icons based on Tabler Icons (MIT). Only those in use are included, as the package has five thousand.
import type { ReactNode } from 'react'

/** An SVG path for a circle, drawn as two arcs. */
const circle = (x: number, y: number, r: number): string =>
  `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`

const iconPaths = {
  activity: 'M3 12h4l3 8l4 -16l3 8h4',
  cluster: `${circle(12, 5, 2)}${circle(8, 12, 2)}${circle(16, 12, 2)}${circle(12, 19, 2)}${circle(20, 19, 2)}${circle(4, 19, 2)}M5 17l2 -3M9 10l2 -3M13 7l2 3M17 14l2 3M15 14l-2 3M9 14l2 3`,
  columns: `${circle(14, 6, 2)}M4 6h8M16 6h4${circle(8, 12, 2)}M4 12h2M10 12h10${circle(17, 18, 2)}M4 18h11M19 18h1`,
  copy: 'M9.7 7h8.6a2.7 2.7 0 0 1 2.7 2.7v8.6a2.7 2.7 0 0 1 -2.7 2.7h-8.6a2.7 2.7 0 0 1 -2.7 -2.7v-8.6a2.7 2.7 0 0 1 2.7 -2.7zM4 16.7a2 2 0 0 1 -1 -1.7v-10c0 -1.1 .9 -2 2 -2h10c.75 0 1.16 .385 1.5 1',
  cross: 'M18 6l-12 12M6 6l12 12',
  download: 'M4 17v2a2 2 0 0 0 2 2h12a2 2 0 0 0 2 -2v-2M7 11l5 5l5 -5M12 4v12',
  down: 'M6 9l6 6l6 -6',
  enter: 'M18 6v6a3 3 0 0 1 -3 3h-10l4 -4m0 8l-4 -4',
  filter:
    'M4 4h16v2.172a2 2 0 0 1 -.586 1.414l-4.414 4.414v7l-6 2v-8.5l-4.48 -4.928a2 2 0 0 1 -.52 -1.345z',
  help: `${circle(12, 12, 9)}M12 17v.01M12 13.5a1.5 1.5 0 0 1 1 -1.5a2.6 2.6 0 1 0 -3 -4`,
  more: `${circle(5, 12, 1)}${circle(12, 12, 1)}${circle(19, 12, 1)}`,
  moon: 'M12 3c.132 0 .263 0 .393 0a7.5 7.5 0 0 0 7.92 12.446a9 9 0 1 1 -8.313 -12.454z',
  networks:
    'M3 7a3 3 0 0 1 3 -3h12a3 3 0 0 1 3 3v2a3 3 0 0 1 -3 3h-12a3 3 0 0 1 -3 -3zM3 15a3 3 0 0 1 3 -3h12a3 3 0 0 1 3 3v2a3 3 0 0 1 -3 3h-12a3 3 0 0 1 -3 -3z',
  person: `${circle(12, 12, 9)}${circle(12, 10, 3)}M6.17 18.85a4 4 0 0 1 3.83 -2.85h4a4 4 0 0 1 3.83 2.85`,
  plus: 'M12 5v14M5 12h14',
  right: 'M9 6l6 6l-6 6',
  search: `${circle(10, 10, 7)}M21 21l-6 -6`,
  sun: `${circle(12, 12, 4)}M3 12h1M12 3v1M20 12h1M12 20v1M5.6 5.6l.7 .7M18.4 5.6l-.7 .7M17.7 17.7l.7 .7M6.3 17.7l-.7 .7`,
  to: 'M5 12h14M13 18l6 -6M13 6l6 6',
} as const

export type IconName = keyof typeof iconPaths

type Props = {
  /** An icon name or a 24×24 SVG path, so an icon used by only one page can stay in that page's code. */
  readonly name: IconName | `M${string}`
  readonly size?: number
  readonly className?: string
}

export function Icon({ name, size = 16, className }: Props): ReactNode {
  return (
    <svg className={className} width={size} height={size} viewBox="0 0 24 24" aria-hidden="true">
      <path
        d={name in iconPaths ? iconPaths[name as IconName] : name}
        fill="none"
        stroke="currentColor"
        strokeWidth={size < 16 ? 2.2 : 1.8}
        strokeLinecap="round"
        strokeLinejoin="round"
      />
    </svg>
  )
}
