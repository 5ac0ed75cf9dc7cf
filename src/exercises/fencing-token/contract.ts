import { BEFORE_FIRST_TOKEN } from '../../patterns/split-brain/protocol/messages.ts'
import type { SplitBrainTrace } from '../../patterns/split-brain/protocol/trace.ts'
import type { Display, Field, StepSummary } from '../contract.ts'
import { defineContract } from '../defineContract.ts'

const token: Field = {
  type: 'integer',
  help: { en: 'The fencing token of the request.', fr: 'Le fencing token de la requête.' },
}

const call: Field = { type: 'integer', help: { en: 'The number of the sale.', fr: 'Le numéro de la vente.' } }

const sold: Field = {
  type: 'integer',
  help: { en: 'The ticket count that the leader writes.', fr: 'Le nombre de billets vendus qu’écrit le leader.' },
}

/** The picture shows what is on the disk, and how many acknowledged sales are missing from it. */
function display({ previous, sent, disk }: StepSummary): Display {
  const count = Number(disk.sold ?? 0)
  const acknowledged = Math.max(
    Number(previous?.fields.sold ?? 0) + Number(previous?.fields.forgotten ?? 0),
    ...sent.filter(({ type }) => type === 'written').map((message) => Number(message.sold)),
  )
  const forgotten = Math.max(0, acknowledged - count)
  return {
    state: forgotten > 0 ? 'diverged' : 'whole',
    fields: { token: disk.token ?? BEFORE_FIRST_TOKEN, sold: count, forgotten },
  }
}

export const contract = defineContract<SplitBrainTrace>()({
  role: 'storage',
  others: ['node'],
  settings: {},
  receives: {
    read: {
      help: {
        en: 'A new leader asks for the ticket count, before it sells anything.',
        fr: 'Un nouveau leader demande le nombre de billets vendus, avant toute vente.',
      },
      fields: { token },
    },
    write: {
      help: {
        en: 'A leader has sold a ticket, and writes the new count.',
        fr: 'Un leader a vendu un billet et écrit le nouveau total.',
      },
      fields: { call, token, sold },
    },
  },
  sends: {
    told: {
      to: ['node'],
      help: { en: 'Answers a read.', fr: 'Répond à une lecture.' },
      fields: {
        token,
        sold: {
          type: 'integer',
          help: { en: 'The stored ticket count.', fr: 'Le nombre de billets vendus qui est enregistré.' },
        },
      },
    },
    written: {
      to: ['node'],
      help: {
        en: 'Acknowledges a write, and repeats its three fields.',
        fr: 'Acquitte une écriture, dont il reprend les trois champs.',
      },
      fields: { call, token, sold },
    },
    refused: {
      to: ['node'],
      help: {
        en: 'Rejects a read or a write. `node.reject` fills in this message for you.',
        fr: 'Rejette une lecture ou une écriture. `node.reject` remplit ce message pour vous.',
      },
      fields: {
        token: {
          type: 'integer',
          help: {
            en: 'The highest token that the storage has accepted.',
            fr: 'Le plus grand jeton que le stockage a accepté.',
          },
        },
        was: token,
        call: {
          type: { orNull: 'integer' },
          help: {
            en: 'The write’s `call`, or null for a read.',
            fr: 'Le `call` de l’écriture, ou null pour une lecture.',
          },
        },
        sold: {
          type: { orNull: 'integer' },
          help: {
            en: 'The write’s `sold`, or null for a read.',
            fr: 'Le `sold` de l’écriture, ou null pour une lecture.',
          },
        },
      },
    },
  },
  records: {
    token: {
      type: 'integer',
      help: { en: 'The highest token accepted so far.', fr: 'Le plus grand jeton accepté jusqu’ici.' },
    },
    sold: { type: 'integer', help: { en: 'The number of tickets sold.', fr: 'Le nombre de billets vendus.' } },
  },
  helpers: {
    reject: {
      signature: '(request, highestToken)',
      help: {
        en: 'Sends `refused` in reply to a `read` or `write` event. The sender learns from `highestToken` that it has been replaced.',
        fr: 'Envoie `refused` en réponse à un événement `read` ou `write`. Grâce à `highestToken`, l’expéditeur apprend qu’il a été remplacé.',
      },
      source: `(node, { from, token: was, call = null, sold = null }, token) =>
        node.send(from, 'refused', { token, was, call, sold })`,
    },
  },
  display,
})
