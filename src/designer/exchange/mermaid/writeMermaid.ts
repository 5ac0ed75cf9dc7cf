// Writes a design as a Mermaid flowchart, which reads back with the same names, kinds, replicas and connections, and
// with each cache in front of the same components.
import { capitalize } from '../../../text/grammar.ts'
import type { Language, LocalizedText } from '../../../text/localizedText.ts'
import type { Component, Design } from '../../design.ts'
import type { Kind } from '../sketch/sketch.ts'
import { escapeLabel } from './labels.ts'
import { originArrowsOf } from './originArrows.ts'

export const MERMAID_OMISSIONS: LocalizedText = {
  en: 'A flowchart leaves out traffic, capacities, timings, routes, policies, zones, failover, autoscaling and objectives. The JSON file keeps them.',
  fr: 'Un diagramme omet le trafic, les capacités, les durées, les routes, les politiques, les zones, le basculement, l’autoscaling et les objectifs. Le fichier JSON les conserve.',
}

const BRACKETS: Readonly<Record<Kind, readonly [string, string]>> = {
  client: ['([', '])'],
  cdn: ['>', ']'],
  gateway: ['{{', '}}'],
  'load-balancer': ['[/', '\\]'],
  service: ['[', ']'],
  cache: ['((', '))'],
  database: ['[(', ')]'],
  queue: ['[[', ']]'],
  worker: ['(', ')'],
  'third-party': ['[/', '/]'],
}

const classOf = (kind: string): string => `faultline-${kind}`

/** Returns the kind that an exported node states in its class. */
export function kindOfClass(className: string | undefined): Kind | undefined {
  return (Object.keys(BRACKETS) as Kind[]).find((kind) => classOf(kind) === className)
}

/** Mermaid's keywords, such as `end` and `class`, are in lower case. */
const nodeId = capitalize

export function writeMermaid(design: Design, lang: Language): string {
  const { name, components, connections } = design
  return [
    ...(name === undefined ? [] : ['---', `title: ${quoteTitle(name)}`, '---']),
    'flowchart LR',
    `  %% ${MERMAID_OMISSIONS[lang]}`,
    ...components.map((component) => `  ${writeNode(component)}`),
    ...[...connections, ...originArrowsOf(design)].map(({ from, to }) => `  ${nodeId(from)} --> ${nodeId(to)}`),
    '',
  ].join('\n')
}

/** The title is a YAML string, in which Mermaid and Markdown must find no tag, directive or fence. */
function quoteTitle(name: string): string {
  return JSON.stringify(name).replace(
    /[<>%`\p{Zl}\p{Zp}]/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

function writeNode(component: Component): string {
  const { id, name = id, kind } = component
  const [open, close] = BRACKETS[kind]
  const replicas = kind !== 'client' && component.replicas > 1 ? ` × ${component.replicas}` : ''
  return `${nodeId(id)}${open}"${escapeLabel(name)}${replicas}"${close}:::${classOf(kind)}`
}
