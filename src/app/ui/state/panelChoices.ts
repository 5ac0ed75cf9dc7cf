// The panels that the user has chosen to open. They are stored in the browser and restored on the next visit.
import { createStoredValue } from '../../../session/persistence/storedValue.ts'
import { type Fields, versionedFormat } from '../../../session/persistence/versionedFormat.ts'

const RIGHT_TABS = ['inspect', 'claims', 'log', 'compare'] as const
/** The `compare` tab only exists during a comparison. */
export type RightTab = (typeof RIGHT_TABS)[number]
/** The content of the unfolded timeline: one lane per node, or charts. */
export type DockView = 'lanes' | 'charts'

export interface PanelChoices {
  readonly leftOpen: boolean
  /** Whether the Lab tab lists every parameter, instead of only the safeguards and the variant. */
  readonly parametersOpen: boolean
  readonly rightOpen: boolean
  readonly rightTab: RightTab
  /** Whether the timeline is unfolded. Folded, it is a slim scrubber. */
  readonly timelineOpen: boolean
  readonly dockView: DockView
  /** Whether the main views have buttons beside the list of all views. */
  readonly viewsOpen: boolean
  /** Whether the inspector shows a statechart that was written by hand. */
  readonly writtenChartOpen: boolean
  /** Whether it shows the other statecharts, which are derived or have a single state. */
  readonly statechartOpen: boolean
}

export const DEFAULT_PANELS: PanelChoices = {
  leftOpen: true,
  parametersOpen: false,
  rightOpen: false,
  rightTab: 'inspect',
  timelineOpen: false,
  dockView: 'lanes',
  viewsOpen: false,
  writtenChartOpen: true,
  statechartOpen: false,
}

/** An invalid choice falls back to its default. */
export function parsePanelChoices(stored: Fields): PanelChoices {
  const readFlag = (name: Extract<keyof PanelChoices, `${string}Open`>): boolean => {
    const value = stored[name]
    return typeof value === 'boolean' ? value : DEFAULT_PANELS[name]
  }
  return {
    leftOpen: readFlag('leftOpen'),
    parametersOpen: readFlag('parametersOpen'),
    rightOpen: readFlag('rightOpen'),
    rightTab: RIGHT_TABS.find((tab) => tab === stored.rightTab) ?? DEFAULT_PANELS.rightTab,
    timelineOpen: readFlag('timelineOpen'),
    dockView: stored.dockView === 'charts' ? 'charts' : 'lanes',
    viewsOpen: readFlag('viewsOpen'),
    writtenChartOpen: readFlag('writtenChartOpen'),
    statechartOpen: readFlag('statechartOpen'),
  }
}

const storedChoices = createStoredValue('faultline.panels', versionedFormat({ version: 1, parse: parsePanelChoices }))

export function readPanelChoices(): PanelChoices {
  return storedChoices.read()
}

export function savePanelChoices(change: Partial<PanelChoices>): void {
  storedChoices.update((choices) => ({ ...choices, ...change }))
}
