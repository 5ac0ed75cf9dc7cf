// The pattern's challenges, numbered from easy to hard.
import type { Pattern } from '../../patterns/definePattern.ts'
import type { Run } from '../../sim/run.ts'
import { showChallenge } from '../challenges/showChallenge.ts'
import { useMessages, useText } from '../i18n/messages.ts'
import css from './Situations.module.css'

export function Challenges({ pattern, run }: { readonly pattern: Pattern; readonly run: Run }) {
  const m = useMessages()
  const text = useText()
  return (
    <section className={`${css.situations} ${css.challenges}`}>
      <h2>{m.palette.groups.challenge}</h2>
      <ol className={css.list}>
        {pattern.challenges.map((challenge, index) => (
          <li key={challenge.id}>
            <button
              type="button"
              className={css.situation}
              aria-current={challenge.id === run.challenge || undefined}
              onClick={() => showChallenge(pattern, challenge)}
            >
              <span className={css.play} aria-hidden>
                {index + 1}
              </span>
              {text(challenge.title)}
            </button>
          </li>
        ))}
      </ol>
    </section>
  )
}
