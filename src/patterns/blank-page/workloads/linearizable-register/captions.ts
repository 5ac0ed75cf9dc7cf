// Lists the operations in the evidence of a violation, each with the times of its request and its reply.
import type { Captions } from '../../../../pattern-api/caption.ts'
import { SortedMap } from '../../../../sim/sortedMap.ts'
import { US_PER_MS } from '../../../../sim/time.ts'
import type { OperationCompleted, OperationInvoked } from '../../../../sim/trace.ts'
import type { Language, LocalizedText } from '../../../../text/localizedText.ts'

type OperationEvent = OperationInvoked | OperationCompleted

/** Only a value that is written several times can make the evidence longer. */
const LISTED_MAX = 6

const CONCLUSIONS: Readonly<Record<string, LocalizedText>> = {
  'register-fresh': { en: 'The read misses a write.', fr: 'La lecture manque une écriture.' },
  'register-linearizable': { en: 'A single copy could not do this.', fr: 'C’est impossible avec une copie unique.' },
}

export const captions: Captions<SortedMap<OperationEvent>> = {
  start: SortedMap.EMPTY,
  next: (history, event, emit, id) => {
    if (event.type === 'operation.invoked' || event.type === 'operation.completed') return history.set(id, event)
    if (event.type !== 'claim.violated') return history
    const conclusion = CONCLUSIONS[event.claim]
    if (!conclusion) return history
    const evidence = event.evidence.flatMap((eventId) => history.get(eventId) ?? [])
    const say = (lang: Language) => `${listOperations(evidence, lang)}. ${conclusion[lang]}`
    emit({ node: evidence.at(-1)?.client, explains: [event.claim], says: { en: say('en'), fr: say('fr') } })
    return history
  },
}

function listOperations(evidence: readonly OperationEvent[], lang: Language): string {
  const replies = evidence.filter((event) => event.type === 'operation.completed')
  const replyTo = (request: OperationInvoked) => replies.find(({ id }) => id === request.id)
  const operations = evidence
    .filter((event) => event.type === 'operation.invoked')
    .map((request) => describeOperation(request, replyTo(request))[lang])
  return (operations.length > LISTED_MAX ? '… ' : '') + operations.slice(-LISTED_MAX).join(', ')
}

function describeOperation({ client, operation, t }: OperationInvoked, reply?: OperationCompleted): LocalizedText {
  const fromMs = Math.round(t / US_PER_MS)
  const span = reply && `${fromMs}–${Math.round(reply.t / US_PER_MS)} ms`
  if (operation.type === 'read')
    return { en: `@${client} reads ${reply?.value} (${span})`, fr: `@${client} lit ${reply?.value} (${span})` }
  return {
    en: `@${client} writes ${operation.value} (${span ?? `from ${fromMs} ms`})`,
    fr: `@${client} écrit ${operation.value} (${span ?? `à partir de ${fromMs} ms`})`,
  }
}
