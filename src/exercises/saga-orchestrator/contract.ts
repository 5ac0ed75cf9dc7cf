import { idsOf } from '../../pattern-parts/topologies.ts'
import { KEY_PREFIX, sagaOfKey } from '../../patterns/saga/protocol/ledger.ts'
import { CLIENT } from '../../patterns/saga/protocol/messages.ts'
import { parseProgress } from '../../patterns/saga/protocol/sagaMachine.ts'
import type { SagaTrace } from '../../patterns/saga/protocol/trace.ts'
import type { Display, Field, StepSummary } from '../contract.ts'
import { defineContract } from '../defineContract.ts'

const saga: Field = { type: 'integer', help: { en: 'The id of the saga.', fr: 'L’identifiant de la saga.' } }

/** The orchestrator's state and its lists of sagas come from its progress log. */
function display({ disk }: StepSummary): Display {
  const sagasIn = (phase: string) =>
    Object.keys(disk).flatMap((key) => (parseProgress(key, disk[key])?.phase === phase ? (sagaOfKey(key) ?? []) : []))
  const underWay = sagasIn('executing')
  const rollingBack = sagasIn('compensating')
  const state = rollingBack.length > 0 ? 'compensating' : underWay.length > 0 ? 'executing' : 'idle'
  return { state, fields: { underWay, rollingBack } }
}

export const contract = defineContract<SagaTrace>()({
  role: 'orchestrator',
  others: ['service'],
  settings: {
    steps: {
      type: { listOf: 'node' },
      help: { en: 'The services, in the order of their steps.', fr: 'Les services, dans l’ordre de leurs étapes.' },
      value: ({ nodes }) => idsOf(nodes, 'service'),
    },
    retryDelay: {
      type: 'integer',
      help: {
        en: 'How long to wait for a reply before sending a command again, in ms.',
        fr: 'La durée d’attente d’une réponse avant de renvoyer une commande, en ms.',
      },
    },
    attempts: {
      type: 'integer',
      help: {
        en: 'The maximum number of attempts at one step, including the first.',
        fr: 'Le nombre maximal de tentatives pour une étape, la première comprise.',
      },
    },
  },
  receives: {
    request: {
      help: {
        en: 'The client asks for a saga. It repeats this request until it receives `accepted` or `result`.',
        fr: 'Le client demande une saga. Il répète cette requête jusqu’à recevoir `accepted` ou `result`.',
      },
      fields: { saga },
    },
    done: { help: { en: 'A service has committed its step.', fr: 'Un service a validé son étape.' }, fields: { saga } },
    refused: {
      help: {
        en: 'A service has refused its step, which has no effect. Retrying will not help.',
        fr: 'Un service a refusé son étape, qui reste sans effet. Il est inutile de réessayer.',
      },
      fields: { saga },
    },
    compensated: {
      help: {
        en: 'A service has undone its step, or had nothing to undo.',
        fr: 'Un service a annulé son étape, ou n’avait rien à annuler.',
      },
      fields: { saga },
    },
    error: {
      help: {
        en: 'A command has failed with a transient error, so it can be retried.',
        fr: 'Une commande a échoué sur une erreur transitoire : elle peut être renvoyée.',
      },
      fields: {
        saga,
        of: {
          type: { oneOf: ['execute', 'compensate'] },
          help: { en: 'The command that failed.', fr: 'La commande qui a échoué.' },
        },
      },
    },
  },
  sends: {
    accepted: {
      to: [CLIENT],
      help: { en: 'Confirms that the saga has started.', fr: 'Confirme que la saga a démarré.' },
      fields: { saga },
    },
    execute: {
      to: ['service'],
      help: {
        en: 'Tells a service to run its step. It is safe to repeat.',
        fr: 'Demande à un service d’exécuter son étape. Cette commande peut être répétée sans risque.',
      },
      fields: { saga },
    },
    compensate: {
      to: ['service'],
      help: {
        en: 'Tells a service to undo its step. It is safe to repeat, and safe even if the step never ran.',
        fr: 'Demande à un service d’annuler son étape. Cette commande est sans risque, même répétée ou si l’étape n’a jamais eu lieu.',
      },
      fields: { saga },
    },
    result: {
      to: [CLIENT],
      help: { en: 'Tells the client that the saga has ended.', fr: 'Annonce au client la fin de la saga.' },
      fields: {
        saga,
        outcome: {
          type: { oneOf: ['completed', 'compensated'] },
          help: {
            en: 'Either every step is in effect (`completed`) or none is (`compensated`).',
            fr: 'Soit toutes les étapes ont pris effet (`completed`), soit il n’en reste aucune (`compensated`).',
          },
        },
      },
    },
  },
  timers: {
    retry: {
      en: 'The latest command of a saga has not succeeded in time. `about` is the saga’s id.',
      fr: 'La dernière commande d’une saga n’a pas abouti à temps. `about` est l’identifiant de la saga.',
    },
  },
  records: {
    [`${KEY_PREFIX}*`]: {
      type: {
        object: { phase: { oneOf: ['executing', 'compensating', 'completed', 'compensated'] }, step: 'integer' },
      },
      help: {
        en: 'The progress of one saga, under a name such as `saga 1`. `step` is an index in `node.settings.steps`.',
        fr: 'La progression d’une saga, sous un nom comme `saga 1`. `step` est un indice dans `node.settings.steps`.',
      },
    },
  },
  display,
})
