// Turns a Mermaid flowchart into a sketch.
import type { LocalizedText } from '../../../text/localizedText.ts'
import { is } from '../adapt/rule.ts'
import * as texts from '../importTexts.ts'
import { parseYaml } from '../parseYaml.ts'
import {
  kindOfName,
  mentionsNginx,
  namesNameServer,
  namesOutside,
  onlyMentionsKind,
  wordsOf,
} from '../sketch/guessKind.ts'
import { isTool, namesScheduler } from '../sketch/guessTool.ts'
import {
  type Access,
  ARROWS_MAX,
  type Arrow,
  adapted,
  arrowBetween,
  arrowName,
  BOXES_MAX,
  type Box,
  type ImportNote,
  type Kind,
  type Sketch,
  skipped,
} from '../sketch/sketch.ts'
import type { FlowchartSource } from './findFlowcharts.ts'
import { decodeEntities, linesOf } from './labels.ts'
import { type FlowNode, type Link, parseStatements } from './parseStatements.ts'
import { kindOfClass } from './writeMermaid.ts'

interface Flowchart {
  readonly nodes: Map<string, FlowNode>
  readonly edges: (Arrow & { readonly link: Link })[]
  /** The nodes in each subgraph, at any depth. */
  readonly members: Map<string, Set<string>>
  /** The ids of the subgraphs that gather third parties. */
  readonly outsideGroups: string[]
  readonly notes: ImportNote[]
}

export function readMermaid(source: FlowchartSource): Sketch | { readonly why: LocalizedText } {
  const chart = collect(source)
  if (!chart) return { why: texts.tooLarge }
  const { nodes, edges, members, outsideGroups, notes } = chart
  const isGroup = (id: string) => (members.get(id)?.size ?? 0) > 0
  const withContext = (box: Box): Box => {
    // What a worker publishes says nothing about how it gets its own work.
    const own = edges.filter(({ from, to }) => to === box.key || (from === box.key && box.kind !== 'worker'))
    const isOutside = box.isOutside || outsideGroups.some((id) => members.get(id)?.has(box.key))
    return { ...box, isOutside, hasJobArrow: own.some(({ link }) => carriesJobs(link)) }
  }
  const boxes = [...nodes.values()]
    .filter(({ id }) => !isGroup(id))
    .map(boxOf)
    .map(withContext)
  const boxesAt = (id: string) => boxes.filter(({ key }) => key === id || members.get(id)?.has(key))
  /** An arrow to a subgraph leads to the nodes that no other node in it points to. */
  const entrancesOf = (id: string) => {
    const inner = edges.filter(({ from }) => members.get(id)?.has(from))
    const entrances = boxesAt(id).filter(({ key }) => !inner.some(({ to }) => to === key))
    return entrances.length > 0 ? entrances : boxesAt(id).slice(0, 1)
  }
  const arrows: Arrow[] = []
  const understood = new Set<Link>()
  const incoming = new Map(boxes.map((box) => [box, [] as Link[]]))
  for (const { from, to, link } of edges) {
    const targets = entrancesOf(to)
    for (const box of boxesAt(from))
      for (const target of targets) {
        const [caller, callee] = orient(box, target, link)
        arrows.push(arrowBetween(caller, callee))
        // A store's commands are not HTTP methods, although some have the same names.
        if (![caller, callee].some(is('database', 'cache'))) incoming.get(callee)?.push(link)
        const impliesQueue =
          [caller, callee].some(is('cache')) || (caller.kind === 'service' && callee.kind === 'worker')
        if (impliesQueue && carriesJobs(link)) understood.add(link)
        if (!consumes(box, target, link)) continue
        understood.add(link)
        notes.push(adapted(arrowName(box, target), texts.pulledFromQueue))
      }
    if (arrows.length > ARROWS_MAX) return { why: texts.tooLarge }
  }
  for (const links of incoming.values()) if (accessOf(links)) for (const link of links) understood.add(link)
  const linkedGroups = [...nodes.values()].filter(
    ({ id }) => isGroup(id) && edges.some(({ from, to }) => from === id || to === id),
  )
  const unread = edges.filter(({ link }) => !understood.has(link))
  const labels = new Set(unread.flatMap(({ link }) => decodeEntities(linesOf(link.label).join(' ')) || []))
  const frontMatter = parseYaml(source.frontMatter, 'failsafe')
  const title = 'why' in frontMatter ? undefined : frontMatter.get('title')
  return {
    ...(typeof title === 'string' && { name: title }),
    boxes: [...incoming].map(([box, links]) => ({ ...box, access: accessOf(links) })),
    arrows,
    notes: [
      ...notes,
      ...[...labels].map((label) => skipped(label, texts.arrowLabel)),
      ...linkedGroups.map((node) => adapted(boxOf(node).name, texts.subgraphArrows)),
    ],
  }
}

