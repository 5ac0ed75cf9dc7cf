// The accounts of texts that diverge, of a lost edit, and of an edit that never arrives.
import { messagesOfType, required } from '../../../pattern-parts/accounts/events.ts'
import {
  lossMilestone,
  type Milestone,
  overdueTimelineOf,
  timelineOf,
} from '../../../pattern-parts/accounts/timeline.ts'
import type { Account, EventOf, Violation } from '../../../sim/violation.ts'
import { formatClockSeconds } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { splitCharacters } from '../../../text/userText.ts'
import type { CrdtSettings } from '../parameters.ts'
import { positionOf, visible } from '../protocol/list.ts'
import { authorOf, type CrdtTrace, type Edit, editRecords } from '../protocol/trace.ts'
import { type Copy, copiesFold, copyOf, findErrors, keyOf, textOf } from './copies.ts'
import { isMishap, type Landing, landingsOf } from './landings.ts'
import { deliveryFold } from './monitors.ts'
import { nameEdit, QUOTE_MAX, quote } from './wording.ts'

type CrdtViolation = Violation<CrdtSettings, CrdtTrace>
type Mishap = Landing & { readonly event: EventOf<'node.context', CrdtTrace> }

/** The room for a text in a mark's label. */
const LABEL_MAX = 12

const DURABLE_LOG = {
  en: 'An editor relies on its disk. If it loses part of its log, it forgets edits and can give their ids to new ones.',
  fr: 'Un éditeur dépend de son disque. S’il perd une partie de son journal, il oublie des modifications et peut redonner leurs identifiants à d’autres.',
}

const limitOf = ({ all }: CrdtViolation) =>
  all('disk.lost').length + all('disk.corrupted').length > 0 ? DURABLE_LOG : undefined

const byTime = (a: Milestone, b: Milestone) => a.event.t - b.event.t

/** The edits that these editors discarded or misplaced, oldest first. */
function findMishaps(violation: CrdtViolation, editors: readonly string[]): Mishap[] {
  let copies = copiesFold.start
  return violation.trace.flatMap((event, id) => {
    const before = copies
    copies = copiesFold.next(before, event, id)
    if (event.type !== 'node.context' || !editors.includes(event.node)) return []
    const landings = landingsOf(violation, event.node, copyOf(before, event.node), copyOf(copies, event.node))
    return landings.filter(isMishap).map((landing) => ({ ...landing, event }))
  })
}

function editMilestone({ all }: CrdtViolation, edit: Edit): Milestone {
  const isThisEdit = (written?: Edit | null) => written && keyOf(written) === keyOf(edit)
  const event = required(all('disk.written').find((each) => isThisEdit(editRecords.writtenBy(each))))
  const { en, fr } = quote(edit.character)
  const verb = edit.action === 'insert' ? { en: 'types', fr: 'tape' } : { en: 'deletes', fr: 'supprime' }
  return {
    event,
    node: event.node,
    label: { en: `${verb.en} ${en}`, fr: `${verb.fr} ${fr}` },
    says: {
      en: `@${event.node} ${verb.en} ${en} at index ${edit.index}.`,
      fr: `@${event.node} ${verb.fr} ${fr} à l’indice ${edit.index}.`,
    },
  }
}

/** The edits in order of time. Each says if its author had not yet seen an earlier one, since that is the conflict. */
function tellEdits(violation: CrdtViolation, edits: readonly Edit[]): Milestone[] {
  const told = edits
    .map((edit) => ({ edit, step: editMilestone(violation, edit) }))
    .sort((a, b) => byTime(a.step, b.step))
  return told.map(({ edit, step }, index) => {
    const author = authorOf(edit.id)
    const { logged } = copyOf(violation.fold(copiesFold, step.event), author)
    const unseen = told.slice(0, index).findLast(({ edit: { id } }) => !logged[id] && authorOf(id) !== author)?.edit
    if (!unseen) return step
    const [other, { en, fr }] = [authorOf(unseen.id), nameEdit(unseen)]
    const says = {
      en: `${step.says.en.slice(0, -1)}, without having seen ${en} by @${other}.`,
      fr: `${step.says.fr.slice(0, -1)}, sans avoir vu ${fr} par @${other}.`,
    }
    return { ...step, says }
  })
}

