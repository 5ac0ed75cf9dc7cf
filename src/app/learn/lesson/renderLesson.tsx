// Converts a lesson's HTML to React elements. Only text markup, links, figures and curves are allowed. Bold glossary
// terms open their definition.
import { createElement, Fragment, type ReactNode } from 'react'
import { resolveLessonTarget } from '../../../runs/links/lessonLink.ts'
import { TermButton } from '../glossary/TermButton.tsx'
import type { TermFinder } from '../glossary/useTermFinder.ts'
import { type FoundFigure, listFigures, specOf } from './lessonFigures.ts'
import { Questions } from './Questions.tsx'

const ALLOWED_TAGS: ReadonlySet<string> = new Set([
  ...'h2 h3 h4 p ul ol li dl dt dd pre blockquote details summary table thead tbody tr th td hr'.split(' '),
  ...'em strong b i code br sup sub'.split(' '),
])

/** React rejects whitespace text nodes inside these elements. */
const TABLE_CONTAINERS: ReadonlySet<string> = new Set(['table', 'thead', 'tbody', 'tr'])

export interface Section {
  readonly id: string
  readonly title: string
}

export interface ParsedLesson {
  readonly body: HTMLElement
  readonly boldPhrases: readonly string[]
  readonly sections: readonly Section[]
}

/** A page of the documentation has only `renderOtherLink`, and a lesson has the rest. */
interface LessonParts {
  readonly lessonId?: string
  readonly findTerm?: TermFinder
  renderHeading?(level: 'h2' | 'h3', id: string, title: ReactNode): ReactNode
  renderFigure?(figure: FoundFigure): ReactNode
  /** For a link that leads neither into the app nor to the web. */
  renderOtherLink?(href: string, title: ReactNode): ReactNode
}

/** Drops the lesson's `h1`, because the page already shows the title. */
export function parseLesson(html: string): ParsedLesson {
  const { body } = new DOMParser().parseFromString(html, 'text/html')
  body.querySelector('h1')?.remove()
  const sections = [...body.querySelectorAll('h2')].map(({ id, textContent }) => ({ id, title: textContent }))
  return { body, boldPhrases: boldPhrasesIn(body), sections }
}

function boldPhrasesIn(element: Element): string[] {
  return [...element.querySelectorAll('strong')].map((strong) => strong.textContent)
}

/** Returns the id of the section that first links to a situation or shows it in a figure. */
export function findSectionAbout({ body }: ParsedLesson, situation: string): string | undefined {
  const mention = [...body.querySelectorAll('a:not(details a), img')].find(
    (element) => element.getAttribute('href') === `try:${situation}` || specOf(element)?.split('?')[0] === situation,
  )
  let block = mention?.closest('body > *')
  while (block && !block.id) block = block.previousElementSibling
  return block?.id
}

/** Tags that are not allowed are replaced by their content. */
export function renderLesson({ body }: ParsedLesson, parts?: LessonParts): ReactNode {
  return renderChildren(body, parts)
}

function renderChildren(node: Node, parts?: LessonParts): ReactNode[] {
  return [...node.childNodes].map((child, index) => {
    if (child instanceof Text) return renderText(child, index)
    // The children are never reordered, so the index is a safe key.
    return child instanceof Element ? <Fragment key={index}>{renderElement(child, parts)}</Fragment> : null
  })
}

/** Words get an element of their own, which survives a browser's translation when the lesson or its terms change. */
function renderText({ data, parentElement }: Text, key: number): ReactNode {
  if (TABLE_CONTAINERS.has(parentElement?.localName ?? '')) return null
  return data.trim() === '' || parentElement?.closest('code') ? data : <span key={key}>{data}</span>
}

function renderElement(element: Element, parts?: LessonParts): ReactNode {
  const tag = element.localName
  const image = tag === 'p' ? element.querySelector('img:only-child') : null
  const figure = image && listFigures(image.ownerDocument.body).find((found) => found.image === image)
  if (parts?.renderFigure && figure) return parts.renderFigure(figure)
  if (element.matches('.curve'))
    // The build has drawn it, and escapes any HTML in the Markdown.
    return <figure className={element.className} dangerouslySetInnerHTML={{ __html: element.innerHTML }} />
  const children = renderChildren(element, parts)
  if (parts?.renderHeading && element.id && (tag === 'h2' || tag === 'h3'))
    return parts.renderHeading(tag, element.id, children)
  if (tag === 'a') {
    // Controls cannot be nested, so a term inside a link gets its own button after the link.
    const [term] = boldPhrasesIn(element).flatMap((phrase) => parts?.findTerm?.(phrase) ?? [])
    return (
      <>
        {renderLink(element.getAttribute('href') ?? '', children, parts)}
        {term && <TermButton term={term} />}
      </>
    )
  }
  if (!ALLOWED_TAGS.has(tag)) return children
  if (element.matches('.prose-questions')) return <Questions>{children}</Questions>
  if (isInvitation(element)) return <p className="prose-invitation">{children}</p>
  // A table or a listing may scroll sideways, which must be possible by keyboard.
  const tabIndex = tag === 'table' || tag === 'pre' ? 0 : undefined
  const rendered = createElement(tag, { tabIndex, translate: tag === 'code' ? 'no' : undefined }, ...children)
  const canBeTerm = tag === 'strong' && !element.closest('a') && !element.querySelector('a')
  const term = canBeTerm && parts?.findTerm?.(element.textContent)
  return term ? <TermButton term={term}>{rendered}</TermButton> : rendered
}

/** True for a paragraph that only links to a situation, and so means nothing on paper. */
function isInvitation(element: Element): boolean {
  return element.matches('p:has(> a[href^="try:"]), details > p:has(> a)') && element.childNodes.length === 1
}

function renderLink(href: string, title: ReactNode, parts?: LessonParts): ReactNode {
  const target = resolveLessonTarget(href, parts?.lessonId)
  if (!target) return parts?.renderOtherLink?.(href, title) ?? title
  if (target.kind === 'web')
    return (
      <a href={target.href} target="_blank" rel="noreferrer">
        {title}
      </a>
    )
  return (
    <a href={target.href} className={target.kind === 'run' ? 'prose-try' : undefined}>
      {title}
    </a>
  )
}
