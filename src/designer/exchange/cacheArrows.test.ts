// An arrow from a cache to X means that each of its callers reads X through it.
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { sampleSize } from '../../../tests/tools/level.ts'
import type { Design } from '../design.ts'
import { displayName } from '../document/wiring.ts'
import { isCaller } from '../editing/changes.ts'
import { servedSteps } from '../editing/defaultSteps.ts'
import { designOf } from '../testing.ts'
import { importDesign } from './importDesign.ts'
import { writeMermaid } from './mermaid/writeMermaid.ts'
import type { Kind } from './sketch/sketch.ts'
import { imported, outlineOf } from './testing.ts'

/** Lists the reads through a cache, as "caller > cache > origin". */
function cachedReads(design: Design): string[] {
  const reads = design.components
    .filter(isCaller)
    .flatMap((caller) =>
      servedSteps(design, caller).flatMap(({ step }) =>
        'call' in step && step.cache && !step.write ? [[caller.id, step.cache, step.call]] : [],
      ),
    )
  return [...new Set(reads.map((ids) => ids.map((id) => displayName(design, id)).join(' > ')))].sort()
}

const chart = (body: string, kinds: Record<string, Kind> = {}) =>
  imported(`graph LR\n${body}`, { kinds: new Map(Object.entries(kinds)) })

test.each([
  ['User --> Web --> Loans[(Loans)] & Cache; Cache --> Books[(Books)]', ['Web > Cache > Books']],
  ['User --> Web --> Loans[(Loans)] & Cache; Cache --> Search', ['Web > Cache > Search']],
  ['User --> Web --> Loans[(Loans)] & Cache; Cache --> Mailer', ['Web > Cache > Mailer']],
  ['User -->|POST /loan| Web --> Loans[(Loans)] & Cache; Cache --> Books[(Books)]', ['Web > Cache > Books']],
  ['User --> Web --> Mailer --> Loans[(Loans)] & Cache; Cache --> Books[(Books)]', ['Mailer > Cache > Books']],
  ['User --> MQ --> Worker --> Loans[(Loans)] & Cache; Cache --> Books[(Books)]', ['Worker > Cache > Books']],
  [
    'User --> Web --> Loans[(Loans)] & Books[(Books)] & Cache & Redis; Cache --> Books; Redis --> Loans',
    ['Web > Cache > Books', 'Web > Redis > Loans'],
  ],
  [
    'User --> Web --> Loans[(Loans)] & Books[(Books)] & Cache & Redis; Redis --> Loans',
    ['Web > Cache > Books', 'Web > Redis > Loans'],
  ],
])('in %s, each cache is in front of what it points to', (body, reads) => {
  const { design, notes } = chart(body)
  expect(cachedReads(design)).toEqual(reads)
  expect(notes).not.toContain('→')
})

test.each<Record<string, Kind>>([
  { Loans: 'service' },
  { Books: 'service' },
  { Books: 'third-party' },
  { Search: 'database' },
  { Redis: 'cache' },
])('a cache keeps its origin after the correction %j', (kinds) => {
  const { design } = chart('User --> Web --> Search & Loans[(Loans)] & Redis; Redis --> Books[(Books)]', kinds)
  expect(cachedReads(design)).toEqual(['Web > Redis > Books'])
})

test('an arrow that fills the cache is the response', () => {
  const { design, notes } = chart('User --> Web --> Loans[(Loans)] & Cache; Cache --> Books[(Books)] --> Cache')
  expect(cachedReads(design)).toEqual(['Web > Cache > Books'])
  expect(notes).toMatch(/^Books → Cache: Responses[^\n]*$/)
})

test('a cache with two origins keeps the database, and gets advice that works', () => {
  const body = 'User --> Web --> Cache --> Search & Books[(Books)]'
  const { design, wiring, notes } = chart(body)
  expect(cachedReads(design)).toEqual(['Web > Cache > Books'])
  expect(wiring).toContain('Web > Search')
  expect(notes).toMatch(/^Web → Cache → Search: .* draw a separate cache in front of it\.$/)
  const advised = chart('User --> Web --> Cache --> Books[(Books)]; Web --> Redis --> Search')
  expect(cachedReads(advised.design)).toEqual(['Web > Cache > Books', 'Web > Redis > Search'])
})

test('a cache whose origin would close a cycle is put in front of nothing else', () => {
  const { design, notes } = chart('User --> Web --> Search --> Loans[(Loans)] & Cache; Cache --> Web')
  expect(cachedReads(design)).toEqual([])
  expect(notes).toContain('Search → Cache: The caller cannot call')
})

test.each(['Mailer', 'SendGrid'])('a cache in front of %s gets one note, whose advice works', (consumer) => {
  const draw = (arrow: string) =>
    `User --> Web --> Search; Web & Search --> Redis & Books[(Books)]; Redis ${arrow} ${consumer}`
  const { notes } = importDesign(`graph LR\n${draw('-->')}`, 'en')
  expect(notes).toMatchObject([{ kind: 'adapted', subject: 'Redis', why: { en: expect.stringContaining(consumer) } }])
  for (const { kinds, wiring } of [chart(draw('-->|jobs|')), chart(draw('-->'), { Redis: 'queue' })]) {
    expect(kinds.Redis).toBe('queue')
    expect(wiring.filter((connection) => connection.endsWith(`> ${consumer}`))).toEqual([
      expect.stringContaining('Redis'),
    ])
  }
})

