import { REPEAT_MS } from '../../patterns/blank-page/workloads/distributed-lock/client.ts'
import type { WorkloadRequests } from '../common/workloadRequests.ts'

export const requests: WorkloadRequests = {
  acquire: {
    help: {
      en: `The client asks for the lock. Any reply grants it, so call \`node.reply(request)\` only when its turn comes. Until then, the client repeats the request every ${REPEAT_MS} ms, with the same \`id\`.`,
      fr: `Le client demande le verrou. Toute réponse le lui accorde : n’appelez \`node.reply(request)\` que lorsque son tour est venu. D’ici là, il répète sa requête toutes les ${REPEAT_MS} ms, avec le même \`id\`.`,
    },
  },
  release: {
    help: {
      en: 'The client no longer holds the lock. This request has a higher `id` than its `acquire`, and is also repeated until you call `node.reply(request)`.',
      fr: 'Le client ne détient plus le verrou. Cette requête a un `id` supérieur à celui de son `acquire`, et se répète elle aussi jusqu’à l’appel de `node.reply(request)`.',
    },
  },
}
