// Lists the kinds of question in which the learner carries out the pattern by hand, with the cases that were missed.
import { practiceCards } from '../../../practice/cards.ts'
import { practiceLink } from '../../../runs/links/lessonLink.ts'
import { practiceKey } from '../../../runs/progress/progress.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { Icon } from '../../../view/icons.tsx'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { missedCases } from '../progress/practiceProgress.ts'
import { useProgress } from '../progress/progressStore.ts'
import { Tick } from '../progress/Tick.tsx'
import css from './lists.module.css'

const listTexts = {
  en: {
    cases: (count: number) => `${count} cases`,
    missed: (titles: readonly string[]) => `Missed: ${titles.join('; ')}`,
  },
  fr: {
    cases: (count: number) => `${count} cas`,
    missed: (titles: readonly string[]) => `À revoir : ${titles.join(' ; ')}`,
  },
}

interface Props {
  readonly patternId: string
  readonly title?: LocalizedText
}

export function PracticeList({ patternId, title }: Props) {
  const m = useMessages()
  const text = useText()
  const texts = useTexts(listTexts)
  const { progress } = useProgress()
  const cards = practiceCards.filter(({ pattern }) => pattern === patternId)
  if (cards.length === 0) return null
  return (
    <section className={css.section}>
      <h2>{title ? text(title) : m.palette.groups.practice}</h2>
      <ul className={css.list}>
        {cards.map((card) => {
          const missed = missedCases(card, progress)
          const hasMisses = missed.length > 0
          return (
            <li key={card.id}>
              <a className={css.item} href={practiceLink(patternId, card.id, missed[0]?.id)}>
                {hasMisses || practiceKey(patternId, card.id) in progress.done ? (
                  <Tick hasMisses={hasMisses} />
                ) : (
                  <span className={css.badge}>
                    <Icon name="edit" size={14} />
                  </span>
                )}
                <span>
                  <span>{text(card.title)}</span>{' '}
                  {hasMisses && (
                    <small className={css.missed}>{texts.missed(missed.map((one) => text(one.title)))}</small>
                  )}
                </span>
                <span className={css.minutes}>{texts.cases(card.cases.length)}</span>
              </a>
            </li>
          )
        })}
      </ul>
    </section>
  )
}
