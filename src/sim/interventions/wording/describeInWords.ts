// Describes an intervention for a notice. Unlike a label, which can be typed, it tells a partition in words.
import { joinWithAnd } from '../../../text/grammar.ts'
import type { Intervention } from '../../intervention.ts'
import { appendTime, describeInterventionWithTime } from './describe.ts'
import { smallestSide } from './kindPhrases.ts'
import type { Wording } from './wording.ts'

export function describeInWords(line: Intervention, wording: Wording): string {
  if (line.kind !== 'partition') return describeInterventionWithTime(line, wording)
  return appendTime(describePartition(line.groups, wording), line, wording.lang)
}

export function describePartition(groups: readonly (readonly string[])[], { lang, sentenceNameOf }: Wording): string {
  if (groups.length > 2)
    return lang === 'en' ? `partition into ${groups.length} groups` : `partition en ${groups.length} groupes`
  const side = joinWithAnd(
    smallestSide(groups).map((id) => sentenceNameOf(id)),
    lang,
  )
  return lang === 'en' ? `partition that isolates ${side}` : `partition qui isole ${side}`
}
