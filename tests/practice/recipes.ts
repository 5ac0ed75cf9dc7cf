// Ways to earn marks without knowing the subject. Each reads only what a student sees.
import { greatest, group, max, sum } from 'd3-array'
import { positionsOf, range } from '../../src/practice/numbers.ts'
import type { Answer, Statement } from '../../src/practice/question.ts'
import { labelText, toTable } from '../../src/practice/wording.ts'
import { type Blank, type Cloze, defaultMarkOf, marksFor } from './moodle.ts'

const numbersIn = (text = '') => (text.match(/\d+/g) ?? []).map(Number)

/**
 * Returns what each rule of thumb would enter in a blank, by the rule's name: a constant, a position in the menu, the longest
 * option, or a number or letter from a fixed place in the question.
 */
function guessesFor({ shown }: Cloze, { isMenu, fractions }: Blank): Map<string, string> {
  const options = isMenu ? [...fractions.keys()] : range(0, 20).map(String)
  const [text = '', table = ''] = shown.split(/<table.*?>|<\/table>/)
  const guesses = new Map<string, string>()
  for (const [at, option] of options.entries()) {
    guesses.set(`always ${option}`, option)
    guesses.set(`option ${at}`, option).set(`option ${at - options.length}`, option)
  }
  guesses.set('longest', options.toSorted((first, second) => second.length - first.length)[0] ?? '')
  for (const [source, html] of Object.entries({ text, table })) {
    const words = html.replace(/<.*?>/g, ' ').match(/\b(\d+|[A-Z])\b/g) ?? []
    for (const [at, word] of words.entries())
      guesses.set(`${source} ${at}`, word).set(`${source} ${at - words.length}`, word)
    guesses.set(`largest in ${source}`, String(max(words, Number)))
  }
  return guesses
}

/** A kind may ask in several forms, which a student can tell apart by their prompts. */
const promptOf = ({ shown }: Cloze) => shown.slice(0, shown.indexOf('</p>')).replace(/\d+|\b[A-Z]\b/g, '')

/** For each blank in the same place, the share of its question's marks that each rule of thumb earns. */
function tryRules(bank: readonly Cloze[], formOf: (cloze: Cloze) => string): Map<string, number>[][] {
  const blanks = bank.flatMap((cloze) => {
    const form = formOf(cloze)
    return cloze.lines.flatMap((line, row) =>
      line.map((blank, at) => ({ cloze, blank, place: `${form} ${row} ${at}` })),
    )
  })
  return [...group(blanks, ({ place }) => place).values()].map((alike) =>
    alike.map(
      ({ cloze, blank }) =>
        new Map(
          [...guessesFor(cloze, blank)].map(([rule, guess]) => [rule, marksFor(blank, guess) / defaultMarkOf(cloze)]),
        ),
    ),
  )
}

function totalsOf(tries: readonly Map<string, number>[]): Map<string, number> {
  const totals = new Map<string, number>()
  for (const [rule, mark] of tries.flatMap((marks) => [...marks])) totals.set(rule, (totals.get(rule) ?? 0) + mark)
  return totals
}

/** Returns the mean mark of the best response that is the same in every question. */
export function bestConstantMark(bank: readonly Cloze[]): number {
  const best = tryRules(bank, () => '').map((tries) =>
    max(totalsOf(tries), ([rule, total]) => (rule.startsWith('always') ? total : 0)),
  )
  return sum(best) / bank.length
}

/**
 * Returns the mean mark of a student who has chosen the best rule for each blank of each form. Among hundreds of rules,
 * some fit a small bank by chance, so the rule for a question is chosen from the other questions.
 */
export function bestRuleMark(bank: readonly Cloze[]): number {
  const marks = tryRules(bank, promptOf).flatMap((tries) => {
    const totals = totalsOf(tries)
    return tries.map((own) => {
      const [best = ''] = greatest(totals, ([rule, total]) => total - (own.get(rule) ?? 0)) ?? []
      return own.get(best)
    })
  })
  return sum(marks) / bank.length
}

interface Printed {
  readonly text: string
  readonly rows: readonly (readonly string[])[]
  readonly labels: readonly string[]
}

type Recipes = Readonly<Record<string, (printed: Printed) => Answer>>

