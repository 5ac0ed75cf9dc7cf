// Turns a Mermaid flowchart or a Compose file into a design to start from.
import type { Language, LocalizedText } from '../../text/localizedText.ts'
import type { Design } from '../design.ts'
import { isUnwired } from '../document/unfinished.ts'
import type { Scaling } from '../scaling/scaleDown.ts'
import { adaptSketch } from './adapt/adaptSketch.ts'
import { fitLimits, withShortNames } from './adapt/fitLimits.ts'
import { mergeReplicas, mergeStandbys } from './adapt/mergeReplicas.ts'
import { applyRule, convert, isProxy } from './adapt/rule.ts'
import { markNameServer, markRegistry, skipBox } from './adapt/skipBox.ts'
import { isCompose } from './compose/isCompose.ts'
import { readCompose } from './compose/readCompose.ts'
import { isKubernetes, tidyText } from './detectFormat.ts'
import * as texts from './importTexts.ts'
import { findFlowcharts } from './mermaid/findFlowcharts.ts'
import { readMermaid } from './mermaid/readMermaid.ts'
import { buildDesign } from './sketch/buildDesign.ts'
import { type Box, distinctArrows, type ImportNote, type Kind, type Sketch } from './sketch/sketch.ts'

/** What the user chose after seeing a first result. */
export interface ImportChoices {
  /** Which of a Markdown file's flowcharts to read. Default: the first. */
  readonly flowchartIndex?: number
  /** Corrections to the guessed kinds, by source key. */
  readonly kinds?: ReadonlyMap<string, Kind>
  /** The source keys of the boxes to import although they would be skipped. */
  readonly kept?: readonly string[]
}

/** It has a `design`, a `scaling` to offer because the traffic is above the limit, or the reason `why` it has neither. */
export interface ImportResult {
  readonly design?: Design
  readonly scaling?: Scaling
  readonly why?: LocalizedText
  readonly notes: readonly ImportNote[]
  /** For each component, its id in the file, or null if the import added it. */
  readonly sourceKeys?: readonly (string | null)[]
  /** The boxes that were skipped, and those that the user has kept. */
  readonly restorable?: readonly Pick<Box, 'key' | 'name'>[]
  /** The line on which each of the file's flowcharts starts. */
  readonly flowchartLines?: readonly number[]
}

/** `lang` is the language of the names that the import adds. */
export function importDesign(input: string, lang: Language, choices: ImportChoices = {}): ImportResult {
  const text = tidyText(input)
  const flowcharts = findFlowcharts(text)
  const flowchart = flowcharts[choices.flowchartIndex ?? 0] ?? flowcharts[0]
  if (!flowchart && isKubernetes(text)) return { why: texts.kubernetes, notes: [] }
  if (!flowchart && !isCompose(text)) return { why: texts.unknownFormat, notes: [] }
  const sketch = flowchart ? readMermaid(flowchart) : readCompose(text)
  const result = 'why' in sketch ? { ...sketch, notes: [] } : importSketch(sketch, lang, choices)
  return { ...result, flowchartLines: flowcharts.map(({ firstLine }) => firstLine) }
}

function importSketch(drawn: Sketch, lang: Language, { kinds, kept = [] }: ImportChoices): ImportResult {
  const marked = [markRegistry, markNameServer]
    .reduce(applyRule, drawn)
    .boxes.map((box) => ({ ...box, isKept: kept.includes(box.key) }))
  const wanted = applyRule({ ...drawn, boxes: marked, arrows: distinctArrows(drawn.arrows) }, skipBox)
  const merged = mergeReplicas(mergeStandbys(wanted))
  const boxes = merged.boxes.map((box) => ({
    ...box,
    kind: kinds?.get(box.key) ?? box.kind,
    isKindChosen: kinds?.has(box.key),
  }))
  const sketch = fitLimits(adaptSketch(withShortNames({ ...merged, boxes }), lang))
  const sourceKeys = sketch.boxes.map(({ key }) => (boxes.some((box) => box.key === key) ? key : null))
  const dropped = boxes.map(({ key }) => key).filter((key) => !sourceKeys.includes(key))
  const restorable = marked
    .filter(({ key, whySkipped, isKept }) => whySkipped || isKept || dropped.includes(key))
    .map(({ key, name }) => ({ key, name: texts.excerptOf(name) }))
  return { ...buildWiredDesign(sketch), sourceKeys, restorable }
}

/** Only building shows that a proxy has no target after all, because each of its arrows would close a cycle. */
function buildWiredDesign(sketch: Sketch): ImportResult {
  const built = buildDesign(sketch)
  if ('why' in built) return built
  const unwired = built.design.components.map((component) => isUnwired(built.design, component))
  const settled = applyRule(sketch, (box) =>
    isProxy(box) && unwired[sketch.boxes.indexOf(box)] ? convert(box, 'service', texts.proxyAsService) : null,
  )
  return settled === sketch ? built : buildWiredDesign(settled)
}
