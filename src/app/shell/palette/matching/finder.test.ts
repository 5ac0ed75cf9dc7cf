// Tests the palette's results against the real commands of an open run.
import { expect, test } from 'vitest'
import { defaultRun } from '../../../../pattern-api/initialRuns.ts'
import { resolveSettings } from '../../../../pattern-api/settings.ts'
import { catalogue } from '../../../../patterns/catalogue.ts'
import circuitBreaker from '../../../../patterns/circuit-breaker/pattern.ts'
import leaderElection from '../../../../patterns/leader-election/pattern.ts'
import { card as primer } from '../../../../patterns/primer/content/card.ts'
import { frames } from '../../../../session/playback/playback.ts'
import { loadSearchContent } from '../../../learn/search/searchContent.ts'
import type { Command, CommandContext } from '../../../ui/commands/command.ts'
import { useUiStore } from '../../../ui/state/uiStore.ts'
import { collectCommands } from '../commandSources.ts'
import { createFinder } from './finder.ts'

const run = { ...defaultRun(leaderElection, 'raft'), until: 10_000_000 }
const settings = resolveSettings(leaderElection, run.variant, run.parameters)
const context: CommandContext = {
  open: { pattern: leaderElection, run, settings, topology: leaderElection.topology(settings, run.variant, run.seed) },
  catalogue,
  otherPatterns: [circuitBreaker],
  frame: frames.current(),
  canUndo: false,
  canRedo: false,
  preferences: { lang: 'en', theme: 'auto' },
  ui: useUiStore.getState(),
  compact: false,
}
const content = await loadSearchContent()
const finder = createFinder(context, content)
const find = (query: string) => finder.find(query, null, [])
const commandsFor = (query: string): readonly Command[] => find(query).sections.flatMap(({ commands }) => commands)
const titles = (query: string) => commandsFor(query).map(({ title }) => title.en)

const cards = [primer, ...catalogue].flatMap((card) => [card, ...(card.parts ?? [])])

test.each(cards)(
  'ranks $id in the top three for its id and for its title in either language',
  { tags: 'long' },
  ({ id, title }) => {
    for (const query of [id, title.en, title.fr]) expect(titles(query).slice(0, 3), query).toContain(title.en)
  },
)

test.each(['search for faults', 'find a violation', 'recherche de pannes'])('“%s” leads to the search', (query) => {
  expect(titles(query)[0]).toBe('Break it for me')
})

test.each(['quiz', 'revision', 'exam', 'worksheet', 'moodle', 'réviser', 'examen'])(
  'a search for “%s” finds the practice questions',
  (query) => {
    expect(titles(query)).toContain('Exam practice')
    expect(titles(`${query} vote`)).toContain('Who gets the vote?')
  },
)

test.each([
  ['services répliqués', 'load-balancing'],
  ['BFF', 'backend-for-frontend'],
  ['cache alimenté par événements', 'event-fed-cache'],
  ['base partagée', 'database-per-service'],
  ['quasi réel', 'near-real-time'],
  ['architecture par événements', 'event-bus'],
  ['maître-esclave', 'leader-follower'],
  ['multi-maître', 'multi-leader'],
  ['battement de coeur', 'heartbeat'],
  ['client-serveur', 'primer'],
  ['strangler', 'monolith-to-microservices'],
])('a search for the course term “%s” finds the card %s', (query, id) => {
  expect(titles(query)).toContain(cards.find((card) => card.id === id)?.title.en)
})

test('gives every command a unique id', () => {
  const ids = collectCommands(context).map(({ id }) => id)

  expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([])
})

test('lists patterns and then suggested commands for an empty query', () => {
  const { sections } = find('')

  expect(sections.map(({ group }) => group)).toEqual(['pattern', 'action', 'setting'])
  const patternTitles = sections[0]?.commands.map(({ title }) => title.en) ?? []
  expect(patternTitles.length).toBeGreaterThan(2)
  // The open pattern takes the last slot, although it comes later in the catalogue.
  expect(patternTitles.slice(0, -1)).toEqual(cards.slice(0, patternTitles.length - 1).map(({ title }) => title.en))
  expect(patternTitles.at(-1)).toBe('Leader election')
  expect(finder.find('', null, ['panel.claims']).sections.map(({ group }) => group)).toContain('view')
})

test.each([
  ['split brain', 'Split brain'],
  ['disjoncteur', 'Circuit breaker'],
  ['kill n3', 'Crash n3'],
  ['panne n3', 'Crash n3'],
  ['faire planter n3', 'Crash n3'],
  ['select n3', 'Inspect n3'],
  ['couper n1 n2', 'Cut n1 – n2'],
  ['sombre', 'Dark theme'],
  ['mode nuit', 'Dark theme'],
  ['langue', 'Language: English'],
  ['français', 'Language: French'],
  ['passer en anglais', 'Language: English'],
  ['play', 'Play'],
  ['lire', 'Play'],
  ['transfert de responsabilité', 'Hinted handoff'],
  ['hinted handoff', 'Hinted handoff'],
  ['réparation de lecture', 'Read repair'],
  ['quorum', 'Quorums: N, R and W'],
  ['Cassandra', 'Leaderless replication'],
  ['messages arrive twice', 'Messages arrive twice'],
  ['messages deux fois', 'Messages arrive twice'],
  ['returns old value', 'A read returns an old value'],
  ['customer charged twice', 'A customer is charged twice'],
  ['Hystrix', 'Circuit breaker'],
  ['annuler', 'Undo'],
  ['partager', 'Share this run'],
  ['raccourcis', 'Keyboard shortcuts'],
  ['relancer graine', 'Replay with another seed'],
  ['variante bully', 'Variant: Bully'],
  ['garde-fou disque', 'Turn off: Votes on disk'],
  ['réparer réseau', 'Heal network'],
  ['traffic', 'Traffic ×2'],
  ['garanties', 'Show panel: Claims'],
  ['diagramme', 'View: Space-time'],
  ['graphiques', 'Timeline content: Charts'],
  ['panneau journal', 'Show panel: Log'],
])('the top result for the query “%s” is the command “%s”', (query, title) => {
  expect(titles(query)[0]).toBe(title)
})

