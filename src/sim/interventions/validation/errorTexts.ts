// Error messages for interventions that parse but are invalid in their run, in both languages.

import { type ErrorText, withScriptHint } from '../../../text/errorText.ts'
import type { Language, LocalizedText } from '../../../text/localizedText.ts'
import { NNBSP, withDecimalComma } from '../../../text/punctuation.ts'
import { didYouMean, quote } from '../syntax/errorTexts.ts'
import { printTime } from '../syntax/print.ts'

/** A node or a host, with its display name. */
export interface NamedNode {
  readonly id: string
  readonly name: LocalizedText
}

/** Longer lists are truncated to keep messages readable. */
const MAX_LISTED_NAMES = 12

const REMOVE_LINE = { en: '. Remove this line', fr: '. Supprimez cette ligne' }
const OR_REMOVE_LINE = { en: ', or remove this line', fr: ', ou supprimez cette ligne' }

/** Formats a time for a French sentence: "1,5 s". */
function printFrenchTime(us: number): string {
  return withDecimalComma(printTime(us)).replace(/(?=[a-z]+$)/, NNBSP)
}

function formatList(names: readonly string[]): string {
  return names.length > MAX_LISTED_NAMES ? `${names.slice(0, MAX_LISTED_NAMES).join(', ')}…` : names.join(', ')
}

/** Lists nodes as "Bank A (a), n2". The ids are included because links and files accept nothing else. */
function listNodes(nodes: readonly NamedNode[], lang: Language): string {
  return formatList(
    nodes.map(({ id, name }) => (name[lang].toLowerCase() !== id.toLowerCase() ? `${name[lang]} (${id})` : id)),
  )
}

function quoteNode({ name }: NamedNode): LocalizedText {
  return { en: quote(name.en).en, fr: quote(name.fr).fr }
}

export function unknownNodeError(input: string, nodes: readonly NamedNode[], suggestion?: string): LocalizedText {
  const name = quote(input)
  const hint = didYouMean(suggestion)
  return {
    en: `There is no node ${name.en} in this run. Choose from: ${listNodes(nodes, 'en')}.${hint.en}`,
    fr: `Il n’y a pas de nœud ${name.fr} dans cette exécution. Choix possibles : ${listNodes(nodes, 'fr')}.${hint.fr}`,
  }
}

export function hostInsteadOfNodeError(host: NamedNode, nodes: readonly NamedNode[]): LocalizedText {
  const name = quoteNode(host)
  return {
    en: `${name.en} is a group of nodes. Choose one of its nodes: ${listNodes(nodes, 'en')}.`,
    fr: `${name.fr} est un groupe de nœuds. Choisissez l’un de ses nœuds : ${listNodes(nodes, 'fr')}.`,
  }
}

export function noLinkError(a: NamedNode, b: NamedNode, neighbours: readonly NamedNode[]): LocalizedText {
  const first = quoteNode(a)
  const second = quoteNode(b)
  const hint =
    neighbours.length === 0
      ? { en: '', fr: '' }
      : {
          en: ` ${first.en} has links to: ${listNodes(neighbours, 'en')}.`,
          fr: ` Voisins de ${first.fr} : ${listNodes(neighbours, 'fr')}.`,
        }
  return {
    en: `There is no link between ${first.en} and ${second.en}.${hint.en}`,
    fr: `Il n’y a pas de lien entre ${first.fr} et ${second.fr}.${hint.fr}`,
  }
}

export function duplicateNodeError(node: NamedNode): LocalizedText {
  const name = quoteNode(node)
  return {
    en: `${name.en} appears twice in this partition. Put each node in only one group.`,
    fr: `${name.fr} apparaît deux fois dans cette partition. Placez chaque nœud dans un seul groupe.`,
  }
}

export const singleGroupError: LocalizedText = {
  en: 'A partition needs at least two groups. Separate them with “|”, as in “n1, n2 | n3”.',
  fr: 'Une partition comporte au moins deux groupes. Séparez-les par « | », comme dans « n1, n2 | n3 ».',
}

export function startsAfterRunEndError(at: number, until: number): LocalizedText {
  return {
    en: `This starts at ${printTime(at)}, but the run ends at ${printTime(until)}. Choose an earlier time, or make the run longer.`,
    fr: `Cette intervention commence à ${printFrenchTime(at)}, mais l’exécution s’arrête à ${printFrenchTime(until)}. Avancez-la, ou prolongez l’exécution.`,
  }
}

export function endsBeforeStartError(from: number, to: number): LocalizedText {
  return {
    en: `This fault starts at ${printTime(from)} and ends at ${printTime(to)}. Choose an end time after its start.`,
    fr: `Cette panne commence à ${printFrenchTime(from)} et finit à ${printFrenchTime(to)}. Choisissez une fin postérieure au début.`,
  }
}

export function alreadyRunningError(node: NamedNode, at: number): ErrorText {
  const name = quoteNode(node)
  return withScriptHint(
    {
      en: `${name.en} is running at ${printTime(at)}, so it cannot be restarted. Crash it first`,
      fr: `Le nœud ${name.fr} fonctionne à ${printFrenchTime(at)} et ne peut donc pas redémarrer. Faites-le d’abord planter`,
    },
    OR_REMOVE_LINE,
  )
}

