// Says in one line what a component does with its requests. It reads only the finished design, so it shows every guess
// that an import has made about routes and calls.
import { joinWithAnd, withoutArticle } from '../../text/grammar.ts'
import { enFormat, frFormat } from '../../text/interfaceFormats.ts'
import type { Language } from '../../text/localizedText.ts'
import type { CallStep, Client, Component, Design, Gateway, Service, Step } from '../design.ts'
import { displayName, findComponent, referencesOf, routesOf, sourcesOf, targetsOf } from '../document/wiring.ts'
import { receivedRoutes } from '../editing/routes.ts'
import { KINDS } from '../kinds.ts'
import { readBackTexts } from './readBackTexts.ts'

const FORMATS = { en: enFormat, fr: frFormat }

/** Undefined for a cache, a database, a queue or a third party, which its callers' lines name with its kind. */
export function readBack(design: Design, component: Component, lang: Language): string | undefined {
  if (!hasLine(component)) return undefined
  const t = readBackTexts[lang]
  const idle = idleTargets(design, component).map((id) => mention(design, id, lang))
  const clauses = [...clausesOf(design, component, lang), ...(idle.length > 0 ? [t.idle(joinWithAnd(idle, lang))] : [])]
  return clauses.join(t.separator) || t.callsNothing
}

/** Returns the targets that none of the component's routes or steps uses. */
function idleTargets(design: Design, { id, kind }: Component): string[] {
  if (KINDS[kind].hasOneTarget) return []
  const used = referencesOf(design).flatMap(({ from, to }) => (from === id ? to : []))
  return targetsOf(design, id).filter((target) => !used.includes(target))
}

function clausesOf(design: Design, component: Component, lang: Language): string[] {
  const t = readBackTexts[lang]
  const name = (id = '') => mention(design, id, lang)
  const targets = targetsOf(design, component.id).map(name)
  switch (component.kind) {
    case 'client':
      return targets.map((target) => t.sends(describeShares(component, lang), target))
    case 'gateway': {
      const groups = groupRoutes(design, component, lang, (route) => name(component.routes[route]))
      return groups.flatMap(([target, routes]) => (target ? t.forwards(routes, target) : []))
    }
    case 'service': {
      const describe = (route: string) => describeSteps(design, component.routes[route] ?? [], lang)
      const groups = targets.length > 0 ? groupRoutes(design, component, lang, describe) : []
      return groups.map(([steps, routes]) => t.on(routes, steps))
    }
    case 'worker': {
      const [queue] = sourcesOf(design, component.id).map(name)
      return [t.on(queue ? t.messageFrom(queue) : t.eachMessage, describeSteps(design, component.steps, lang))]
    }
    default:
      return targets.map((target) => t.forwards(t.everyRequest, target))
  }
}

/** "api (service × 3)" */
export function nameWithKind(component: Component, lang: Language): string {
  const replicas = 'replicas' in component && component.replicas > 1 ? ` × ${component.replicas}` : ''
  return `${component.name ?? component.id} (${withoutArticle(KINDS[component.kind].noun[lang])}${replicas})`
}

const hasLine = ({ kind }: Component): boolean => kind !== 'queue' && KINDS[kind].sends.length > 0

function mention(design: Design, id: string, lang: Language): string {
  const component = findComponent(design, id)
  return component && !hasLine(component) ? nameWithKind(component, lang) : displayName(design, id)
}

function describeShares({ routes, writes }: Client, lang: Language): string {
  const t = readBackTexts[lang]
  const total = Object.values(routes).reduce((sum, share) => sum + share, 0)
  const shares = Object.entries(routes).map(([route, share]) => {
    const percent = (100 * share) / total
    const [plainName, access] = writes.includes(route) ? ['write', t.writing] : ['read', t.reading]
    const details = [FORMATS[lang].percent(percent < 1 ? percent : Math.round(percent)), route !== plainName && access]
    return withDetails(t.quote(route), details)
  })
  return joinWithAnd(shares, lang)
}

/** Returns each distinct description, with the routes that have it. */
function groupRoutes(
  design: Design,
  component: Gateway | Service,
  lang: Language,
  describe: (route: string) => string,
): [description: string, routes: string][] {
  const t = readBackTexts[lang]
  const received = receivedRoutes(design, component.id)
  const isUnused = (route: string) => received.length > 0 && !received.includes(route)
  const routes = [...new Set([...routesOf(component), ...received])]
  const descriptions = [...new Set(routes.map(describe))]
  return descriptions.map((description) => {
    const names = routes
      .filter((route) => describe(route) === description)
      .map((route) => (isUnused(route) ? t.neverReceived(t.quote(route)) : t.quote(route)))
    return [description, joinWithAnd(names, lang)]
  })
}

function describeSteps(design: Design, steps: readonly Step[], lang: Language): string {
  const t = readBackTexts[lang]
  return steps.map((step) => describeStep(design, step, lang)).join(t.next) || t.callsNothing
}

function describeStep(design: Design, step: Step, lang: Language): string {
  const t = readBackTexts[lang]
  const details = [step.percent < 100 && t.chance(FORMATS[lang].percent(step.percent)), step.optional && t.optional]
  if ('call' in step) return withDetails(describeCall(design, step, lang), details)
  if ('publish' in step) return withDetails(t.publishesTo(mention(design, step.publish, lang)), details)
  const actions = step.parallel.map((inner) => describeStep(design, inner, lang))
  return withDetails(t.inParallel(joinWithAnd(actions, lang)), details)
}

/** Unless the step decides, a call reads or writes as its request does. */
function describeCall(design: Design, { call, route, write, cache }: CallStep, lang: Language): string {
  const t = readBackTexts[lang]
  const plainVerb = findComponent(design, call)?.kind === 'database' ? t.queries : t.calls
  const verb = write ? t.writesTo : write === false || cache !== undefined ? t.readsFrom : plainVerb
  const action = verb(mention(design, call, lang))
  const routed = route === undefined ? action : t.withRoute(action, t.quote(route))
  return cache === undefined || write ? routed : t.through(routed, mention(design, cache, lang))
}

function withDetails(text: string, details: readonly (string | false)[]): string {
  return details.some(Boolean) ? `${text} (${details.filter(Boolean).join(', ')})` : text
}
