// Lists the kinds of question in which the learner carries out the pattern by hand.
import { practiceCards } from '../../../practice/cards.ts'
import { practiceLink } from '../../../runs/links/lessonLink.ts'
import { practiceKey } from '../../../runs/progress/progress.ts'
import { Icon } from '../../../view/icons.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { missedCases } from '../progress/practiceProgress.ts'
import { useProgress } from '../progress/progressStore.ts'
import { Tick } from '../progress/Tick.tsx'
import css from './lists.module.css'

const listTexts = {
  en: { title: 'Practice by hand', cases: (count: number) => `${count} cases` },
  fr: { title: 'Entraînement à la main', cases: (count: number) => `${count} cas` },
}

export function PracticeList({ patternId }: { readonly patternId: string }) {
  const text = useText()
  const texts = useTexts(listTexts)
  const { progress } = useProgress()
  const cards = practiceCards.filter(({ pattern }) => pattern === patternId)
  if (cards.length === 0) return null
  return (
    <section className={css.section}>
      <h2>{texts.title}</h2>
      <ul className={css.list}>
        {cards.map((card) => {
          const hasMisses = missedCases(card, progress).length > 0
          return (
            <li key={card.id}>
              <a className={css.item} href={practiceLink(patternId, card.id)}>
                {hasMisses || practiceKey(patternId, card.id) in progress.done ? (
                  <Tick hasMisses={hasMisses} />
                ) : (
                  <span className={css.badge}>
                    <Icon name="edit" size={14} />
                  </span>
                )}
                <span>{text(card.title)}</span>
                <span className={css.minutes}>{texts.cases(card.cases.length)}</span>
              </a>
            </li>
          )
        })}
      </ul>
    </section>
  )
}