describe('an exported flowchart', () => {
  /** Each service lists its calls, as `target` or `cache:target`. The first service is the one that users call. */
  function designWith(services: Record<string, string>): Design {
    const stepOf = (text: string) => {
      const [call = '', cache] = text.split(':').reverse()
      return { call, ...(cache && { cache }) }
    }
    const steps = Object.values(services).flatMap((calls) => calls.split(' ').map(stepOf))
    const others = [...new Set(steps.map(({ call }) => call))].filter((id) => !(id in services))
    return designOf({
      components: [
        { id: 'users', kind: 'client', routes: { read: 1 } },
        ...Object.entries(services).map(([id, calls]) => ({
          id,
          kind: 'service' as const,
          routes: { read: calls.split(' ').map(stepOf) },
        })),
        ...others.map((id) => ({ id, kind: id === 'search' ? ('service' as const) : ('database' as const) })),
        ...[...new Set(steps.flatMap(({ cache }) => cache ?? []))].map((id) => ({ id, kind: 'cache' as const })),
      ],
      connections: [{ from: 'users', to: 'web' }],
    })
  }

  test.each<[Record<string, string>, string[]]>([
    [{ web: 'redis:books loans' }, []],
    [{ web: 'search redis:books' }, []],
    [{ web: 'redis:books valkey:loans' }, []],
    [{ web: 'redis:books desk', desk: 'redis:loans' }, []],
    [{ web: 'books redis:loans' }, ['Redis --> Loans']],
    [{ web: 'redis:search books' }, ['Redis --> Search']],
    [{ web: 'books redis:loans desk', desk: 'redis:fines' }, ['Redis --> Loans']],
    [{ web: 'redis:books redis:loans' }, ['Redis --> Loans', 'Redis --> Books']],
    [{ web: 'books redis:loans valkey:loans' }, ['Redis --> Loans', 'Valkey --> Loans']],
  ])('of %j keeps what each cache fronts, with the arrows %j', (services, arrows) => {
    const design = designWith(services)
    const text = writeMermaid(design, 'en')
    const result = imported(text)
    expect(text.match(/(?:Redis|Valkey) --> \w+/g) ?? []).toEqual(arrows)
    expect(result).toMatchObject({ ...outlineOf(design), notes: '' })
    expect(cachedReads(result.design)).toEqual(cachedReads(design))
  })

  test('says that it skips an arrow from a cache to what none of its callers calls', () => {
    const text = writeMermaid(designWith({ web: 'redis:books desk', desk: 'loans' }), 'en')
    expect(imported(`${text}Redis --> Loans`)).toMatchObject({
      wiring: imported(text).wiring,
      notes: expect.stringMatching(/^redis → loans: /),
    })
  })
})

const CLIENT = 'Visitors'
const SERVICES = ['Desk', 'Search', 'Mailer', 'Fines']
const CACHES = ['Redis', 'Memcached', 'Hotcache']
const DATABASES = ['Books', 'Loans', 'Members']
const SERVERS = [...SERVICES, ...CACHES, ...DATABASES]

const arrowsOf = (from: readonly string[], to: readonly string[], maxLength: number, minLength = 0) =>
  fc.array(fc.tuple(fc.constantFrom(...from), fc.constantFrom(...to)), { minLength, maxLength })

/** Most arrows are those that people draw, and a few lead anywhere. */
const flowcharts = fc
  .tuple(
    arrowsOf([CLIENT], SERVICES, 2, 1),
    arrowsOf(SERVICES, SERVERS, 6),
    arrowsOf(SERVICES, CACHES, 3, 1),
    arrowsOf(CACHES, [...SERVICES, ...DATABASES], 3, 1),
    arrowsOf([CLIENT, ...SERVERS], [CLIENT, ...SERVERS], 1),
  )
  .map((groups) => groups.flat().filter(([from, to]) => from !== to))
  .chain((arrows) => fc.shuffledSubarray(arrows, { minLength: arrows.length }))

function draw(name: string): string {
  if (DATABASES.includes(name)) return `${name}[(${name})]`
  return name === 'Hotcache' ? 'hotCache[Hotcache]' : name
}

test('in a random flowchart, each arrow means what it says, or a note names it or one of its boxes', {
  tags: 'long',
}, async () => {
  const property = fc.property(flowcharts, (arrows) => {
    const text = `graph LR\n${arrows.map((arrow) => arrow.map(draw).join(' --> ')).join('\n')}`
    const { design, notes } = importDesign(text, 'en')
    if (!design) throw new Error(`This flowchart was refused:\n${text}`)
    // A client with several targets becomes one client for each.
    const wiring = outlineOf(design).wiring.map((connection) => connection.replace(/ \(\w+\)/, ''))
    const reads = cachedReads(design)
    // A box without traffic keeps its arrows, and so does a cache that fronts a service, so those notes excuse nothing.
    const subjects = notes
      .filter(({ kind, why }) => kind !== 'unreached' && !why.en.startsWith('Its callers read'))
      .map(({ subject }) => subject)
    const isNoted = (...parts: string[]) => parts.some((part) => subjects.includes(part))
    for (const [from, to] of arrows) {
      if (isNoted(from, to, `${from} → ${to}`)) continue
      if (!CACHES.includes(from)) expect(wiring, text).toContain(`${from} > ${to}`)
      else
        for (const [caller] of arrows.filter((arrow) => arrow[1] === from))
          if (!isNoted(`${caller} → ${from}`, `${caller} → ${from} → ${to}`))
            expect(reads, text).toContain(`${caller} > ${from} > ${to}`)
    }
  })
  await fc.assert(property, { numRuns: sampleSize(200, 3000) })
})
