// One line for the user's latest request, and what has become of it at the playhead.
import type { ReactNode } from 'react'
import type { Intervention } from '../../../sim/intervention.ts'
import { keepUnitsWithNumbers } from '../../../text/wrapText.ts'
import { RequestMark } from '../../../view/timeline/track/RequestMark.tsx'
import { useWording } from '../../display/narration/useWording.ts'
import { useTexts } from '../../ui/i18n/messages.ts'
import { describeOutcome, nameRequest } from './describeOutcome.ts'
import { useOwnMark, useOwnRequest } from './ownRequest.ts'
import css from './RequestLine.module.css'
import { outcomeTexts } from './texts.ts'

function useWords(): { readonly name: string; readonly outcome: string } | undefined {
  const wording = useWording()
  const line = useOwnRequest((request) => request.line)
  const outcome = useOwnRequest(({ followed, context }, t) => describeOutcome(followed, t, context, wording))
  if (!line || !outcome) return undefined
  const name = nameRequest(line, wording) + outcomeTexts[wording.lang].colon
  return { name, outcome: keepUnitsWithNumbers(outcome) }
}

/** A `brief` line shortens the request's name rather than wrap. */
export function RequestLine({ layout }: { readonly layout: 'panel' | 'brief' }): ReactNode {
  const { title } = useTexts(outcomeTexts)
  const own = useOwnMark()
  const words = useWords()
  if (!own || !words) return null
  return (
    <div role="note" className={css.line} data-layout={layout} aria-label={title}>
      <RequestMark mark={own.mark} />
      <p>
        <span>{words.name}</span> <b>{words.outcome}</b>
      </p>
    </div>
  )
}

/** It is apart from the line, since a live region is only announced if it existed before its content. */
export function RequestAnnouncer(): ReactNode {
  const words = useWords()
  return (
    <p className="visually-hidden" aria-live="polite">
      {words && `${words.name} ${words.outcome}`}
    </p>
  )
}

/** The mark beside a line in a list, if that is the user's latest request. */
export function MarkOfLine({ line }: { readonly line: Intervention }): ReactNode {
  const own = useOwnMark()
  return own?.line === line && <RequestMark mark={own.mark} />
}