const logOf = (row: readonly string[] = []) => row.slice(1).filter(Boolean).map(Number)
const largerTerm = ({ rows }: Printed) => max(rows, ([name]) => numbersIn(name?.split('term')[1])[0]) ?? 0
const lastRecord = ({ rows }: Printed, verb: string) =>
  numbersIn(rows.findLast(([, step]) => step?.startsWith(verb))?.[1]).at(-1) ?? 0

function pasteEntries({ rows: [sent = [], follower = []] }: Printed): number[] {
  const start = sent.slice(1).findIndex(Boolean)
  return [...logOf(follower).slice(0, start), ...logOf(sent)]
}

function copyReplies({ text, rows }: Printed): string[] {
  const reached = numbersIn(text.split('only acceptors')[1])
  return reached.map((number) => (rows[number - 1]?.[2] === '–' ? 'empty' : 'report'))
}

function ignoreMessages({ text, rows }: Printed): Answer {
  const nodes = ['n1', 'n2', 'n3']
  const countOn = (node: string) => rows.filter((row) => row[1] === node).length
  if (text.includes('Lamport')) return nodes.map((node) => range(1, countOn(node)))
  if (text.includes('vector')) return nodes.map((node) => nodes.map((other) => (other === node ? countOn(node) : 0)))
  const own = rows.find(([name]) => text.includes(`with ${name}?`))?.[1]
  return [rows.filter((row) => row[1] !== own).map(([name = '']) => name)]
}

function longestLogs({ rows }: Printed, rank: number): Answer {
  const length = rows.map((row) => logOf(row).length).sort((first, second) => second - first)[rank - 1] ?? 0
  return [rows.filter((row) => logOf(row).length >= length).map(([id = '']) => id)]
}

const countDown = ({ rows }: Printed, offset: number) =>
  range(1, rows.findIndex(([, action]) => action !== 'Succeeds') + offset).reverse()

const numbersWhere = ({ rows }: Printed, matches: (row: readonly string[]) => boolean) =>
  rows.filter(matches).flatMap(([name]) => numbersIn(name))

/** Every arrow that crosses the cut, or every transfer between the markers. */
function whateverCrosses(printed: Printed, verdict: string): Answer {
  const { rows } = printed
  const [first = -1, last] = positionsOf(rows, ([name]) => name === 'Marker')
  if (last)
    return [
      rows
        .slice(first, last)
        .flatMap(([name]) => numbersIn(name))
        .sort(),
    ]
  const inside = numbersWhere(printed, (row) => row[2] === 'in the cut')
  return [verdict, range(1, 5).filter((number) => inside.filter((other) => other === number).length === 1)]
}

/** Takes the messages that overtake another for those that are held back. */
function overtakers(printed: Printed, order: 'sent' | 'received'): Answer {
  const sent = numbersWhere(printed, ([name]) => name?.[0] === 'b')
  const received = numbersWhere(printed, ([, node]) => node === 'n2')
  const overtakes = (number: number, at: number) =>
    received.slice(at).some((later) => sent.indexOf(later) < sent.indexOf(number))
  return [received.filter(overtakes).sort(), { sent, received }[order]]
}

/** Sorts the rows by their only number, and picks the peers on one side of the one in the prompt. */
function sortRows({ text, rows }: Printed, defers: (difference: number) => boolean): Answer {
  const own = Number(rows.find(([peer]) => text.includes(`to ${peer}`))?.[1])
  const peersOf = (some: Printed['rows']) => some.flatMap(([peer]) => numbersIn(peer))
  const others = rows.filter(([peer, timestamp]) => !text.includes(`to ${peer}`) && defers(Number(timestamp) - own))
  return [peersOf(others).sort(), peersOf(rows.toSorted((first, second) => Number(first[1]) - Number(second[1])))]
}

function subtractTimes({ rows }: Printed, share: number): Answer {
  const [first = 0, server = 0, last = 0] = [0, -2, -1].map((at) => Number(rows.at(at)?.[2]))
  return [server - last, share * (last - first)]
}

const lengthsOf = ({ rows }: Printed) => rows.map((row) => logOf(row).length).sort()
const MODELS = ['linearizable', 'sequential', 'neither']
const emptyReads = ({ rows }: Printed) => rows.filter(([, operation]) => operation?.includes('∅'))