/** The edit that went wrong, the earlier one that had changed its place in that copy, and what the editor then did. */
function tellMishap(violation: CrdtViolation, mishap: Mishap | undefined): Milestone[] {
  if (!mishap) return []
  const { event, edit, kind, says } = mishap
  const { applied } = copyOf(violation.fold(copiesFold, event), event.node)
  const authored = editMilestone(violation, edit)
  const seen = copyOf(violation.fold(copiesFold, authored.event), authorOf(edit.id)).logged
  const rival = applied
    .slice(0, applied.indexOf(edit))
    .findLast(({ id, action, anchor, index }) =>
      kind === 'discarded' ? action === 'delete' && anchor === edit.anchor : !seen[id] && index <= edit.index,
    )
  const label = kind === 'discarded' ? { en: 'discards', fr: 'écarte' } : { en: 'wrong place', fr: 'mauvais endroit' }
  return [...tellEdits(violation, rival ? [rival, edit] : [edit]), { event, node: event.node, label, says }]
}

/**
 * Copies can also diverge although each edit landed after its anchor, by ordering two characters differently. Returns
 * the insertions of the first such pair, the deletion of an anchor that would have kept them in order, and the order.
 */
function tellSwap(violation: CrdtViolation, { tiles, applied }: Copy, peer: Copy) {
  const [own, other] = [visible(tiles), visible(peer.tiles)]
  const position = own.findIndex(({ id }, index) => id !== other[index]?.id)
  const [first, second] = [own[position], other[position]]
  if (!first || !second || positionOf(own, second.id) < 0 || positionOf(other, first.id) < 0) return null
  const insertions = applied.filter(({ id }) => id === first.id || id === second.id)
  const deletion = applied.find(
    ({ action, anchor }) => action === 'delete' && insertions.some((edit) => edit.anchor === anchor),
  )
  const edits = deletion && violation.variant === 'rga' ? [...insertions, deletion] : insertions
  const [a, b] = [quote(first.character), quote(second.character)]
  return {
    steps: tellEdits(violation, edits),
    order: { en: `has put ${a.en} before ${b.en}, and `, fr: `a placé ${a.fr} avant ${b.fr}, et ` },
  }
}

export function explainDivergence(violation: CrdtViolation): Account {
  const [earlier, event] = violation.cited('node.context')
  const [node, peer] = [required(event).node, required(earlier).node]
  const copies = violation.fold(copiesFold)
  const [own, other] = [textOf(copyOf(copies, node)), textOf(copyOf(copies, peer))]
  const others = splitCharacters(other)
  const focus = [...splitCharacters(own), null].findIndex((character, index) => character !== others[index])
  const [first, second] = [quote(own, QUOTE_MAX, focus), quote(other, QUOTE_MAX, focus)]
  const mishap = findMishaps(violation, [node, peer]).at(-1)
  const swap = mishap ? null : tellSwap(violation, copyOf(copies, node), copyOf(copies, peer))
  const last = {
    event: required(event),
    node,
    label: quote(own, LABEL_MAX, focus),
    says: {
      en: `@${node} now has the same edits as @${peer}, but ${swap?.order.en ?? ''}shows ${first.en}.`,
      fr: `@${node} a maintenant les mêmes modifications que @${peer}, mais ${swap?.order.fr ?? ''}affiche ${first.fr}.`,
    },
  }
  return {
    what: {
      en: `@${node} and @${peer} had applied the same edits, but @${node} showed ${first.en} and @${peer} ${second.en}.`,
      fr: `@${node} et @${peer} avaient appliqué les mêmes modifications, mais @${node} affichait ${first.fr} et @${peer} ${second.fr}.`,
    },
    ...timelineOf(violation, swap?.steps ?? tellMishap(violation, mishap), last),
    marks: [
      { node, label: last.label, isWrong: true },
      { node: peer, label: quote(other, LABEL_MAX, focus), isWrong: true },
    ],
    limit: limitOf(violation),
  }
}

