// The picture in words, for screen readers and for the text under the pointer.
import { formatShortValue } from '../../../sim/formatValue.ts'
import { clientOf, nodeIds } from '../protocol/cluster.ts'
import { holdsLock, ownStateOf, type Props, shownOf } from './activity.ts'

const TEXTS = {
  en: {
    colon: ': ',
    separator: '; ',
    holds: 'holds the lock',
    noReply: 'no reply to its last request',
    result: 'last result',
  },
  fr: {
    colon: '\u00a0: ',
    separator: '\u202f; ',
    holds: 'détient le verrou',
    noReply: 'pas de réponse à sa dernière requête',
    result: 'dernier résultat',
  },
}

function describeFacts({ lang, faultTags }: Props, id: string, facts: readonly (string | false | undefined)[]): string {
  const known = [...faultTags.ofNode(id).map(({ text }) => text), ...facts.filter(Boolean)]
  return known.length === 0 ? id : id + TEXTS[lang].colon + known.join(TEXTS[lang].separator)
}

export function describeNode(props: Props, id: string): string {
  const fields = Object.entries(shownOf(props, id)).map(
    ([name, value = null]) => `${name} = ${formatShortValue(value)}`,
  )
  return describeFacts(props, id, [ownStateOf(props, id), ...fields])
}

export function describeClient(props: Props, id: string): string {
  const texts = TEXTS[props.lang]
  const { outcome, hasValue, value = null } = props.folded.results[id] ?? {}
  return describeFacts(props, id, [
    holdsLock(props, id) && texts.holds,
    outcome === 'unknown' && texts.noReply,
    hasValue && `${texts.result} ${formatShortValue(value ?? 'null')}`,
  ])
}

export function describe(props: Props): string {
  return nodeIds(props.settings.nodes)
    .map((id) => `${describeNode(props, id)}. ${describeClient(props, clientOf(id))}.`)
    .join(' ')
}
