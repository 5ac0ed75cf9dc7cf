// Shares the open run: as a link, as a clip or an embed, as a file or an export, and as a command with the hash of its trace.
import { type ReactNode, useEffect, useState } from 'react'
import { formatRunCommand } from '../../../cli/formatRunCommand.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { playhead } from '../../../session/playback/playback.ts'
import { programNotApproved } from '../../../session/programs/texts.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { Icon } from '../../../view/icons.tsx'
import { Checkbox } from '../../ui/components/Checkbox.tsx'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { closeDialog, openDialog } from '../../ui/state/uiStore.ts'
import { exportTexts } from '../exports/texts.ts'
import { CopyableSection } from './CopyableSection.tsx'
import css from './Share.module.css'
import { ShareDialog } from './ShareDialog.tsx'
import { saveRun } from './saveRun.ts'
import { TechnicalDetails } from './TechnicalDetails.tsx'
import { shareTexts } from './texts.ts'
import { useExplainedClaim } from './useExplainedClaim.ts'
import { useLink } from './useLink.ts'

interface Props {
  readonly run: Run
  readonly pattern: Pattern
  /** More sections, shown before the file and the exports. */
  readonly children: ReactNode
}

export function ShareRunDialog({ run, pattern, children }: Props) {
  const m = useMessages()
  const { share } = useTexts(shareTexts)
  const { exports } = useTexts(exportTexts)
  // Read the playhead once, so that the link does not change while playback continues.
  const [playheadUs] = useState(playhead)
  const [includesTime, setIncludesTime] = useState(false)
  const comparison = useSession((session) => session.comparison)
  const explainedClaim = useExplainedClaim()
  const link = useLink(run, pattern, { atUs: includesTime ? playheadUs : null, comparison, explainedClaim })
  return (
    <ShareDialog
      kind="run"
      shared={link && { url: link.url, hash: new URL(link.url).hash, title: pattern.card.title }}
      linkHelp={comparison ? m.compare.linkHelp : run.design && share.designLinkHelp}
      options={
        <>
          <Checkbox
            className={css.startTime}
            label={share.fromPlayhead(playheadUs)}
            isChecked={includesTime}
            onChange={setIncludesTime}
          />
          {link?.tooLong && (
            <p className={css.warning} role="alert">
              <Icon name="warning" size={18} />
              <span>{share.tooLong(link.url.length)}</span>
            </p>
          )}
        </>
      }
      onClose={closeDialog}
    >
      <section className={css.section}>
        <h3>{share.excerpt}</h3>
        <p className={css.help}>{share.excerptHelp}</p>
        <button type="button" className={controls.button} onClick={() => openDialog('clip')}>
          <Icon name="film" size={16} />
          {exports.openClip}
        </button>
      </section>
      {children}
      <section className={css.section}>
        <h3>{exports.section}</h3>
        <div className={css.buttons}>
          <button type="button" className={controls.button} onClick={() => saveRun(run)}>
            <Icon name="save" size={16} />
            {share.save}
          </button>
          <button type="button" className={controls.button} onClick={() => openDialog('export')}>
            <Icon name="save" size={16} />
            {exports.open}
          </button>
        </div>
      </section>
      <TechnicalDetails>
        <TraceSections run={run} />
      </TechnicalDetails>
    </ShareDialog>
  )
}

function TraceSections({ run }: { readonly run: Run }) {
  const m = useMessages()
  const { share } = useTexts(shareTexts)
  const hash = useTraceHash(run)
  const isUnapproved = useSession(({ status }) => status === 'unapproved')
  const isComparing = useSession(({ comparison }) => comparison !== null)
  return (
    <>
      <CopyableSection
        title={share.hash}
        help={share.hashHelp}
        text={hash}
        placeholder={isUnapproved ? programNotApproved[m.language] : share.computing}
        copyLabel={share.copyHash}
      />
      {/* A command line cannot hold a program or a design. */}
      {run.exercise === undefined && !run.design && (
        <CopyableSection
          title={share.command}
          help={isComparing ? `${share.commandHelp} ${m.compare.hashExcludesTwin}` : share.commandHelp}
          text={formatRunCommand(run)}
          placeholder=""
          copyLabel={share.copyCommand}
        />
      )}
    </>
  )
}

/** Returns the trace hash of the open run, or null while it is being computed. `run` must be the open run. */
function useTraceHash(run: Run): string | null {
  const [result, setResult] = useState<{ readonly run: Run; readonly hash: string } | null>(null)
  useEffect(() => {
    let isCurrent = true
    void useSession
      .getState()
      .hash()
      .then((hash) => {
        if (isCurrent) setResult({ run, hash })
      })
    return () => {
      isCurrent = false
    }
  }, [run])
  return result?.run === run ? result.hash : null
}
