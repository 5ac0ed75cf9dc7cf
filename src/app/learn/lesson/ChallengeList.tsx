// Lists the pattern's challenges, numbered from easiest to hardest.

import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { challengeKey } from '../../../runs/progress/progress.ts'
import type { Run } from '../../../sim/run.ts'
import { useMessages, useText } from '../../ui/i18n/messages.ts'
import { showChallenge } from '../challenges/showChallenge.ts'
import { useProgress } from '../progress/progressStore.ts'
import { Tick } from '../progress/Tick.tsx'
import css from './lists.module.css'

export function ChallengeList({ pattern, run }: { readonly pattern: Pattern; readonly run?: Run }) {
  const m = useMessages()
  const text = useText()
  const done = useProgress(({ progress }) => progress.done)
  return (
    <section className={css.section}>
      <h2>{m.palette.groups.challenge}</h2>
      <ol className={css.list}>
        {pattern.challenges.map((challenge, index) => (
          <li key={challenge.id}>
            <button
              type="button"
              className={css.item}
              aria-current={challenge.id === run?.challenge || undefined}
              onClick={() => showChallenge(pattern, challenge)}
            >
              {challengeKey(pattern.card.id, challenge.id) in done ? (
                <Tick />
              ) : (
                <span className={css.badge} aria-hidden>
                  {index + 1}
                </span>
              )}
              <span>{text(challenge.title)}</span>
            </button>
          </li>
        ))}
      </ol>
    </section>
  )
}
