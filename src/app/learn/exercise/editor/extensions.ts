// Assembles the editor's behaviour.
import { acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete'
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands'
import { javascript, javascriptLanguage } from '@codemirror/lang-javascript'
import { bracketMatching, indentOnInput } from '@codemirror/language'
import { lintKeymap } from '@codemirror/lint'
import { EditorState, type Extension } from '@codemirror/state'
import { EditorView, highlightActiveLineGutter, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view'
import type { Contract } from '../../../../exercises/contract.ts'
import { describeContract } from '../../../../exercises/describeContract.ts'
import type { Language } from '../../../../text/localizedText.ts'
import { exerciseTexts } from '../texts.ts'
import { completeFrom } from './completion.ts'
import { diagnostics } from './diagnostics.ts'
import { eventMarks } from './eventMarks.ts'
import { hangingIndent } from './hangingIndent.ts'
import { hoverHelp } from './help.ts'
import { editorTheme } from './theme.ts'

/** Translates CodeMirror's own phrases, which are mostly for screen readers. */
const FRENCH_PHRASES: Readonly<Record<string, string>> = {
  'Control character': 'Caractère de contrôle',
  'Selection deleted': 'Sélection supprimée',
  Completions: 'Suggestions',
  Diagnostics: 'Problèmes',
  'No diagnostics': 'Aucun problème',
  close: 'fermer',
}

interface Options {
  readonly contract: Contract
  readonly language: Language
  readonly readOnly: boolean
  /** The id of the element that explains how to leave the editor with the keyboard. */
  readonly helpId: string
  onRun(): void
}

/** Keeps the caret clear of the line of help at the bottom of the editor. */
const BOTTOM_MARGIN_PX = 28

const TAB_RELEASE_MS = 10_000

/** CodeMirror does this itself, but not if Escape also closes a completion or clears a selection. */
const releaseTabAfterEscape = EditorView.domEventObservers({
  keydown({ key }, view) {
    if (key === 'Escape') view.setTabFocusMode(TAB_RELEASE_MS)
  },
})

export function createExtensions({ contract, language, readOnly, helpId, onRun }: Options): Extension {
  const reference = describeContract(contract)
  const run = () => {
    onRun()
    return true
  }
  return [
    javascript({ typescript: true }),
    javascriptLanguage.data.of({ autocomplete: completeFrom(reference, language, contract.isOpen) }),
    autocompletion({ icons: false }),
    hoverHelp(reference, language),
    diagnostics(contract, language),
    eventMarks,
    history(),
    indentOnInput(),
    bracketMatching(),
    closeBrackets(),
    lineNumbers(),
    highlightActiveLineGutter(),
    highlightSpecialChars(),
    keymap.of([
      { key: 'Mod-Enter', run },
      ...closeBracketsKeymap,
      ...defaultKeymap,
      ...historyKeymap,
      ...lintKeymap,
      { key: 'Tab', run: acceptCompletion },
      indentWithTab,
      // Escape frees the Tab key. It must not also close the sheet that holds the editor in a small window.
      { key: 'Escape', run: () => true },
    ]),
    releaseTabAfterEscape,
    editorTheme,
    EditorState.readOnly.of(readOnly),
    language === 'fr' ? EditorState.phrases.of(FRENCH_PHRASES) : [],
    EditorView.lineWrapping,
    hangingIndent,
    EditorView.scrollMargins.of(() => ({ bottom: BOTTOM_MARGIN_PX })),
    EditorView.contentAttributes.of({
      'aria-label': exerciseTexts[language].editor,
      'aria-describedby': helpId,
      tabindex: '0',
    }),
    // CodeMirror would insert a dropped file as if it had been typed, and it would then run without approval.
    EditorView.domEventHandlers({ drop: ({ dataTransfer }) => Boolean(dataTransfer?.files.length) }),
  ]
}
