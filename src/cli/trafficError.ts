import type { Scaling } from '../designer/scaling/scaleDown.ts'
import { joinSentences } from '../text/sentences.ts'
import { shellQuote } from './formatRunCommand.ts'
import { UsageError } from './io.ts'

/** Says that the traffic in a file is above the limit, and gives the command that scales its design down. */
export function trafficError({ paragraphs: [offer] }: Scaling, path: string): UsageError {
  const command = `import ${/^[\w./-]+$/.test(path) ? path : shellQuote(path)} --scale-down > scaled.json`
  return new UsageError(
    joinSentences([offer, { en: `To make one, use “${command}”.`, fr: `Pour l’obtenir, utilisez « ${command} ».` }]),
  )
}