export function alreadyDownError(node: NamedNode, since: number): ErrorText {
  const name = quoteNode(node)
  return withScriptHint(
    {
      en: `${name.en} has been down since ${printTime(since)}. Restart it first`,
      fr: `Le nœud ${name.fr} est arrêté depuis son crash à ${printFrenchTime(since)}. Redémarrez-le d’abord`,
    },
    OR_REMOVE_LINE,
  )
}

export function alreadyMemberError(node: NamedNode, at: number): ErrorText {
  const name = quoteNode(node)
  return withScriptHint(
    {
      en: `${name.en} is already in the cluster at ${printTime(at)}. Make it leave first`,
      fr: `Le nœud ${name.fr} fait déjà partie du cluster à ${printFrenchTime(at)}. Retirez-le d’abord du cluster`,
    },
    OR_REMOVE_LINE,
  )
}

export function nodeAwayError(node: NamedNode, at: number): ErrorText {
  const name = quoteNode(node)
  return withScriptHint(
    {
      en: `${name.en} is not in the cluster at ${printTime(at)}. Make it join first with “do ${node.id} join at …”`,
      fr: `Le nœud ${name.fr} ne fait pas partie du cluster à ${printFrenchTime(at)}. Ajoutez-le d’abord avec « ${node.id} : join à … »`,
    },
    OR_REMOVE_LINE,
  )
}

export function notAClientError(node: NamedNode, clients: readonly NamedNode[]): LocalizedText {
  const name = quoteNode(node)
  return {
    en: `${name.en} is not a client, so it cannot send requests. Choose from: ${listNodes(clients, 'en')}.`,
    fr: `Le nœud ${name.fr} n’est pas un client et ne peut donc pas envoyer de requête. Choix possibles : ${listNodes(clients, 'fr')}.`,
  }
}

export function unknownOperationError(
  name: string,
  operations: readonly string[],
  suggestion: string | undefined,
): LocalizedText {
  const quotedName = quote(name)
  const hint = didYouMean(suggestion)
  return {
    en: `There is no operation ${quotedName.en} in this pattern. Choose from: ${formatList(operations)}.${hint.en}`,
    fr: `Il n’y a pas d’opération ${quotedName.fr} dans ce pattern. Choix possibles : ${formatList(operations)}.${hint.fr}`,
  }
}

export function unknownActionError(
  action: string,
  node: NamedNode,
  actions: readonly string[],
  suggestion: string | undefined,
): ErrorText {
  const quotedAction = quote(action)
  const name = quoteNode(node)
  const hint = didYouMean(suggestion)
  if (actions.length === 0)
    return withScriptHint(
      { en: `${name.en} has no operator actions`, fr: `Le nœud ${name.fr} n’a aucune action d’exploitation` },
      REMOVE_LINE,
    )
  return {
    en: `${name.en} has no action ${quotedAction.en}. Choose from: ${formatList(actions)}.${hint.en}`,
    fr: `Le nœud ${name.fr} n’a pas d’action ${quotedAction.fr}. Choix possibles : ${formatList(actions)}.${hint.fr}`,
  }
}

export function unexpectedArgumentsError(operation: string): LocalizedText {
  const name = quote(operation)
  return {
    en: `${name.en} takes no arguments. Remove them.`,
    fr: `L’opération ${name.fr} ne prend pas d’arguments. Supprimez-les.`,
  }
}

export function assignmentCountError(operation: string): LocalizedText {
  const name = quote(operation)
  const sample = quote(`${operation} x=7`)
  return {
    en: `${name.en} takes exactly one key and its value, as in ${sample.en}.`,
    fr: `L’opération ${name.fr} attend une seule clé avec sa valeur, comme dans ${sample.fr}.`,
  }
}

export function duplicateArgumentError(argument: string): LocalizedText {
  const name = quote(argument)
  return {
    en: `The argument ${name.en} appears twice. Remove one of them.`,
    fr: `L’argument ${name.fr} apparaît deux fois. N’en gardez qu’un.`,
  }
}

export function reservedKeyError(key: string): LocalizedText {
  const name = quote(key)
  return {
    en: `The key ${name.en} is reserved. Choose another name.`,
    fr: `La clé ${name.fr} est réservée. Choisissez un autre nom.`,
  }
}

export const cannotKillError: LocalizedText = {
  en: 'Only the components of a design can be killed. Use “crash” to stop this node.',
  fr: `Seuls les composants d’une architecture peuvent être tués. Utilisez ${quote('crash').fr} pour arrêter ce nœud.`,
}

export function cannotFailError(node: NamedNode, capableNodes: readonly NamedNode[]): ErrorText {
  const name = quoteNode(node)
  if (capableNodes.length === 0)
    return withScriptHint(
      {
        en: `No node in this pattern can be made to return errors, so this fault cannot target ${name.en}`,
        fr: `Aucun nœud de ce pattern ne peut renvoyer d’erreurs. Cette panne ne peut donc pas viser ${name.fr}`,
      },
      REMOVE_LINE,
    )
  return {
    en: `${name.en} cannot be made to return errors. Choose from: ${listNodes(capableNodes, 'en')}.`,
    fr: `Le nœud ${name.fr} ne peut pas renvoyer d’erreurs. Choix possibles : ${listNodes(capableNodes, 'fr')}.`,
  }
}
