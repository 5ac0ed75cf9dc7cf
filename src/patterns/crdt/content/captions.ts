// Says what a user's edit did, where it landed in the other copies, and when the texts agree again.
import type { Caption } from '../../../pattern-api/caption.ts'
import { captionsFromFold } from '../../../pattern-parts/views/folds.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { joinSentences } from '../../../text/sentences.ts'
import { type Copies, copiesFold, copyOf, findDivergentPeer, peersOf, textOf } from '../claims/copies.ts'
import { isMishap, landingsOf } from '../claims/landings.ts'
import { nameEdit, QUOTE_MAX, quote } from '../claims/wording.ts'
import type { CrdtSettings } from '../parameters.ts'
import { LOG_MAX, TEXT_MAX } from '../protocol/editor.ts'
import { type Rules, spell } from '../protocol/list.ts'
import { authorOf, type CrdtTrace, EDITORS, type Refusal } from '../protocol/trace.ts'

interface State {
  readonly copies: Copies
  /** When a user last made a request (µs), as opposed to the background typing. */
  readonly askedAt: number | null
}

const fold: TraceFold<State, CrdtTrace> = {
  start: { copies: copiesFold.start, askedAt: null },
  next(state, event, id) {
    if (event.type === 'intervention' && event.text.startsWith('ask ')) return { ...state, askedAt: event.t }
    const copies = copiesFold.next(state.copies, event, id)
    return copies === state.copies ? state : { ...state, copies }
  },
}

export const REFUSALS: Readonly<Record<Refusal, LocalizedText>> = {
  tooLong: {
    en: `You cannot make the text longer than ${TEXT_MAX} characters.`,
    fr: `Vous ne pouvez pas dépasser ${TEXT_MAX} caractères.`,
  },
  logFull: {
    en: `This run has reached its limit of ${LOG_MAX} edits. Start a new one to go on typing.`,
    fr: `Cette exécution a atteint sa limite de ${LOG_MAX} modifications. Lancez-en une autre pour continuer à écrire.`,
  },
  noCharacter: {
    en: 'There is no character to delete at that index.',
    fr: 'Il n’y a aucun caractère à supprimer à cet indice.',
  },
}

/** Captions of the same kind are merged, except for a user's own edits. */
type Described = Omit<Caption<State>, 'node'> & { readonly kind: string }

function describeChange(rules: Rules, node: string, before: Copies, after: Copies): Described | null {
  const [old, copy] = [copyOf(before, node), copyOf(after, node)]
  const { edits } = copy.change
  const [first] = edits
  const text = quote(textOf(copy))
  if (old.isDown) {
    const says = {
      en: `@${node} restarts, and rebuilds ${text.en} from the edits on disk.`,
      fr: `@${node} redémarre, et reconstruit ${text.fr} à partir de son disque.`,
    }
    return { kind: 'restart', isAboutRestart: true, says }
  }
  // An editor that has lost its disk gets its own edits back from the others, which is not typing.
  const isNew = first && EDITORS.every((other) => other === node || !copyOf(before, other).logged[first.id])
  if (isNew && authorOf(first.id) === node) {
    const { en, fr } = quote(spell(edits))
    const seen = quote(textOf(copy), QUOTE_MAX, edits.at(-1)?.index)
    const verb = first.action === 'insert' ? { en: 'types', fr: 'tape' } : { en: 'deletes', fr: 'supprime' }
    const says = {
      en: `@${node} ${verb.en} ${en}, and sees ${seen.en}.`,
      fr: `@${node} ${verb.fr} ${fr}, et voit ${seen.fr}.`,
    }
    return { kind: 'own', says }
  }
  const landings = landingsOf(rules, node, old, copy)
  const landing = landings.find(isMishap) ?? landings[0]
  const haveConverged = first && peersOf(after, node).length === EDITORS.length - 1 && !findDivergentPeer(after, node)
  const agreement = haveConverged
    ? { en: `All three editors now show ${text.en}.`, fr: `Les trois éditeurs affichent maintenant ${text.fr}.` }
    : null
  const staysTrue = ({ copies }: State) => !agreement || !findDivergentPeer(copies, node)
  if (landing) {
    const explains = isMishap(landing) ? ['strong-convergence', 'no-lost-edit'] : []
    return {
      kind: agreement ? 'merged' : landing.kind,
      says: joinSentences([landing.says, agreement]),
      explains,
      staysTrue,
    }
  }
  const early = copy.held.find((edit) => !old.held.includes(edit))
  if (early) {
    const says = {
      en: `@${node} holds back ${nameEdit(early).en}, because its anchor has not arrived.`,
      fr: `@${node} retient ${nameEdit(early).fr}, car son ancre n’est pas arrivée.`,
    }
    return { kind: 'held', says }
  }
  return agreement && { kind: 'same', says: agreement, staysTrue }
}

export const captions = (settings: CrdtSettings, variant: string) =>
  captionsFromFold(fold, (event, before, after) => {
    const isAsked = after.askedAt === event.t
    if (event.type === 'operation.completed') return isAsked && event.value && { says: REFUSALS[event.value] }
    if (event.type !== 'node.context') return null
    const described = describeChange({ settings, variant }, event.node, before.copies, after.copies)
    if (!described) return null
    const { kind, ...caption } = described
    if (kind === 'restart' || (kind === 'own' && isAsked)) return { ...caption, node: event.node }
    if (settings.requestRate > 0) return { ...caption, once: kind }
    return kind === 'own' ? caption : { ...caption, series: kind }
  })
