// The clip of an explanation: its steps as "Play the steps" shows them, the violation, its diagram, and its first remedy.
import { drawDiagram } from '../../../drawing/violation/drawDiagram.ts'
import { resolveSettings } from '../../../pattern-api/settings.ts'
import type { RecordedRun } from '../../../runs/walkthroughs/evaluateStep.ts'
import type { Explanation } from '../../../runs/why/explanation.ts'
import { readingTimeOf } from '../../../session/playback/captionFold.ts'
import type { Diagram } from '../../../sim/violation.ts'
import type { Language, LocalizedText } from '../../../text/localizedText.ts'
import { nodeNamer } from '../../../text/nodeNames.ts'
import { inBoth, joinSentences } from '../../../text/sentences.ts'
import { formatCaption } from '../../display/narration/formatCaption.ts'
import { recordOpenRuns } from '../exports/clip/panels.ts'
import { type Board, hold, type Paragraph, play, type Script } from '../exports/clip/script.ts'
import { runFileName } from '../exports/runFileName.ts'
import { TRAVEL_S } from './stepPlayer.ts'
import { whyTexts } from './texts.ts'

export interface ExplanationSubject extends Omit<Explanation, 'faults' | 'faultsNote'> {
  readonly title: string
  /** The time of the violation. */
  readonly endUs: number
}

/** How long the diagram is shown alone. It then stays beside the remedy. */
const DIAGRAM_S = 5
/** The diagram is laid out for this width (px), and then enlarged. */
const DIAGRAM_WIDTH = 380

export async function writeExplanationScript(
  subject: ExplanationSubject,
  language: Language,
  signal: AbortSignal,
): Promise<Script> {
  const { title, steps, what, marks, endUs } = subject
  const { panel, tracker } = await recordOpenRuns(endUs, language, signal)
  const travel = (fromUs: number, toUs: number, caption: string) =>
    play(tracker.pace('auto', fromUs, toUs, TRAVEL_S), { fromUs, toUs }, { caption })
  const shots = steps.flatMap(({ at, says }, index) => {
    const onward = travel(at, steps[index + 1]?.at ?? endUs, formatCaption(says, language))
    return [hold(onward.pace, at, readingTimeOf(says), onward), onward]
  })
  // Some claims give no steps.
  const arrival = shots.pop() ?? travel(0, endUs, '')
  const caption = formatCaption(what, language)
  shots.push(arrival, hold(arrival.pace, endUs, readingTimeOf(what), { caption, marks }))

  const diagram = subject.diagram && layOutDiagram(subject.diagram, panel.recorded, language)
  if (diagram) shots.push(hold(arrival.pace, endUs, DIAGRAM_S, { caption, board: { diagram } }))
  const remedy = describeRemedy(subject)
  if (remedy.length > 0) {
    const paragraphs = remedy.map(({ text, style }) => ({ text: text[language], style }))
    const seconds = readingTimeOf(joinSentences(remedy.map(({ text }) => text)))
    shots.push(hold(arrival.pace, endUs, seconds, { caption, isQuiet: true, board: { diagram, paragraphs } }))
  }
  return { fileName: `${runFileName(panel.recorded.run)}-why`, title, panels: [panel], shots }
}

function layOutDiagram(diagram: Diagram, { run, pattern }: RecordedRun, lang: Language): Board['diagram'] {
  const topology = pattern.topology(resolveSettings(pattern, run.variant, run.parameters), run.variant, run.seed)
  const drawing = drawDiagram(diagram, { width: DIAGRAM_WIDTH, lang, nameOf: nodeNamer(topology, lang) })
  return { ...drawing, width: DIAGRAM_WIDTH }
}

/** Returns the paragraphs about the first remedy, or about why there is none. Empty if the panel says neither. */
function describeRemedy({
  remedies: [remedy],
  remediesNote,
}: ExplanationSubject): { text: LocalizedText; style: Paragraph['style'] }[] {
  const heading = { text: inBoth((lang) => whyTexts[lang].whatPreventsIt), style: 'heading' } as const
  if (!remedy) return remediesNote ? [heading, { text: remediesNote, style: 'body' }] : []
  return [
    heading,
    { text: remedy.text, style: 'title' },
    { text: remedy.gain, style: 'body' },
    { text: remedy.cost, style: 'note' },
    ...remedy.caveats.map((text) => ({ text, style: 'warning' }) as const),
  ]
}
