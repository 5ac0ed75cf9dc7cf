// `node.reply`, and the message that it sends. A request is plain data, so a program can keep it, save it or pass it on.
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Helper, OutgoingMessage } from '../contract.ts'
import { REQUESTS_BY_WORKLOAD } from './workloadRegistry.ts'

const NOT_A_REQUEST: LocalizedText = {
  en: 'The first argument of `node.reply` must be the client’s request, with its fields `id`, `client` and `operation`. To answer another node, use `node.send`.',
  fr: 'Le premier argument de `node.reply` doit être la requête du client, avec ses champs `id`, `client` et `operation`. Pour répondre à un autre nœud, utilisez `node.send`.',
}

export const replyHelper: Helper = {
  signature: '(request, value)',
  help: {
    en: 'Answers a request from this node’s client. To answer later, keep the whole request: it is plain data.',
    fr: 'Répond à une requête du client de ce nœud. Pour répondre plus tard, gardez la requête entière : c’est un simple objet.',
  },
  // Anything but a request becomes an empty reply to the node's own client, which `expects` then refuses.
  source: `(node, request, value = null) => typeof request?.client === 'string' && request.client[0] === 'c'
    ? node.send(request.client, 'reply', { id: request.id, operation: request.operation, value })
    : node.send('c' + node.id.slice(1), 'reply', {})`,
}

export const replyMessage: Omit<OutgoingMessage, 'to'> = {
  help: { en: 'The message that `node.reply` sends.', fr: 'Message qu’envoie `node.reply`.' },
  fields: {
    id: { type: 'integer', help: { en: 'The number of the request.', fr: 'Numéro de la requête.' } },
    operation: { type: 'string', help: { en: 'The name of the request.', fr: 'Nom de la requête.' } },
    value: { type: 'json', help: { en: 'The result, if there is one.', fr: 'Résultat, s’il y en a un.' } },
  },
  expects: ({ id, operation }, { variant }) => {
    const [, request] = Object.entries(REQUESTS_BY_WORKLOAD[variant] ?? {}).find(([name]) => name === operation) ?? []
    if (!request || !Number.isInteger(id)) return { why: NOT_A_REQUEST }
    return { types: { value: request.result ?? 'json' } }
  },
}
