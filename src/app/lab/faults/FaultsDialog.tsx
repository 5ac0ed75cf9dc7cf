// Lets the user edit the run's interventions as text, either line by line or as one script.
import { useMemo, useState } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { usePreferences } from '../../../session/persistence/preferences.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { CopyButton } from '../../ui/components/CopyButton.tsx'
import { Segmented } from '../../ui/components/Segmented.tsx'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useTexts } from '../../ui/i18n/messages.ts'
import { closeDialog } from '../../ui/state/uiStore.ts'
import { AddLine } from './AddLine.tsx'
import { FaultLine } from './FaultLine.tsx'
import css from './Faults.module.css'
import { ScriptEditor } from './ScriptEditor.tsx'
import { type LineSyntax, lineSyntaxOf } from './script.ts'
import { faultTexts } from './texts.ts'
import { SCRIPT_FIELD, useUnapplied } from './unappliedText.ts'

interface Props {
  readonly run: Run
  readonly pattern: Pattern
}

export function FaultsDialog({ run, pattern }: Props) {
  const texts = useTexts(faultTexts)
  const lang = usePreferences((preferences) => preferences.lang)
  const exampleNode = useSession(({ topology }) => topology?.nodes[0]?.id ?? 'n1')
  const syntax = useMemo(() => lineSyntaxOf(run, pattern, lang), [run, pattern, lang])
  const lines = useMemo(() => run.interventions.map(syntax.format), [run, syntax])
  const script = lines.join('\n')
  const unappliedScript = useUnapplied(SCRIPT_FIELD)
  const [mode, setMode] = useState<'list' | 'text'>(unappliedScript ? 'text' : 'list')
  return (
    <Dialog title={texts.title} width="wide" onClose={closeDialog}>
      <p className={css.help}>{texts.help(exampleNode)}</p>
      <div className={css.bar}>
        <Segmented<'list' | 'text'>
          label={texts.viewAs}
          value={mode}
          choices={[
            { value: 'list', title: texts.asList },
            { value: 'text', title: texts.asText },
          ]}
          onChange={setMode}
        />
        <CopyButton text={script} title={texts.copyAll} disabled={lines.length === 0} />
      </div>
      {mode === 'text' ? (
        <ScriptEditor run={run} pattern={pattern} syntax={syntax} runScript={script} />
      ) : (
        <>
          {lines.length === 0 && <p className={css.empty}>{texts.empty}</p>}
          <ol className={css.lines}>
            {lines.map((line, index) => (
              <FaultLine key={`${index} ${line}`} line={line} index={index} run={run} syntax={syntax} />
            ))}
          </ol>
          <AddLine syntax={syntax} exampleNode={exampleNode} />
        </>
      )}
      <Examples syntax={syntax} />
    </Dialog>
  )
}

function Examples({ syntax }: { readonly syntax: LineSyntax }) {
  const texts = useTexts(faultTexts)
  const lines = useMemo(() => syntax.examples(), [syntax])
  return (
    <details className={css.examples}>
      <summary>{texts.examples}</summary>
      <ul>
        {lines.map((line) => (
          <li key={line}>
            <code translate="no">{line}</code>
          </li>
        ))}
      </ul>
    </details>
  )
}
