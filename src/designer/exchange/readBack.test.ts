import { describe, expect, test } from 'vitest'
import { requireDesign } from '../document/readDesign.ts'
import { displayName, flattenSteps, routesOf, targetsOf } from '../document/wiring.ts'
import { targetOf } from '../editing/changes.ts'
import { designOfTemplate } from '../templates/template.ts'
import { TEMPLATES } from '../templates/templates.ts'
import { designOf } from '../testing.ts'
import { writeMermaid } from './mermaid/writeMermaid.ts'
import { readBack } from './readBack.ts'
import { readBackTexts } from './readBackTexts.ts'
import { imported, readBackOf } from './testing.ts'

const SITE = `services:
  edge: { image: nginx, ports: [80], links: [site, help] }
  site: { build: ., links: [ledger, hot, jobs] }
  help: { image: example/help }
  mailer: { build: ., command: celery worker, links: [jobs, ledger] }
  ledger: { image: postgres }
  hot: { image: redis }
  jobs: { image: rabbitmq }`

test('a Compose file is read back in both languages', () => {
  const { design } = imported(SITE)
  expect(readBackOf(design, 'en')).toEqual({
    Users: 'sends “read” (53%), “write” (13%) and “help” (33%, read-only) requests to edge',
    edge: 'forwards “read” and “write” to site; forwards “help” to help',
    site: 'for “read”, reads from ledger (database) through hot (cache); for “write”, queries ledger (database), then publishes to jobs (queue)',
    help: 'calls nothing',
    mailer: 'for each message from jobs (queue), queries ledger (database)',
  })
  expect(readBackOf(design, 'fr').edge?.replace(/\s/g, ' ')).toBe(
    'transmet « read » et « write » à site ; transmet « help » à help',
  )
})

describe.each(['en', 'fr'] as const)('in %s, each route, step and connection appears', (lang) => {
  const { quote, separator } = readBackTexts[lang]
  const designs = TEMPLATES.flatMap((template) => {
    const design = requireDesign(designOfTemplate(template, lang))
    return [
      { id: template.id, design },
      { id: `the flowchart of ${template.id}`, design: imported(writeMermaid(design, lang)).design },
    ]
  })

  test.each([...designs, { id: 'a Compose file', design: imported(SITE).design }])('for $id', ({ design }) => {
    for (const component of design.components.filter(({ kind }) => kind !== 'queue')) {
      const line = readBack(design, component, lang) ?? ''
      for (const id of targetsOf(design, component.id)) expect(line).toContain(displayName(design, id))
      for (const route of routesOf(component)) expect(line).toContain(quote(route))
      const clauseOf = (route: string) => line.split(separator).find((clause) => clause.includes(quote(route))) ?? line
      if (component.kind === 'gateway')
        for (const [route, id] of Object.entries(component.routes))
          expect(clauseOf(route)).toContain(displayName(design, id))
      if (component.kind !== 'service' && component.kind !== 'worker') continue
      const routes = component.kind === 'worker' ? { '': component.steps } : component.routes
      for (const [route, steps] of Object.entries(routes)) {
        const ids = flattenSteps(steps).flatMap(({ step }) => [targetOf(step), ('call' in step && step.cache) || []])
        let rest = clauseOf(route)
        for (const name of ids.flat().map((id) => displayName(design, id))) {
          expect(rest).toContain(name)
          rest = rest.slice(rest.indexOf(name) + name.length)
        }
      }
    }
  })
})

test('the options of a step are read back, and so is a route that no request takes', () => {
  const parallel = [
    { call: 'db', write: true },
    { call: 'ads', route: 'pick', optional: true },
  ]
  const design = designOf({
    components: [
      { id: 'users', kind: 'client', routes: { read: 1, search: 1 } },
      { id: 'api', kind: 'service', routes: { read: [{ parallel, percent: 10 }], old: [{ call: 'db' }] } },
      { id: 'ads', kind: 'third-party' },
      { id: 'db', kind: 'database', replicas: 2 },
    ],
    connections: [{ from: 'users', to: 'api' }],
  })
  expect(readBackOf(design, 'en').api?.split('; ')).toEqual([
    'for “read”, writes to db (database × 2) and calls ads (third party) on the route “pick” (optional) in parallel (10% of the time)',
    'for “old” (never received), queries db (database × 2)',
    'for “search”, calls nothing',
  ])
})

test('a gateway that no request reaches has no route, but keeps its connections', () => {
  const { design, lines } = imported('graph LR\nUser --> API; Gateway --> a & b')
  expect(lines).toMatchObject({ Gateway: 'is connected to a and b, but sends no traffic there', a: 'calls nothing' })
  expect(readBackOf(design, 'fr').Gateway).toBe('a une connexion vers a et b, mais n’y envoie aucun trafic')
})

test.each([
  ['', ', then queries DB (database)'],
  ['|POST /notes|', ', then queries DB (database)'],
  ['|GET /notes|', ''],
])('a route that publishes and has a cache writes to its database, unless its arrow %s only reads', (label, write) => {
  const { lines } = imported(`flowchart LR
    Users --> Gateway --> Accounts --> Ledger[(Ledger)]
    Gateway -->${label} Notes --> DB[(DB)] & Cache & Kafka
    Kafka --> Worker`)
  expect(lines.Notes).toContain(`reads from DB (database) through Cache (cache)${write}, then publishes to Kafka`)
})
