// The text alternative of a violation's diagram.
import { labelIn } from '../../../drawing/violation/label.ts'
import type { Diagram } from '../../../sim/violation.ts'
import type { NameOf } from '../../../text/nodeNames.ts'
import type { Messages } from '../../ui/i18n/allTexts.ts'
import { whyTexts } from './texts.ts'

export function describeDiagram(diagram: Diagram, { language, format }: Messages, nameOf: NameOf): string {
  const texts = whyTexts[language].diagram
  const { seconds, number } = format
  if (diagram.kind === 'quantity') {
    const { title, values, limit } = diagram
    const describeValue = ([t, value] = [0, 0] as readonly [number, number]) => `${number(value)} (${seconds(t)})`
    const limitText = `${number(limit.value)} (${limit.label[language]})`
    return texts.quantity(title[language], describeValue(values[0]), describeValue(values.at(-1)), limitText)
  }
  const { bars = [], arrows = [], points = [], line } = diagram
  const sentences = [
    ...bars.map((bar) => {
      const start = [nameOf(bar.node), labelIn(language, bar), seconds(bar.from)] as const
      return { t: bar.from, text: bar.to === null ? texts.openBar(...start) : texts.bar(...start, seconds(bar.to)) }
    }),
    ...arrows.map((arrow) => {
      const describe = arrow.arrivedAt === null ? texts.undelivered : texts.arrow
      const ends = `${nameOf(arrow.from)} → ${nameOf(arrow.to)}`
      return { t: arrow.sentAt, text: describe(ends, labelIn(language, arrow), seconds(arrow.sentAt)) }
    }),
    ...points.map((point) => ({
      t: point.t,
      text: texts.point(nameOf(point.node), labelIn(language, point), seconds(point.t)),
    })),
    ...(line ? [{ t: line.t, text: texts.line(line.label[language], seconds(line.t)) }] : []),
  ]
  return sentences
    .sort((a, b) => a.t - b.t)
    .map(({ text }) => text)
    .join(' ')
}