/** Returns null if the flowchart is too large. As in Mermaid, a node's last label counts. */
function collect(source: FlowchartSource): Flowchart | null {
  const chart: Flowchart = { nodes: new Map(), edges: [], members: new Map(), outsideGroups: [], notes: [] }
  const { nodes, edges, members, notes } = chart
  const openSubgraphs: string[] = []
  const declare = (node: FlowNode) => {
    nodes.set(node.id, { ...nodes.get(node.id), ...node })
    // A node belongs to the first subgraph that mentions it.
    if ([...members].some(([id, inside]) => inside.has(node.id) && !openSubgraphs.includes(id))) return
    for (const id of openSubgraphs) members.get(id)?.add(node.id)
  }
  for (const statement of parseStatements(source)) {
    if (statement.kind === 'unknown') notes.push(skipped(statement.text, texts.unknownLine(statement.line)))
    else if (statement.kind === 'end') openSubgraphs.pop()
    else if (statement.kind === 'subgraph') {
      declare(statement.node)
      members.set(statement.node.id, new Set())
      openSubgraphs.push(statement.node.id)
      if (namesOutside(boxOf(statement.node).name)) chart.outsideGroups.push(statement.node.id)
    } else {
      const { groups, links } = statement
      if (groups.flat().length > BOXES_MAX) return null
      groups.flat().forEach(declare)
      edges.push(...links.flatMap((link, index) => edgesBetween(groups[index] ?? [], groups[index + 1] ?? [], link)))
    }
    if (nodes.size + notes.length > BOXES_MAX || edges.length > ARROWS_MAX) return null
  }
  const isLinked = (id: string) => edges.some(({ from, to }) => from === id || to === id)
  const linkIds = edges.flatMap(({ link }) => link.id ?? [])
  for (const id of [...members.keys(), ...linkIds]) if (!isLinked(id)) nodes.delete(id)
  return chart
}

function edgesBetween(sources: readonly FlowNode[], targets: readonly FlowNode[], link: Link): Flowchart['edges'] {
  return link.direction === 'invisible'
    ? []
    : sources.flatMap((from) => targets.map((to) => ({ from: from.id, to: to.id, link })))
}

/** A count at the end of a label: `API × 3` or `API (x3)`. */
const REPLICAS = / \(?(?:× ?|x)([1-9]\d?)\)?$/

function boxOf(node: FlowNode): Box {
  const lines = linesOf(node.label ?? node.id)
  const label = lines.join(' ')
  const exactKind = kindOfClass(node.className)
  const count = REPLICAS.exec(label)
  const replicas = count ? Number(count[1]) : exactKind && 1
  const [subject = ''] = decodeEntities(lines[0] ?? '')
    .replace(REPLICAS, '')
    .split(DETAILS)
  return {
    key: node.id,
    name: decodeEntities(label.slice(0, count?.index)) || node.id,
    heading: decodeEntities(lines[0] ?? ''),
    kind: exactKind ?? guessKind(node, lines.map(decodeEntities)),
    isExact: exactKind !== undefined,
    isOutside: namesOutside(node.className ?? ''),
    ...(replicas && { replicas }),
    ...(!exactKind && {
      isNginx: mentionsNginx(`${node.id} ${label}`),
      isNameServer: namesNameServer(subject),
      isKindOnlyMentioned: !isPipe(node) && !isStore(node) && onlyMentionsKind(subject),
      whySkipped: reasonToSkip(node, lines),
    }),
  }
}