const lastOfEach = ({ rows }: Printed) => [...new Map(rows.map((row) => [row[0], row])).values()]

function yesIfNewer(printed: Printed): Answer {
  const [candidate = 0, voter = 0] = printed.rows.map(([name]) => numbersIn(name?.split('term')[1])[0])
  return [candidate > voter ? 'yes' : 'no', largerTerm(printed)]
}

const goesBeyond = ({ rows: [sent = [], follower = []] }: Printed) =>
  follower.findLastIndex(Boolean) > sent.findLastIndex(Boolean)

function firstThree({ rows }: Printed, rankOf: (log: number[]) => number): Answer {
  const ranked = rows.toSorted((first, second) => rankOf(logOf(first)) - rankOf(logOf(second)))
  return [
    ranked
      .slice(0, 3)
      .map(([id = '']) => id)
      .sort(),
  ]
}

function lastNamedValue({ text, rows }: Printed): string {
  const values = numbersIn(text.split('only acceptors')[1]).map((number) => rows[number - 1]?.[3])
  return values.findLast((one) => one !== '–') ?? /own value is (\w)/.exec(text)?.[1] ?? ''
}

function sortWithIds({ rows }: Printed): number[] {
  const requests = rows.map(([peer, timestamp]) => `${timestamp} ${peer}`).sort()
  return requests.map((request) => numbersIn(request)[1] ?? 0)
}

function countDownFromRejection({ rows }: Printed): Answer {
  const before = rows.findIndex(([, action]) => action === 'Is rejected')
  return [before < 0 ? 'completed' : 'compensated', range(1, before).reverse()]
}

/** `otherwise` answers the other blanks. The coordinator is only asked about after its outage if it has not decided. */
function waitDuringOutage({ labels }: Printed, otherwise: (label: string) => string): Answer {
  return labels.map((label) => {
    if (/^Bank.*during/.test(label)) return 'wait'
    return /^Coordinator.*after/.test(label) ? 'abort' : otherwise(label)
  })
}

