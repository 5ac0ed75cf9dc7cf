// Underlines the line at which the program stopped, and the mistakes that can be seen without running it.
import { syntaxTree, syntaxTreeAvailable } from '@codemirror/language'
import { type Diagnostic, forceLinting, forEachDiagnostic, linter } from '@codemirror/lint'
import { type EditorState, type Extension, StateEffect, StateField } from '@codemirror/state'
import { activateHover, EditorView } from '@codemirror/view'
import type { Contract } from '../../../../exercises/contract.ts'
import { findWarnings } from '../../../../sandbox/warnings.ts'
import type { ProgramProblem } from '../../../../sim/programError.ts'
import type { Language } from '../../../../text/localizedText.ts'
import { renderTextWithCode } from './help.ts'

const setProblem = StateEffect.define<ProgramProblem | null>()

const problemField = StateField.define<ProgramProblem | null>({
  create: () => null,
  update(problem, { effects }) {
    const effect = effects.find((candidate) => candidate.is(setProblem))
    return effect ? effect.value : problem
  },
})

export function showProblem(view: EditorView, problem: ProgramProblem | null = null): void {
  if (view.state.field(problemField) === problem) return
  view.dispatch({ effects: setProblem.of(problem) })
  if (problem) forceLinting(view)
}

/** A finger cannot hover, so a click also shows the message, for as long as the caret stays in the underlined text. */
const showMessageOnClick = EditorView.domEventObservers({
  click(event, view) {
    const position = view.posAtCoords(event, false)
    forEachDiagnostic(view.state, (_, from, to) => {
      const isOutside = (offset: number) => offset < from || offset > to
      if (isOutside(position)) return
      activateHover(view, position, position === to ? -1 : 1, {
        until: ({ docChanged, newSelection }) => docChanged || isOutside(newSelection.main.head),
      })
    })
  },
})

export function diagnostics(contract: Contract, language: Language): Extension {
  const findAll = ({ state }: EditorView) =>
    [...findProblemLine(state, language), ...findMistakes(state, contract, language)].map((diagnostic) => ({
      ...diagnostic,
      renderMessage: () => renderTextWithCode(diagnostic.message),
    }))
  return [
    problemField,
    showMessageOnClick,
    linter(findAll, {
      needsRefresh: ({ startState, state }) => startState.field(problemField) !== state.field(problemField),
    }),
  ]
}

function findProblemLine(state: EditorState, language: Language): Diagnostic[] {
  const problem = state.field(problemField)
  if (problem?.line === undefined) return []
  const { to, text } = state.doc.line(Math.min(problem.line, state.doc.lines))
  return [{ from: to - text.trimStart().length, to, severity: 'error', message: problem.text[language] }]
}

function findMistakes(state: EditorState, contract: Contract, language: Language): Diagnostic[] {
  const warnings = findWarnings(state.doc.toString(), contract)
  return warnings.map(({ from, to, severity, text }) => ({ from, to, severity, message: text[language] }))
}

export function hasSyntaxError(state: EditorState): boolean {
  // When the parser runs out of time, it closes the tree with errors that are not in the code.
  if (!syntaxTreeAvailable(state)) return false
  const cursor = syntaxTree(state).cursor()
  while (cursor.next()) if (cursor.type.isError) return true
  return false
}
