// A sketch is what an imported file says about a system: boxes and arrows, which need not obey a design's rules yet.
import type { Language, LocalizedText } from '../../../text/localizedText.ts'
import type { Component } from '../../design.ts'
import { excerptOf } from '../importTexts.ts'

export type Kind = Component['kind']

export type Access = 'read' | 'write' | 'both'

export interface Box {
  /** Unique within the sketch. */
  readonly key: string
  readonly name: string
  /** What its id is made from. Default: its name. */
  readonly id?: string
  /** The first line of its label. */
  readonly heading?: string
  readonly kind: Kind
  /** True if the user chose the kind, or the arrows confirm it. */
  readonly isKindChosen?: boolean
  /** True for a container whose image does not say what it is. */
  readonly isKnownByNameOnly?: boolean
  /** True if the file states the kind. Such a box is never merged, converted or given a client. */
  readonly isExact?: boolean
  /** Set only if the file gives the number. */
  readonly replicas?: number
  /** Whether users can reach it. Set only if the file says so. */
  readonly isPublic?: boolean
  /** The image that it runs, or what that is built from. */
  readonly software?: string
  /** It tells two programs apart, but its words are no clue to a kind. */
  readonly inlineDockerfile?: string
  readonly isNginx?: boolean
  /** True for a flowchart's box that is named as a DNS server. */
  readonly isNameServer?: boolean
  /** True if its kind rests on one word of its label, which may only say what it works with, as in “Postgres Sink”. */
  readonly isKindOnlyMentioned?: boolean
  /** True if the label of one of its arrows speaks of queued jobs or messages. */
  readonly hasJobArrow?: boolean
  /** True for a worker that became a service although nothing calls it. Users do not call it either. */
  readonly isBackground?: boolean
  /** True for a service whose only input is a queue to which it also publishes. */
  readonly isStage?: boolean
  /** True if its subgraph or its class says that another company runs it. */
  readonly isOutside?: boolean
  /** What its requests do. Set only if every arrow to it names an HTTP method. */
  readonly access?: Access | undefined
  /** For a cache, the keys of the boxes that its arrows pointed to. */
  readonly origins?: readonly string[]
  /** Why it is left out, unless the user keeps it. */
  readonly whySkipped?: LocalizedText | undefined
  readonly isKept?: boolean
  /** These notes are only shown if the box is imported. */
  readonly notes?: readonly ImportNote[]
}

export interface Arrow {
  readonly from: string
  readonly to: string
}

/** Tells the user that a part of the file was left out, was not taken literally, gets no request, or has no worker. */
export interface ImportNote {
  readonly kind: 'skipped' | 'adapted' | 'unreached' | 'unconsumed'
  /** The part, in the file's own words. */
  readonly subject: string
  readonly why: LocalizedText
}

export interface Sketch {
  readonly name?: string
  readonly boxes: readonly Box[]
  readonly arrows: readonly Arrow[]
  readonly notes: readonly ImportNote[]
}

/** Far more than a design can hold. These limits bound the time spent on a large file. */
export const BOXES_MAX = 200
export const ARROWS_MAX = 1000

export const skipped = (subject: string, why: LocalizedText): ImportNote => ({
  kind: 'skipped',
  subject: excerptOf(subject),
  why,
})
export const adapted = (subject: string, why: LocalizedText): ImportNote => ({
  kind: 'adapted',
  subject: excerptOf(subject),
  why,
})

/** Lists the subjects of the notes of one kind, under each of their reasons. */
export function groupNotes(
  notes: readonly ImportNote[],
  kind: ImportNote['kind'],
  lang: Language,
): { reason: string; subjects: string }[] {
  const groups = new Map<string, string[]>()
  for (const { subject, why } of notes.filter((note) => note.kind === kind))
    groups.set(why[lang], [...(groups.get(why[lang]) ?? []), subject])
  return [...groups].map(([reason, subjects]) => ({ reason, subjects: subjects.join(', ') }))
}

export function targetsOf({ boxes, arrows }: Sketch, box: Box): Box[] {
  return arrows.flatMap(({ from, to }) => (from === box.key ? boxes.filter(({ key }) => key === to) : []))
}

export function sourcesOf({ boxes, arrows }: Sketch, box: Box): Box[] {
  return arrows.flatMap(({ from, to }) => (to === box.key ? boxes.filter(({ key }) => key === from) : []))
}

/** Returns the box and all that it leads to, nearest first. */
export function reachedFrom(sketch: Sketch, start: Box): Box[] {
  const reached = new Set([start])
  for (const box of reached) for (const target of targetsOf(sketch, box)) reached.add(target)
  return [...reached]
}

/** The words that may tell what a box does. */
export const cluesOf = ({ name, software = '' }: Box): string => `${name} ${software}`

export const arrowBetween = (from: Box, to: Box): Arrow => ({ from: from.key, to: to.key })
export const arrowName = (from: Box, to: Box): string => `${from.name} → ${to.name}`

export function distinctArrows(arrows: readonly Arrow[]): Arrow[] {
  return [...new Map(arrows.map((arrow) => [JSON.stringify([arrow.from, arrow.to]), arrow])).values()]
}