const ANNOTATIONS = /^(?:comment|braces?|brace-[lr]|text|note|junction|f-circ|filled-circle|fork|join)$/
const MONITORING = /^(?:monitoring|metrics|logging|tracing|observability|supervision)(?: stack)?$/
const DEAD_LETTERS = /\b(?:dlq|dlx|dlt|dead ?letters?)(?: (?:queue|topic|exchange))?s?$/
/** What separates the start of a label from its details. */
const DETAILS = /[(:,·]| [-–—] /

function reasonToSkip({ shape = '' }: FlowNode, [firstLine = '']: readonly string[]): LocalizedText | undefined {
  if (ANNOTATIONS.test(shape)) return texts.annotation
  const [heading = ''] = firstLine.split(DETAILS)
  if (namesScheduler(heading)) return texts.scheduler
  if (DEAD_LETTERS.test(wordsOf(heading))) return texts.deadLetters
  return isTool(heading) || MONITORING.test(wordsOf(heading)) ? texts.tooling : undefined
}

const CYLINDERS = ['[(', 'cyl', 'cylinder', 'db', 'database', 'lin-cyl', 'disk', 'lined-cylinder']
const STORES = /^(?:data-?store|stored-data|bow-rect|bow-tie-rectangle|internal-storage|win(?:dow)?-pane|bucket)$/
const PIPES = ['h-cyl', 'das', 'horizontal-cylinder']

const isPipe = ({ shape = '' }: FlowNode): boolean => PIPES.includes(shape)
const isStore = ({ shape = '' }: FlowNode): boolean => CYLINDERS.includes(shape) || STORES.test(shape)

/** The start of a label says what a node is. Its details, in brackets or on later lines, often mention other things. */
function guessKind(node: FlowNode, lines: readonly string[]): Kind {
  const { id } = node
  const [heading = '', ...details] = lines.flatMap((line) => line.split(DETAILS))
  const clues = [heading, id, ...details].flatMap((text) => kindOfName(text) ?? [])
  if (isPipe(node)) return 'queue'
  if (isStore(node)) return clues.find((kind) => ['cache', 'queue', 'database'].includes(kind)) ?? 'database'
  const [firstDetail = ''] = details.filter(Boolean)
  // A detail such as "Sends email to users" does not make a client.
  const described = kindOfName(firstDetail)
  const hinted = kindOfName(id) ?? (described === 'client' ? undefined : described)
  return kindOfName(heading) ?? (/\bserveu?rs?\b/i.test(heading) ? undefined : hinted) ?? 'service'
}

/** How far a kind usually is from the users. */
const DEPTH: Readonly<Record<Kind, number>> = {
  client: 0,
  cdn: 1,
  gateway: 1,
  'load-balancer': 1,
  service: 1,
  queue: 2,
  worker: 3,
  cache: 4,
  database: 5,
  'third-party': 5,
}

const CONSUMING =
  /^(?:(?:consume|subscribe|poll|pull|pop|read|listen|receive|dequeue)s?|consomme|lit|ecoute|s abonne)\b/
const PRODUCING = /\b(?:publi|produ|write|send|push|emit|enqueue|ecrit|envoie)/

const QUEUEING =
  /\b(?:(?:en|de)?queue[sd]?|publish(?:es)?|subscribes?|consumes?|pub ?sub|bull ?mq|[lr]push|b[lr]pop|xadd)\b/
/** “Read jobs” may be about a job board. */
const JOBS =
  /^(?:(?:push|pop|add|send|dispatch|schedule|submit|pull|poll|async|background)(?:e?s)? (?:job|task)s?|jobs?)$/

function carriesJobs({ label }: Link): boolean {
  const words = wordsOf(linesOf(label).join(' '))
  return (QUEUEING.test(words) || JOBS.test(words)) && !/cach|invalidat/.test(words)
}

/** True if the label of an arrow to a queue says that messages are only taken from it. */
function consumes(from: Box, to: Box, link: Link): boolean {
  const isQueue = to.kind === 'queue' || (to.kind === 'cache' && carriesJobs(link))
  if (!isQueue || (from.kind !== 'service' && from.kind !== 'worker')) return false
  const words = wordsOf(linesOf(link.label).join(' '))
  return CONSUMING.test(words) && !PRODUCING.test(words)
}

/** The safe methods only read (RFC 9110, section 9.2.1). */
const READING_METHOD = /\b(?:GET|HEAD|OPTIONS)\b/
const WRITING_METHOD = /\b(?:POST|PUT|PATCH|DELETE)\b/
/** Beside these words, `DELETE` is not an HTTP method. */
const SQL = /\b(?:SELECT|INSERT|UPDATE)\b/

/** Undefined unless each of the links names an HTTP method. */
function accessOf(links: readonly Link[]): Access | undefined {
  const [reads, writes] = [READING_METHOD, WRITING_METHOD].map((method) =>
    links.some(({ label }) => method.test(label)),
  )
  if (!links.every(({ label }) => READING_METHOD.test(label) || WRITING_METHOD.test(label))) return undefined
  if (links.some(({ label }) => SQL.test(label))) return undefined
  if (reads) return writes ? 'both' : 'read'
  return writes ? 'write' : undefined
}

/** A link without a direction leads away from the users, or else as it is written. */
function orient(from: Box, to: Box, link: Link): [caller: Box, callee: Box] {
  const isReversed = consumes(from, to, link) || (link.direction === 'either' && DEPTH[from.kind] > DEPTH[to.kind])
  return isReversed ? [to, from] : [from, to]
}
