// The Mantine theme. mantine.css maps its variables to our colours; button colours are set here.
// The colours are in tokens.css: --free is the accent (the green of free addresses), --on-free the text on it, --ink
// ordinary text, --sunken a recessed background and --control the border of a control.
import { Button, createTheme, TextInput } from '@mantine/core'

const size = {
  '--button-height': 'var(--button)',
  '--button-fz': '13px',
  '--button-padding-x': '10px',
}
const variants: { readonly [variant: string]: { readonly [variable: string]: string } } = {
  filled: {
    '--button-bg': 'var(--free)',
    '--button-hover': 'var(--mantine-primary-color-filled-hover)',
    '--button-color': 'var(--on-free)',
    '--button-bd': '1px solid transparent',
  },
  default: {
    '--button-bg': 'var(--surface)',
    '--button-hover': 'var(--sunken)',
    '--button-color': 'var(--ink)',
    '--button-bd': '1px solid var(--control)',
  },
  subtle: {
    '--button-bg': 'transparent',
    '--button-hover': 'var(--sunken)',
    '--button-color': 'var(--ink)',
    '--button-bd': '1px solid transparent',
  },
}

export const theme = createTheme({
  defaultRadius: 4,
  cursorType: 'pointer',
  components: {
    Button: Button.extend({
      vars: (_, { variant = 'filled' }) => ({ root: { ...size, ...variants[variant] } }),
    }),
    ActionIcon: {
      defaultProps: { variant: 'subtle' },
      vars: () => ({
        root: {
          '--ai-bg': 'transparent',
          '--ai-hover': 'var(--sunken)',
          '--ai-color': 'var(--ink)',
        },
      }),
    },
    // Focus the first item, because Mantine's focus placeholder is not a valid child of a menu.
    Menu: { defaultProps: { withInitialFocusPlaceholder: false } },
    TextInput: TextInput.extend({ defaultProps: { size: 'xs' } }),
    Checkbox: {
      defaultProps: { size: 'xs' },
      vars: () => ({ root: { '--checkbox-color': 'var(--free)' } }),
    },
  },
})
