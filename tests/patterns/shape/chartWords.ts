// Checks that a pattern's statecharts are in words: every arrow and every derived state has some, and none are unused.
import { groups } from 'd3-array'
import type { Pattern } from '../../../src/pattern-api/definePattern.ts'
import { findArrows, isBareArrow } from '../../../src/view/statechart/arrows.ts'
import { keyOfWords } from '../../../src/view/statechart/labeller.ts'
import { listCharts, type ShownChart } from '../charts.ts'
import { findTextProblems } from './texts.ts'

export function findChartWordProblems(pattern: Pattern): string[] {
  const problems = groups(listCharts(pattern), ({ owner }) => owner).flatMap(([owner, charts]) =>
    [...charts.flatMap(checkConditions), ...checkArrows(charts)].map((problem) => `Role “${owner}”, ${problem}`),
  )
  return [...new Set(problems)]
}

function checkConditions({ chart, content }: ShownChart): string[] {
  return chart.states.flatMap(({ path, condition: guard }) => {
    const style = content.states[path]
    if (!style || (guard === null) === (style.condition === undefined)) return []
    return guard === null
      ? `\`states\`: “${path}” is not derived, so its \`condition\` is never shown. Remove it.`
      : `\`states\`: “${path}” has no \`condition\`. Put “${guard}” into words, or use null if the title says it.`
  })
}

function checkArrows(charts: readonly ShownChart[]): string[] {
  const written = charts.flatMap(({ content: { arrows = {} } }) => Object.entries(arrows))
  const drawn = charts.flatMap(({ chart, when, content: { arrows = {} } }) =>
    findArrows(chart)
      .filter((arrow) => !isBareArrow(arrow))
      .map((arrow) => keyOfWords(arrow, arrows))
      .map((key) => ({ key, when, words: arrows[key] })),
  )
  const missing = groups(
    drawn.filter(({ words }) => !words),
    ({ key }) => key,
  )
  return [
    ...missing.map(([key, [first]]) => `\`arrows\`: “${key}” has no words (${first?.when}). Say what happens.`),
    ...written
      .filter(([key, { en }]) => !drawn.some((arrow) => arrow.key === key && arrow.words?.en === en))
      .map(([key, { en }]) => `\`arrows\`: no run shows “${en}” on “${key}”. Remove these words.`),
    ...written.flatMap(([key, words]) => findTextProblems(words, `arrows['${key}']`)),
  ]
}
