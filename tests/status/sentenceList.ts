// Keeps one example of each sentence that a pattern's statuses are made of, with the levels of those that it opens.
import type { StatusHistory } from '../../src/impact/status/statusHistory.ts'
import type { LocalizedText } from '../../src/text/localizedText.ts'

/** The judge's counts of the requests are the same in every pattern, and effect.test.ts has them. */
const COUNT =
  /^(The|\d+ of the) last [^,]*(succeeded|failed|incomplete|slow)\.$|^\d+ requests? \w+ overdue\.$|( take about|^A request took) .* instead of /

function split(says: LocalizedText): LocalizedText[] {
  const [en = [], fr = []] = [says.en, says.fr].map((text) => text.split(/(?<=\.) /))
  return en.length === fr.length ? en.map((text, index) => ({ en: text, fr: fr[index] as string })) : [says]
}

export function createSentenceList() {
  const examples = new Map<string, { readonly says: LocalizedText; readonly levels: Set<string> }>()
  return {
    add({ changes, resolve }: StatusHistory): void {
      for (const { level, kind, says, countedFrom } of changes.filter(({ isFallback }) => !isFallback))
        for (const [index, sentence] of split(says).entries()) {
          if (COUNT.test(sentence.en)) continue
          // Those that differ only in their numbers and their nodes are the same.
          const key = sentence.en.replace(/@[\w-]+/g, '@').replace(/\d+(\.\d+)?(\sm?s\b)?/g, '#')
          const example = examples.get(key) ?? { says: resolve({ level, says: sentence }).says, levels: new Set() }
          examples.set(key, example)
          if (index === 0) example.levels.add(level === null || countedFrom !== undefined ? 'counted' : (kind ?? level))
        }
    },
    format: (): string =>
      [...examples]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([, { says, levels }]) => {
          const label = levels.size > 0 ? `**${[...levels].sort().join(', ')}** ` : ''
          return `- ${label}${says.en}\n  ${says.fr}\n`
        })
        .join(''),
  }
}
