// Whatever an import accepts can be run, including the files that it must cut down to the limits.
// @module-tag long
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { sampleSize } from '../../../tests/tools/level.ts'
import { runCommand } from '../../cli/testing.ts'
import { pick, type Random, randomStream } from '../../sim/random.ts'

const BOXES_MAX = 40

/** From the users to the data. Each sort of box has its names, and its image in a Compose file. */
const TIERS: readonly (readonly [names: readonly string[], image?: string])[] = [
  [['user', 'browser']],
  [['cdn', 'gateway', 'load-balancer'], 'nginx'],
  [['api', 'web']],
  [['api', 'mailer', 'stripe']],
  [['queue'], 'rabbitmq'],
  [['worker']],
  [['redis', 'cache'], 'redis'],
  [['database'], 'postgres'],
]

/** Most arrows lead a little further from the users, and a few lead anywhere. */
function randomBoxes(random: Random) {
  const boxes = Array.from({ length: random.int(2, BOXES_MAX) }, (_, index) => {
    const tier = random.int(0, TIERS.length - 1)
    const [names = [], image] = TIERS[tier] ?? []
    // A number at the end would make replicas.
    return { name: `n${index}x-${pick(random, names)}`, tier, image }
  })
  return boxes.map((box) => {
    const others = boxes.filter((other) => other !== box)
    const next = others.filter(({ tier }) => tier > box.tier && tier <= 2 * box.tier + 2)
    const targets = Array.from({ length: pick(random, [0, 1, 1, 1, 2, 3]) }, () => (random.chance(10) ? others : next))
    return { ...box, targets: targets.flatMap((among) => (among.length > 0 ? pick(random, among).name : [])) }
  })
}

type Boxes = ReturnType<typeof randomBoxes>

const FORMATS = {
  flowchart: (boxes: Boxes) =>
    ['graph LR', ...boxes.flatMap(({ name, targets }) => [name, ...targets.map((to) => `${name} --> ${to}`)])].join(
      '\n',
    ),
  'Compose file': (boxes: Boxes) => {
    const services = boxes.map(({ name, tier, image, targets }) => [
      name,
      { ...(image ? { image } : { build: name }), ...(tier < 2 && { ports: [80] }), depends_on: [...new Set(targets)] },
    ])
    return JSON.stringify({ services: Object.fromEntries(services) })
  },
}

test.each(Object.entries(FORMATS))('a random %s gives a design that runs', async (_, write) => {
  const property = fc.asyncProperty(fc.noShrink(fc.nat()), async (seed) => {
    const text = write(randomBoxes(randomStream(seed, 'import')))
    const { code, out, err } = await runCommand('import -', { '-': text })
    if (code !== 0) return void expect(err, text).toContain('no component to import')
    const run = await runCommand('run - --until 100ms', { '-': out })
    expect(run.code, `${run.err}\n${text}`).toBe(0)
  })
  await fc.assert(property, { numRuns: sampleSize(25, 500) })
})
