// The visual language of pictures and of the Network view: every size, outline and colour that they may use.
// Most of a picture is neutral, so that colour means something. The colours themselves are in view/theme.css.
import type { MessageTone, Tone } from '../../pattern-api/role.ts'

/** `height` is the height of a line, in px. */
export const TEXT_STYLES = {
  note: { size: 13, weight: 550, height: 16 },
  label: { size: 15, weight: 600, height: 18 },
  title: { size: 17, weight: 650, height: 22 },
  figure: { size: 28, weight: 700, height: 32 },
} as const

export type TextStyle = keyof typeof TEXT_STYLES

/** Outline widths. `strong` is for what matters now. */
export const OUTLINE = { normal: 1.5, strong: 2.5 } as const

export const RADIUS = { cell: 6, node: 14 } as const

/** The space between a text and what it names, inside and between boxes, and between groups. */
export const SPACE = { text: 4, box: 8, group: 24 } as const

/** The shortest link that leaves a message room to travel, and the longest that still reads as one link. */
export const LINK_LENGTH = { compact: 60, min: 100, max: 250 } as const

export const NODE_SIZE = { compact: 44, normal: 64 } as const

export const MESSAGE_SIZE = { compact: 11, normal: 14 } as const

/** A token with room for two lines of three characters. */
export const LARGE_TOKEN_SIZE = { compact: 34, normal: 40 } as const

/** The tapered tail behind a message. `halfWidth` is a share of the message's size. */
export const TAIL = { length: 46, halfWidth: 0.36, opacity: 0.25 } as const

export const DASHES = '4 5'

/** The opacity of something that is out of date or out of reach. Never apply it to a text. */
export const FADED = 0.35

/** The glow around whatever is highlighted. `width` is how far it reaches from a node, in px. */
export const HALO = { colour: 'var(--accent)', width: 7, opacity: 0.2, messageOpacity: 0.4 } as const

/** A text colour: a state's tone, the normal colour (`ink`) or the muted one (`soft`). */
export type Hue = Tone | 'ink' | 'soft'

export function textColour(hue: Hue): string {
  if (hue === 'ink') return 'var(--ink)'
  return hue === 'soft' ? 'var(--ink-soft)' : `var(--tone-${hue}-ink)`
}

export function toneColour(tone: Tone): string {
  return `var(--tone-${tone})`
}

export function washColour(tone: Tone): string {
  return `var(--tone-${tone}-wash)`
}

export function messageColour(tone: MessageTone): string {
  return `var(--message-${tone})`
}

const SERIES_COUNT = 6

/** Returns a colour that only tells things apart, such as terms or partitions. Consecutive numbers get different ones. */
export function seriesColour(index: number): string {
  return `var(--series-${(index % SERIES_COUNT) + 1})`
}

/** The colour of an empty slot or cell, and of a queue's tube. */
export const EMPTY_COLOUR = 'var(--empty)'
