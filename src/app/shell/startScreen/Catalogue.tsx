// Every pattern, grouped by family: the catalogue, which leads to the labs, and the list of lessons.

import type { ComponentType, ReactNode } from 'react'
import type { Card } from '../../../pattern-api/definePattern.ts'
import { card as primer } from '../../../patterns/primer/content/card.ts'
import { lessonLink } from '../../../runs/links/lessonLink.ts'
import { lessonKey } from '../../../runs/progress/progress.ts'
import { PRACTICE_LINK, TEXTBOOKS_LINK } from '../../../session/navigation/router.ts'
import { Icon } from '../../../view/icons.tsx'
import { thumbnailOf } from '../../learn/cards/cards.ts'
import { FAMILIES } from '../../learn/cards/order.ts'
import { Thumbnail } from '../../learn/cards/Thumbnail.tsx'
import { useHoverPlayer } from '../../learn/cards/useHoverPlayer.ts'
import { EnglishTitle } from '../../learn/glossary/EnglishTitle.tsx'
import { guides } from '../../learn/guides/guides.ts'
import { type LessonCard, lessonsOf } from '../../learn/lesson/lessonList.ts'
import { lessonTexts } from '../../learn/lesson/texts.ts'
import { PRACTICE_TITLE } from '../../learn/practice/texts.ts'
import { useMissedQuestions } from '../../learn/progress/missedQuestions.ts'
import { useIsDone } from '../../learn/progress/progressStore.ts'
import { Tick } from '../../learn/progress/Tick.tsx'
import { useFinishedWork } from '../../learn/progress/useFinishedWork.ts'
import { useCompact } from '../../ui/browser/useMedia.ts'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { useCatalogue } from '../../ui/state/useCatalogue.ts'
import css from './Catalogue.module.css'
import { useStartTexts } from './texts.ts'

export function Catalogue() {
  const texts = useStartTexts()
  return (
    <section aria-labelledby="patterns">
      <h2 id="patterns" className="visually-hidden">
        {texts.patterns}
      </h2>
      <Families className={css.tiles} heading="h3" Item={PatternCards} />
    </section>
  )
}

export function LessonList() {
  const { page } = useMessages()
  const text = useText()
  const { allLessons } = useTexts(lessonTexts)
  return (
    <div>
      <h1 className={css.title}>{allLessons}</h1>
      <p className={`${css.guide} ${css.otherLists}`}>
        <a href={TEXTBOOKS_LINK}>{page.textbooks}</a>
        <a href={PRACTICE_LINK}>{text(PRACTICE_TITLE)}</a>
      </p>
      <ul className={css.rows}>
        {lessonsOf(primer).map((card) => (
          <LessonLink key={card.id} card={card} />
        ))}
      </ul>
      <Families className={css.rows} heading="h2" Item={LessonLinks} />
    </div>
  )
}

interface ItemProps {
  readonly card: Card
}

interface FamiliesProps {
  readonly className: string | undefined
  readonly heading: 'h2' | 'h3'
  readonly Item: ComponentType<ItemProps>
}

/** On a phone, each family can be collapsed, and only the first starts open. */
function Families({ className, heading: Heading, Item }: FamiliesProps) {
  const m = useMessages()
  const { familyQuestions } = useStartTexts()
  const isCollapsible = useCompact()
  const catalogue = useCatalogue()
  return FAMILIES.map((family, index) => {
    const title = (
      <Heading className={css.heading}>
        <span>{m.families[family]}</span> <span>{familyQuestions[family]}</span>
      </Heading>
    )
    const list = (
      <>
        <GuideLinks family={family} />
        <ul className={className}>
          {catalogue
            .filter((card) => card.family === family)
            .map((card) => (
              <Item key={card.id} card={card} />
            ))}
        </ul>
      </>
    )
    return isCollapsible ? (
      <details key={family} className={css.family} data-family={family} open={index === 0}>
        <summary>
          {title}
          <span>
            <Icon name="chevronDown" size={18} />
          </span>
        </summary>
        {list}
      </details>
    ) : (
      <div key={family} className={css.family} data-family={family}>
        {title}
        {list}
      </div>
    )
  })
}

function GuideLinks({ family }: Pick<Card, 'family'>) {
  const text = useText()
  const { compare } = useTexts(lessonTexts)
  return guides
    .filter((guide) => guide.family === family)
    .map(({ id, title }) => (
      <p key={id} className={css.guide}>
        <span>{compare}</span> <a href={lessonLink(id)}>{text(title)}</a>
      </p>
    ))
}

/** A pattern, followed by its sub-patterns. The subtitle is the learner's work, or else a problem that it addresses. */
function PatternCards({ card }: ItemProps) {
  const text = useText()
  const finished = useFinishedWork(card.id)
  const hasMisses = useMissedQuestions(card.id).length > 0
  return (
    <>
      <CardLink card={card} href={`#/${card.id}`} subtitle={finished || text(card.symptoms[0]?.says ?? card.summary)}>
        {finished && <Tick onCorner hasMisses={hasMisses} />}
      </CardLink>
      {card.parts?.map((part) => (
        <CardLink key={part.id} card={part} href={`#/${part.id}`} subtitle={text(part.says)} />
      ))}
    </>
  )
}

function LessonLinks({ card }: ItemProps) {
  return lessonsOf(card).map((lesson) => <LessonLink key={lesson.id} card={lesson} />)
}

function LessonLink({ card }: { readonly card: LessonCard }) {
  const text = useText()
  const isDone = useIsDone(lessonKey(card.id))
  return (
    <CardLink card={card} href={lessonLink(card.id)} subtitle={text(card.summary)}>
      {isDone && <Tick onCorner />}
    </CardLink>
  )
}

interface CardLinkProps {
  readonly card: Pick<Card, 'id' | 'title'>
  readonly href: string
  readonly subtitle: string
  /** Shown over the thumbnail. */
  readonly children?: ReactNode
}

function CardLink({ card, href, subtitle, children }: CardLinkProps) {
  const text = useText()
  const { player, playbackHandlers } = useHoverPlayer()
  return (
    <li>
      <a className={css.card} href={href} {...playbackHandlers}>
        <span className={css.thumbnail}>
          <Thumbnail marks={thumbnailOf(card)} player={player} />
          {children}
        </span>
        <span>
          <strong>{text(card.title)}</strong>
          <EnglishTitle title={card.title} />
          <span className={css.subtitle}>{subtitle}</span>
        </span>
      </a>
    </li>
  )
}