test('ranks a pattern above situations with the same name', () => {
  expect(
    find('split brain')
      .sections.map(({ group }) => group)
      .slice(0, 2),
  ).toEqual(['pattern', 'situation'])
})

test('finds situations of patterns that are not open', () => {
  expect(commandsFor('cascade stops')[0]).toMatchObject({
    group: 'situation',
    category: { en: 'Circuit breaker / Failure rate' },
  })
})

test.each([
  ['6.2s', 'Go to time: 6.2\u202fs'],
  ['6,2 s', 'Go to time: 6.2\u202fs'],
  ['6200ms', 'Go to time: 6.2\u202fs'],
  ['aller à 6', 'Go to time: 6\u202fs'],
  ['t=6', 'Go to time: 6\u202fs'],
  ['0.5x', 'Speed: 0.5×'],
  ['×2', 'Speed: 2×'],
  ['vitesse 0,25', 'Speed: 0.25×'],
  ['latence 50', 'Network latency: 50\u202fms'],
  ['latency 0.2s', 'Network latency: 200\u202fms'],
  ['seed 7', 'Seed: 7'],
  ['graine 7', 'Seed: 7'],
  ['durée 30', 'Duration: 30\u202fs'],
  ['nœuds 7', 'Nodes: 7\u202fnodes'],
])('parses the value in the query “%s” and offers the command “%s”', (query, title) => {
  const [first] = commandsFor(query)

  expect(first?.title.en).toBe(title)
  expect(first?.run).toBeDefined()
})

test.each([
  ['go to 12', 'Enter a number between 0 and 10.'],
  ['nodes 99', 'Enter a number between 3 and 9.'],
  ['nodes 4.5', 'Enter a whole number.'],
])('rejects the value in “%s” with an explanation', (query, error) => {
  const [first] = commandsFor(query)

  expect(first?.detail?.en).toBe(error)
  expect(first?.run).toBeUndefined()
})

test('lists a command once when the typed number also appears in its description', () => {
  expect(commandsFor('seed 294').map(({ id }) => id)).toEqual(['run.seed'])
})

test('ignores a value with an incompatible unit', () => {
  expect(titles('latency 63%')).toEqual([])
})

test('offers a valid intervention first, in canonical form', () => {
  expect(titles('Crash n3 at 5000ms')[0]).toBe('Add: crash n3 at 5s')
  expect(titles('• Crash N3 at 5,5 s.')[0]).toBe('Add: crash n3 at 5.5s')
  expect(commandsFor('crash n3 at 5s')[0]?.run).toBeDefined()
})

test.each([
  ['crahs n3 at 5s', 'Did you mean: crash n3 at 5s', 'crash n3 at 5s'],
  ['crash n3 at 5', 'Did you mean: crash n3 at 5s', 'crash n3 at 5s'],
  ['crash n9 at 5s', 'crash n9 at 5s', undefined],
  ['restart n3 at 5s', 'restart n3 at 5s', undefined],
  ['crash n3 at 99s', 'crash n3 at 99s', undefined],
])('explains an invalid intervention: %s', (query, title, completion) => {
  const line = commandsFor(query).find(({ group }) => group === 'line')

  expect(line).toMatchObject({ title: { en: title }, detail: { en: expect.stringMatching(/[.?]$/) } })
  expect(line?.completion?.en).toBe(completion)
  expect(line?.run).toBeUndefined()
})

test('offers both interpretations of a comma that could be a thousands separator or a decimal point', () => {
  const completions = commandsFor('crash n3 at 1,250 ms').map(({ completion }) => completion?.en)
  expect(completions).toEqual(['crash n3 at 1250 ms', 'crash n3 at 1.25 ms'])
})

test('ranks commands above an invalid intervention, and does not treat plain text as an intervention', () => {
  expect(commandsFor('pause n3').map(({ group }) => group)).toEqual(['action', 'line'])
  expect(commandsFor('restart another seed').map(({ group }) => group)).toEqual(['action'])
})

test('truncates a large group until it is expanded', () => {
  const [collapsed] = find('n1').sections
  const [expanded] = finder.find('n1', 'action', []).sections

  expect(collapsed?.commands).toHaveLength(7)
  expect(collapsed?.hiddenCount).toBeGreaterThan(2)
  expect(expanded?.commands).toHaveLength(7 + (collapsed?.hiddenCount ?? 0))
})

test('corrects a typo and reports the correction', () => {
  expect(find('electoin')).toMatchObject({ correctedQuery: 'election' })
})

test('offers only commands that work without a run when no run is open', () => {
  const finderWithoutRun = createFinder({ ...context, open: null, otherPatterns: [] }, content)

  expect(finderWithoutRun.find('circuit', null, []).count).toBeGreaterThan(0)
  expect(finderWithoutRun.find('crash n1 at 5s', null, []).count).toBe(0)
  expect(finderWithoutRun.find('sombre', null, []).count).toBe(1)
})

test.each([
  ['outage', 'designer.outage.'],
  ['course plan', 'page.plan'],
  ['plan de cours', 'page.plan'],
])('“%s” finds %s near the top', (query, id) => {
  expect(
    commandsFor(query)
      .slice(0, 3)
      .map((command) => command.id),
  ).toContainEqual(expect.stringContaining(id))
})
