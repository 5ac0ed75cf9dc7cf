// The dialog that makes a clip or an embed of the open run. Its author chooses the stretch, the title and the closing sentence.
import { useCallback, useMemo, useState } from 'react'
import { describeAftermath } from '../../../impact/describeAftermath.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Excerpt, Stretch } from '../../../runs/links/excerpt.ts'
import { EXCERPT_TEXT_MAX } from '../../../runs/links/readExcerpt.ts'
import { continuationOf } from '../../../session/playback/experiment.ts'
import { headlines } from '../../../session/playback/playback.ts'
import { situationPresentation } from '../../../session/playback/presentation.ts'
import { statusHistory, useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { interventionMarkers, isInRequestRow } from '../../../view/timeline/markers/markers.ts'
import { useWording } from '../../display/narration/useWording.ts'
import { Checkbox } from '../../ui/components/Checkbox.tsx'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { closeDialog, useUiStore } from '../../ui/state/uiStore.ts'
import { ClipDialog } from '../exports/clip/ClipDialog.tsx'
import { findFaultStretch } from '../exports/clip/faultStretch.ts'
import { recordOpenRuns } from '../exports/clip/panels.ts'
import { type ClipSpeed, conclusionAt, defaultTitle, writeRunScript } from '../exports/clip/runScript.ts'
import { StretchBar } from '../exports/clip/StretchBar.tsx'
import type { ScriptWriter } from '../exports/clip/script.ts'
import { clipTexts } from '../exports/clip/texts.ts'
import { EmbedSection } from './EmbedSection.tsx'
import css from './Excerpt.module.css'
import { ExcerptNotes } from './ExcerptNotes.tsx'
import { useExcerptDraft } from './excerptDraft.ts'
import { excerptTexts } from './excerptTexts.ts'
import { shareTexts } from './texts.ts'
import { useExplainedClaim } from './useExplainedClaim.ts'
import { useLink } from './useLink.ts'

const SPEEDS = [0.01, 0.03, 0.1, 0.25, 0.5, 1, 2, 5, 10, 30, 100]

interface Props {
  readonly run: Run
  readonly pattern: Pattern
}

export function ExcerptDialog({ run, pattern }: Props) {
  const { language } = useMessages()
  const { share } = useTexts(shareTexts)
  const texts = useTexts(excerptTexts)
  const wording = useWording()
  // A run that has hit a limit ends there.
  const endUs = useSession(({ limit, frontier }) => (limit ? frontier : run.until))
  const isSimulating = useSession(({ done, status }) => !done && status !== 'failed' && status !== 'unapproved')
  const [draft, changeDraft] = useExcerptDraft()
  const [speed, setSpeed] = useState<ClipSpeed>('short')
  const excerpt = useMemo(
    () => (isSimulating ? undefined : { ...draft, ...chooseStretch(draft, run, pattern, endUs) }),
    [draft, run, pattern, endUs, isSimulating],
  )
  const stretch = excerpt ?? { fromUs: 0, toUs: endUs }
  const { toUs } = stretch
  // Typing a text must not simulate the run again.
  const recordings = useMemo(() => new Map<string, Awaited<ReturnType<typeof recordOpenRuns>>>(), [run, toUs])
  const writeScript = useCallback<ScriptWriter>(
    async (lang, signal) => {
      const runs = recordings.get(lang) ?? (await recordOpenRuns(toUs, lang, signal))
      recordings.set(lang, runs)
      return writeRunScript(runs, useSession.getState(), excerpt as Excerpt & Stretch, speed, lang)
    },
    [recordings, toUs, excerpt, speed],
  )
  const session = useSession.getState()
  const history = session.comparison ? null : statusHistory()
  const outcome = useMemo(
    () =>
      history && excerpt && (describeAftermath(run, pattern, history, excerpt) ?? history.statusAt(excerpt.toUs)?.says),
    [run, pattern, history, excerpt],
  )
  const fields = (previewUs = toUs) => (
    <div className={css.texts}>
      <StretchBar
        stretch={{ fromUs: stretch.fromUs, toUs }}
        endUs={endUs}
        markers={interventionMarkers(run.interventions, endUs, wording).filter((marker) => !isInRequestRow(marker))}
        onChange={changeDraft}
      />
      <label>
        {texts.title}
        <input
          className={controls.field}
          value={draft.title ?? ''}
          placeholder={defaultTitle(session, language)}
          maxLength={EXCERPT_TEXT_MAX.title}
          onChange={({ target }) => changeDraft({ title: target.value })}
        />
      </label>
      <label>
        {texts.closing}
        <textarea
          className={controls.field}
          rows={2}
          value={draft.closing ?? ''}
          placeholder={conclusionAt(session, headlines(), toUs, language) ?? outcome?.[language]}
          maxLength={EXCERPT_TEXT_MAX.closing}
          onChange={({ target }) => changeDraft({ closing: target.value })}
        />
      </label>
      <ExcerptNotes run={run} stretch={stretch} atUs={previewUs} />
    </div>
  )
  return (
    <ClipDialog
      title={share.excerpt}
      writeScript={excerpt && writeScript}
      fields={fields}
      options={<SpeedField speed={speed} onChange={setSpeed} />}
      onClose={closeDialog}
    >
      <RunEmbedSection run={run} pattern={pattern} excerpt={excerpt} />
    </ClipDialog>
  )
}

function SpeedField({ speed, onChange }: { readonly speed: ClipSpeed; onChange(speed: ClipSpeed): void }) {
  const { format } = useMessages()
  const texts = useTexts(clipTexts)
  return (
    <label>
      {texts.speed}
      <select
        className={controls.select}
        value={speed}
        onChange={({ target: { value } }) => onChange(value === 'auto' || value === 'short' ? value : Number(value))}
      >
        <option value="short">{texts.speeds.short}</option>
        <option value="auto">{texts.speeds.auto}</option>
        {SPEEDS.map((factor) => (
          <option key={factor} value={factor}>
            {format.speed(factor)}
          </option>
        ))}
      </select>
    </label>
  )
}

function RunEmbedSection({ run, pattern, excerpt }: Props & { readonly excerpt: (Excerpt & Stretch) | undefined }) {
  const texts = useTexts(excerptTexts)
  const [startsPaused, setStartsPaused] = useState(false)
  const comparison = useSession((session) => session.comparison)
  // Unless it is cut short, “Your turn” plays on until the reader breaks it.
  const isEndless = useSession((session) => continuationOf(session) !== null) && excerpt?.toUs === run.until
  const linked = useMemo(() => {
    const { toUs: _, ...endless } = excerpt ?? {}
    return isEndless ? endless : excerpt
  }, [excerpt, isEndless])
  const atUs = startsPaused ? (excerpt?.fromUs ?? 0) : null
  const link = useLink(run, pattern, { atUs, comparison, explainedClaim: useExplainedClaim(), excerpt: linked })
  const ownTitle = excerpt?.title?.trim()
  const title = ownTitle ? { en: ownTitle, fr: ownTitle } : pattern.card.title
  return (
    <EmbedSection kind="run" embed={link && excerpt ? { hash: new URL(link.url).hash, title } : null}>
      <Checkbox className={css.option} label={texts.startsPaused} isChecked={startsPaused} onChange={setStartsPaused} />
    </EmbedSection>
  )
}

/**
 * Returns the author's choice, or else what the timeline is zoomed in on, or else the part in which a situation makes its
 * point, or else the faults.
 */
function chooseStretch({ fromUs = 0, toUs }: Excerpt, run: Run, pattern: Pattern, endUs: number): Stretch {
  // The run may have been shortened since.
  if (toUs !== undefined && fromUs < endUs) return { fromUs, toUs: Math.min(toUs, endUs) }
  const { visibleRange: range } = useUiStore.getState()
  if (range) return { fromUs: roundToMs(range.from), toUs: Math.min(endUs, roundToMs(range.from + range.span)) }
  const presentation = situationPresentation(useSession.getState())
  if (presentation) return { fromUs: presentation.startUs, toUs: presentation.endUs }
  const violationsUs = headlines().map(({ t }) => t)
  return findFaultStretch(run, pattern, { endUs, violationsUs, history: statusHistory() })
}

const roundToMs = (us: number) => Math.round(us / US_PER_MS) * US_PER_MS
