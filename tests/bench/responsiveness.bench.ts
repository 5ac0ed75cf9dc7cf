// Measures, without a browser, the delays that follow a keystroke or a paste. Targets: under 5 ms for the palette's
// search, and under 200 ms to reject any oversized input.
import { Bench } from 'tinybench'
import { createIndex, searchCommandIndex } from '../../src/app/shell/palette/matching/textSearch.ts'
import type { Command } from '../../src/app/ui/commands/command.ts'
import type { Chart } from '../../src/pattern-api/chart.ts'
import { catalogue } from '../../src/patterns/catalogue.ts'
import { readRunFile } from '../../src/runs/files/readRunFile.ts'
import { deflate } from '../../src/runs/links/deflate.ts'
import { readLink } from '../../src/runs/links/link.ts'
import { createTraceBuffer } from '../../src/sim/replay/traceBuffer.ts'
import type { TraceEvent } from '../../src/sim/trace.ts'
import { createChartRecorder } from '../../src/view/charts/chartRecorder.ts'

const commands = catalogue.flatMap((card) =>
  Array.from({ length: 600 / catalogue.length }, (_, copy): Command => {
    const { title, summary, synonyms } = card
    return {
      id: `${card.id} ${copy}`,
      group: 'pattern',
      icon: 'isolate',
      title,
      synonyms,
      detail: summary,
    }
  }),
)
const index = createIndex(commands)

const title = { en: 'toy', fr: 'jouet' }
const countChart: Chart<null> = {
  id: 'counts',
  title,
  series: [{ id: 'events', title, tone: 'calm' }],
  kind: 'count',
  start: null,
  next: (_, __, emit) => {
    emit('events')
    return null
  },
}
const charts = [countChart, { ...countChart, id: 'copy' }] as readonly Chart[]
const events = Array.from({ length: 300_000 }, (_, t): TraceEvent => ({ t, type: 'note', node: 'n1', text: '' }))

const hugeLink = `#/leader-election?do=${'crash+n1+at+1s&do='.repeat(60_000)}`
const zipBombLink = `#/leader-election?z=${await deflate(`{"faultline":1,"variant":"${'x'.repeat(50e6)}"}`)}`
const hugeFile = `{"faultline":1,"pattern":"leader-election","interventions":[${'"",'.repeat(700_000)}""]}`

export const bench = new Bench({ name: 'Responsiveness', time: 500, iterations: 5 })
  .add('rank 600 commands', () => {
    searchCommandIndex(index, 'leader ele')
  })
  .add('fold 300,000 trace events for two charts', () => {
    createChartRecorder(charts).advance(createTraceBuffer(events), Number.POSITIVE_INFINITY)
  })
  .add('reject a 1 MB link', async () => {
    await readLink(hugeLink)
  })
  .add('reject a small link that decompresses to 50 MB', async () => {
    await readLink(zipBombLink)
  })
  .add('reject a 2 MB file', async () => {
    await readRunFile(hugeFile)
  })