export function explainLostEdit(violation: CrdtViolation): Account {
  const event = required(violation.cited('node.context')[0])
  const { node } = event
  const copy = copyOf(violation.fold(copiesFold), node)
  const { missing, undeleted } = findErrors(copy)
  const tile = required(missing[0] ?? undeleted[0])
  const [text, { en, fr }] = [quote(textOf(copy)), quote(tile.character)]
  const mishap = findMishaps(violation, [node]).findLast(({ edit, victim }) =>
    missing.length > 0 ? [edit.id, victim].includes(tile.id) : edit.action === 'delete' && edit.anchor === tile.id,
  )
  const wrong =
    missing.length > 0
      ? {
          label: { en: `lacks ${en}`, fr: `sans ${fr}` },
          en: `and had lost one ${en} that none of the edits applied there was meant to delete`,
          fr: `et avait perdu un ${fr} qu’aucune des modifications appliquées ne devait supprimer`,
        }
      : {
          label: { en: `keeps ${en}`, fr: `garde ${fr}` },
          en: `with a character, ${en}, whose deletion counted as applied`,
          fr: `avec un caractère, ${fr}, dont la suppression comptait comme appliquée`,
        }
  const says = { en: `@${node} is left with ${text.en}.`, fr: `@${node} se retrouve avec ${text.fr}.` }
  return {
    what: { en: `@${node} showed ${text.en}, ${wrong.en}.`, fr: `@${node} affichait ${text.fr}, ${wrong.fr}.` },
    ...timelineOf(violation, tellMishap(violation, mishap), { event, node, label: wrong.label, says }),
    limit: limitOf(violation),
  }
}

function describeWait(copy: Copy, edit: Edit): LocalizedText {
  const namesake = [...copy.applied, ...copy.held].find(({ id }) => id === edit.id)
  if (!namesake) return { en: `shows ${quote(textOf(copy)).en}`, fr: `affiche ${quote(textOf(copy)).fr}` }
  if (keyOf(namesake) === keyOf(edit))
    return {
      en: 'is still holding it back, because its anchor is missing',
      fr: 'la retient toujours, faute d’avoir son ancre',
    }
  const { en, fr } = nameEdit(namesake)
  return { en: `already knows its id, ${edit.id}, as ${en}`, fr: `associe déjà son identifiant, ${edit.id}, à ${fr}` }
}

export function explainUndelivered(violation: CrdtViolation): Account {
  const { copies, undelivered } = violation.fold(deliveryFold)
  const { edit, lacking, t } = required(undelivered[0])
  const [node, author, name] = [required(lacking[0]), authorOf(edit.id), nameEdit(edit)]
  const carriesIt = ({ edits }: { readonly edits: readonly Edit[] }) => edits.map(keyOf).includes(keyOf(edit))
  const loss = messagesOfType(violation.all('message.dropped'), 'edits').findLast(
    ({ to, message }) => to === node && carriesIt(message),
  )
  const state = describeWait(copyOf(copies, node), edit)
  const says = { en: `At the deadline, @${node} ${state.en}.`, fr: `À l’échéance, @${node} ${state.fr}.` }
  const lost = lossMilestone(loss, { en: 'The edit', fr: 'La modification' }, quote(edit.character))
  const label = { en: 'edit not applied', fr: 'pas appliquée' }
  const due = formatClockSeconds(violation.event.t)
  return {
    what: {
      en: `@${node} had to apply ${name.en} by @${author} before ${due.en}, but had still not done so.`,
      fr: `@${node} devait appliquer ${name.fr} par @${author} avant ${due.fr}, mais ne l’avait toujours pas fait.`,
    },
    ...overdueTimelineOf(violation, [editMilestone(violation, edit), lost], { node, label, says, since: t }),
    limit: limitOf(violation),
  }
}
