// The share dialog: the run as a link, QR code, embed code, command or file, and the hash of its trace.

import { type ReactNode, useEffect, useState } from 'react'
import { formatRunCommand } from '../../../cli/formatRunCommand.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { playhead } from '../../../session/playback/playback.ts'
import { programNotApproved } from '../../../session/programs/texts.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { Icon } from '../../../view/icons.tsx'
import { copyTextOnEvent } from '../../ui/browser/copyText.ts'
import { CopyButton } from '../../ui/components/CopyButton.tsx'
import controls from '../../ui/components/controls.module.css'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { closeDialog, openDialog } from '../../ui/state/uiStore.ts'
import { exportTexts } from '../exports/texts.ts'
import { embedCode } from './embedCode.ts'
import { QrCode } from './QrCode.tsx'
import css from './Share.module.css'
import { saveRun } from './saveRun.ts'
import { shareTexts } from './texts.ts'
import { useLink } from './useLink.ts'

interface Props {
  readonly run: Run
  readonly pattern: Pattern
  /** Shown under the link if the run has a design. */
  readonly designSection: ReactNode
  /** More sections, shown between the file and the exports. */
  readonly children: ReactNode
}

export function ShareDialog({ run, pattern, designSection, children }: Props) {
  const m = useMessages()
  const { share } = useTexts(shareTexts)
  const { exports } = useTexts(exportTexts)
  // Read the playhead once, so that the link does not change while playback continues.
  const [playheadUs] = useState(playhead)
  const [includesTime, setIncludesTime] = useState(playheadUs > 0)
  const comparison = useSession((session) => session.comparison)
  const explainedClaim = useSession(({ why }) => why?.claim)
  const link = useLink(run, pattern, includesTime ? playheadUs : null, comparison, explainedClaim)
  const hash = useTraceHash(run)
  const isUnapproved = useSession(({ status }) => status === 'unapproved')
  const comparing = comparison !== null
  const patternTitle = pattern.card.title[m.language]
  return (
    <Dialog title={share.title} onClose={closeDialog}>
      <CopyableSection
        title={share.link}
        help={comparing ? m.compare.linkHelp : run.design ? share.designLinkHelp : share.linkHelp}
        text={link?.url ?? null}
        placeholder={share.building}
        copyLabel={share.copyLink}
        primary
      />
      <label className={css.startTime}>
        <input type="checkbox" checked={includesTime} onChange={(event) => setIncludesTime(event.target.checked)} />
        {share.fromPlayhead(playheadUs)}
      </label>
      {link?.tooLong && (
        <p className={css.warning} role="alert">
          <Icon name="warning" size={18} />
          {share.tooLong(link.url.length)}
        </p>
      )}
      {link && <QrCode link={link.url} />}
      {designSection}
      <CopyableSection
        title={share.embed}
        help={share.embedHelp}
        text={link && embedCode(link.url, m.page.title(patternTitle), share.linkUnderFrame(patternTitle))}
        placeholder={share.building}
        copyLabel={share.copyEmbed}
      />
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
          help={comparing ? `${share.commandHelp} ${m.compare.hashExcludesTwin}` : share.commandHelp}
          text={formatRunCommand(run)}
          placeholder=""
          copyLabel={share.copyCommand}
        />
      )}
      <section className={css.section}>
        <h3>{share.file}</h3>
        <button type="button" className={controls.button} onClick={() => saveRun(run)}>
          <Icon name="save" size={16} />
          {share.save}
        </button>
      </section>
      {children}
      <section className={css.section}>
        <h3>{exports.section}</h3>
        <div className={css.buttons}>
          <button type="button" className={controls.button} onClick={() => openDialog('clip')}>
            <Icon name="film" size={16} />
            {exports.openClip}
          </button>
          <button type="button" className={controls.button} onClick={() => openDialog('export')}>
            <Icon name="save" size={16} />
            {exports.open}
          </button>
        </div>
      </section>
    </Dialog>
  )
}

interface CopyableSectionProps {
  readonly title: string
  readonly help?: string
  /** Null while the text is being computed. */
  readonly text: string | null
  readonly placeholder: string
  readonly copyLabel: string
  readonly primary?: boolean
}

function CopyableSection({ title, help, text, placeholder, copyLabel, primary = false }: CopyableSectionProps) {
  return (
    <section className={css.section}>
      <h3>{title}</h3>
      {help && <p className={css.help}>{help}</p>}
      {/* A click selects the whole text, so that it can also be copied with the keyboard. */}
      <div className={css.row} onCopy={(event) => text !== null && copyTextOnEvent(event, text)}>
        {/* Focusable so that long text can be scrolled with the keyboard. */}
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable content must be reachable by keyboard */}
        <output className={css.text} aria-label={title} aria-busy={text === null} tabIndex={0}>
          {text ?? placeholder}
        </output>
        <CopyButton text={text ?? ''} title={copyLabel} primary={primary} disabled={text === null} />
      </div>
    </section>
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
