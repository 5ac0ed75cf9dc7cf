// A chart of the data that the mobile app receives, and of how much of it is never displayed.

import type { Chart } from '../../../pattern-api/chart.ts'
import type { BffSettings } from '../parameters.ts'
import { fieldRange, requestsPerScreen, shownBy } from '../protocol/screens.ts'
import type { BffTrace } from '../protocol/trace.ts'

/** The number of fields in a response that the device displays. */
function countShownFields(device: string, answer: number, settings: BffSettings, variant: string): number {
  const [from, to] = fieldRange(answer, requestsPerScreen(settings, variant))
  return shownBy(device).filter((index) => index >= from && index < to).length
}

export const payloadChart = (settings: BffSettings, variant: string): Chart<null, BffTrace> => ({
  id: 'waste',
  title: { en: 'Mobile payload (kB)', fr: 'Payload mobile (ko)' },
  kind: 'count',
  series: [
    { id: 'shown', title: { en: 'shown', fr: 'affiché' }, tone: 'good' },
    { id: 'wasted', title: { en: 'unused', fr: 'inutile' }, tone: 'warning' },
  ],
  start: null,
  next: (_, event, record) => {
    if (event.type !== 'message.delivered' || event.to !== 'phone' || event.message.type !== 'response') return null
    const { bytes, fields, answer } = event.message
    const shown = (bytes * countShownFields('phone', answer, settings, variant)) / fields
    record('shown', shown / 1000)
    record('wasted', (bytes - shown) / 1000)
    return null
  },
})