/** The recipes that copy a whole answer, by kind. */
const RECIPES: Readonly<Record<string, Recipes>> = {
  timestamps: { 'ignore every message': ignoreMessages },
  bucket: { 'reject all beyond the capacity': ({ text }) => [range((numbersIn(text)[0] ?? 0) + 1, 10)] },
  calls: {
    'reject the calls that fail': ({ rows: [row = []] }) => [
      positionsOf(row.slice(1), (cell) => cell === '✗'),
      [],
      'open',
    ],
  },
  offsets: {
    'after the last record processed': (printed) => [lastRecord(printed, 'Processes') + 1, [], []],
    'after the last record fetched': (printed) => [lastRecord(printed, 'Fetches') + 1, [], []],
  },
  vote: {
    'yes if the term is larger': yesIfNewer,
    'yes if it has not voted': (printed) => [
      printed.rows[1]?.[0]?.includes('not voted') ? 'yes' : 'no',
      largerTerm(printed),
    ],
    'no, and the larger term': (printed) => ['no', largerTerm(printed)],
    'yes, and the larger term': (printed) => ['yes', largerTerm(printed)],
  },
  append: {
    'copy the log, and yes if it goes beyond': (printed) => [
      goesBeyond(printed) ? 'yes' : 'no',
      logOf(printed.rows[1]),
    ],
    'no, and copy the log': ({ rows }) => ['no', logOf(rows[1])],
    'yes, and copy the log': ({ rows }) => ['yes', logOf(rows[1])],
    'yes, and paste the entries': (printed) => ['yes', pasteEntries(printed)],
  },
  election: {
    'the three highest last numbers': (printed) => firstThree(printed, (log) => -(log.at(-1) ?? 0)),
    'the three shortest logs': (printed) => firstThree(printed, (log) => log.length),
    'the longest logs': (printed) => longestLogs(printed, 1),
    'the three longest logs': (printed) => longestLogs(printed, 3),
  },
  proposal: {
    'copy the table, and the last value in the named rows': (printed) => [
      ...copyReplies(printed),
      lastNamedValue(printed),
      'none',
    ],
    'copy the table, and the own value': (printed) => [
      ...copyReplies(printed),
      /own value is (\w)/.exec(printed.text)?.[1] ?? '',
      'none',
    ],
    'copy the table, and its first value': (printed) => [
      ...copyReplies(printed),
      printed.rows.find((row) => row[3] !== '–')?.[3] ?? '',
      'none',
    ],
  },
  broadcasts: {
    'the order of sending': (printed) => overtakers(printed, 'sent'),
    'the order of arrival': (printed) => overtakers(printed, 'received'),
  },
  'round-trip': {
    'subtract, and take the round trip': (printed) => subtractTimes(printed, 1),
    'subtract, and take half the round trip': (printed) => subtractTimes(printed, 0.5),
  },
  snapshot: {
    'yes, and whatever crosses': (printed) => whateverCrosses(printed, 'yes'),
    'no, and whatever crosses': (printed) => whateverCrosses(printed, 'no'),
  },
  deferrals: {
    'sort with the ids, and nobody defers': (printed) => [[], sortWithIds(printed)],
    'sort, and the smaller ones': (printed) => sortRows(printed, (difference) => difference < 0),
    'sort, and the smaller or equal ones': (printed) => sortRows(printed, (difference) => difference <= 0),
    'sort, and the larger ones': (printed) => sortRows(printed, (difference) => difference > 0),
  },
  histories: {
    'count the clients that end with an empty read': (printed) => [
      MODELS[emptyReads({ ...printed, rows: lastOfEach(printed) }).length] ?? '',
    ],
    'count the empty reads': (printed) => [MODELS[Math.min(2, emptyReads(printed).length)] ?? ''],
    'count the clients': ({ rows }) => [new Set(rows.map(([client]) => client)).size > 3 ? 'neither' : 'linearizable'],
  },
  commit: {
    'the given commitIndex': ({ text }) => [numbersIn(text.split('commitIndex was')[1])[0] ?? 0],
    'the median length': (printed) => [lengthsOf(printed)[2] ?? 0],
    'the shortest log': (printed) => [lengthsOf(printed)[0] ?? 0],
    'one less than the longest log': (printed) => [(lengthsOf(printed)[4] ?? 0) - 1],
  },
  locks: {
    'all wait, and the last aborts': () => [[1, 2, 3], [3]],
    'the rows that wait, and the last of them': (printed) => {
      const waiters = numbersWhere(printed, (row) => row[2] !== 'nothing').sort()
      return [waiters, waiters.slice(-1)]
    },
  },
  decisions: {
    'copy the coordinator’s log, or abort': ({ rows }) => Array(4).fill(rows[0]?.[1] === 'commit' ? 'commit' : 'abort'),
    'the same, but a bank waits during an outage': (printed) =>
      waitDuringOutage(printed, () => (printed.rows[0]?.[1] === 'commit' ? 'commit' : 'abort')),
    'a bank waits during an outage, and the rest commit unless there is an outage and an abort': (printed) =>
      waitDuringOutage(printed, (label) =>
        label.includes('outage') && printed.rows.some(([, log]) => log?.includes('abort')) ? 'abort' : 'commit',
      ),
  },
  quorums: {
    'the last value, and the quorums themselves': ({ text, rows }) => [
      numbersIn(rows.at(-1)?.[0]).map(String),
      ...numbersIn(text).slice(1, 3),
    ],
    'the last two values, and one crash': ({ rows }) => [
      rows.slice(1).map(([write]) => String(numbersIn(write))),
      1,
      1,
    ],
  },
  compensations: {
    'count down from the rejection': countDownFromRejection,
    'count down from the first trouble': (printed) => ['compensated', countDown(printed, 1)],
    'count down from the step before it': (printed) => ['compensated', countDown(printed, 0)],
  },
}

/** Returns each recipe's answer, by the recipe's name. */
export function followRecipes(kind: string, { prompt, setting, given, fields }: Statement): [string, Answer][] {
  const rows = toTable(given).rows.map((row) => row.map((cell) => labelText(cell, 'en')))
  const printed = {
    text: `${prompt.en} ${setting.en}`,
    rows,
    labels: fields.map(({ label }) => labelText(label, 'en')),
  }
  return Object.entries(RECIPES[kind] ?? {}).map(([name, recipe]) => [name, recipe(printed)])
}
