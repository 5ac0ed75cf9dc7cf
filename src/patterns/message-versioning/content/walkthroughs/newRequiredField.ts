// A story about adding a required field: which side to upgrade first, and what happens to the old messages.

import type { RunInstant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { VersioningSettings } from '../../parameters.ts'
import { consumerFields } from '../../protocol/consumer.ts'
import { SLOW } from '../situations.ts'

const readBy = ({ nodes }: RunInstant, consumer: string) => consumerFields.of(nodes[consumer]).read ?? 0
const rejectedBy = ({ nodes }: RunInstant, consumer: string) => consumerFields.of(nodes[consumer]).refused ?? 0

const lastReading = ({ nodes }: RunInstant) => consumerFields.of(nodes.c1).last

/** True if the first consumer has just applied the default currency to an old message from the second producer. */
function hasMisreadDollars(now: RunInstant): boolean {
  const last = lastReading(now)
  return last?.by === 'p2' && last.as === 3 && last.written === 1 && last.taken?.currency === 'EUR'
}

const SCRIPTED = { ...SLOW, requestRate: 0 }

/** Few enough for the topic to show them all. */
const ORDERS = ['p1', 'p2', 'p1', 'p2', 'p1'].map((id, index) => `ask ${id} request at ${index + 1}s`)

/** Only the first three messages use version 1. */
const PRODUCERS_FIRST = [
  ...ORDERS,
  'do p1 upgrade at 3100ms',
  'do p2 upgrade at 3100ms',
  'do c1 upgrade at 5900ms',
  'do c2 upgrade at 5900ms',
  'do c1 replay at 6200ms',
]

/** Version 3 has a default. */
const WITH_DEFAULT = [...PRODUCERS_FIRST, 'do c1 upgrade at 8100ms', 'do c1 replay at 8100ms']

export const newRequiredField: Walkthrough<VersioningSettings> = {
  id: 'field-that-was-not-there',
  title: {
    en: 'Should producers or consumers upgrade first?',
    fr: 'Producteurs ou consommateurs d’abord ?',
  },
  minutes: 5,
  run: { variant: 'forward', parameters: SCRIPTED, untilMs: 12_000, interventions: ORDERS },
  shows: 'picture',
  steps: [
    {
      id: 'same-schema',
      fromMs: 950,
      until: 2950,
      speed: 0.25,
      leadIn: {
        en: 'Producers write messages, and consumers read them. Follow one message and its two fields.',
        fr: 'Des producteurs écrivent des messages, que lisent des consommateurs. Suivez un message et ses deux champs.',
      },
      says: {
        en: 'Two producers write orders to a topic, which is a stored stream of messages. Each message has an order number and a price, and each consumer has a slot for both. This shared list of fields is the **schema**. A green square marks a message that was accepted.',
        fr: 'Deux producteurs écrivent des commandes dans un topic, un flux qui conserve les messages. Chaque message porte un numéro et un prix, et chaque consommateur a une case pour ces deux champs. Cette liste de champs commune est le **schéma**. Un carré vert marque un message accepté.',
      },
      short: {
        en: 'Producers and consumers all use the same **schema**.',
        fr: 'Les producteurs et les consommateurs utilisent tous le même **schéma**.',
      },
      holds: [(now) => readBy(now, 'c1') === 2 && readBy(now, 'c2') === 2],
      question: {
        premise: {
          en: 'Two producers write orders to a topic, and two consumers read them. In version 1 of the schema, a message has an order number and a price.',
          fr: 'Deux producteurs écrivent des commandes dans un topic, et deux consommateurs les lisent. Dans la version 1 du schéma, un message porte un numéro de commande et un prix.',
        },
        asks: {
          en: 'Version 2 adds a **required field**, the currency. A consumer ignores any field that it does not know. We can only upgrade one node at a time. Which side should we start with?',
          fr: 'La version 2 ajoute un **champ obligatoire**, la devise. Un consommateur ignore les champs qu’il ne connaît pas. On ne peut mettre à jour qu’un nœud à la fois. Par quel côté faut-il commencer ?',
        },
        answers: [
          {
            says: { en: 'The consumers', fr: 'Par les consommateurs' },
            why: {
              en: 'They would require a field that no producer writes yet.',
              fr: 'Ils exigeraient un champ qu’aucun producteur n’écrit encore.',
            },
            right: (now) => rejectedBy(now, 'c1') === 0,
          },
          {
            says: { en: 'The producers', fr: 'Par les producteurs' },
            why: {
              en: 'Messages must contain a currency before any consumer requires one.',
              fr: 'Les messages doivent contenir une devise avant qu’un consommateur ne l’exige.',
            },
            right: (now) => rejectedBy(now, 'c1') > 0,
          },
          {
            says: { en: 'It doesn’t matter', fr: 'Peu importe' },
            why: {
              en: 'If the consumers go first, they reject every message.',
              fr: 'Si l’on commence par les consommateurs, ils rejettent tous les messages.',
            },
            right: false,
          },
        ],
      },
      advice: {
        en: 'Most students start with the consumers, so that they are ready. That is the right order for removing a field, but not for adding a required one.',
        fr: 'La plupart des étudiants commencent par les consommateurs, pour qu’ils soient prêts. C’est le bon ordre pour retirer un champ, mais pas pour en ajouter un obligatoire.',
      },
    },
    {
      id: 'required-field',
      run: { interventions: [...ORDERS, 'do c1 upgrade at 3100ms'] },
      until: 4950,
      speed: 0.25,
      leadIn: {
        en: 'Let’s try a consumer first. Watch the slots of @c1.',
        fr: 'Essayons de commencer par un consommateur. Observez les cases de @c1.',
      },
      says: {
        en: '@c1 now has a third slot, for the currency. The producers don’t write that field yet, so the slot stays empty and @c1 rejects every message. @c2 still uses version 1, and reads them normally.',
        fr: '@c1 a désormais une troisième case, pour la devise. Les producteurs n’écrivent pas encore ce champ : la case reste vide, et @c1 rejette tous les messages. @c2, resté en version 1, les lit normalement.',
      },
      short: {
        en: 'The upgraded consumer rejects every message, because the currency is missing.',
        fr: 'Le consommateur mis à jour rejette tous les messages, car il leur manque la devise.',
      },
      nodes: ['c1'],
      holds: [(now) => readBy(now, 'c1') === 0, (now) => rejectedBy(now, 'c2') === 0],
    },
    {
      id: 'forward-compatibility',
      run: { interventions: PRODUCERS_FIRST },
      fromMs: 2950,
      until: 5850,
      speed: 0.35,
      leadIn: {
        en: 'Let’s start again, with the producers this time. Follow the third field.',
        fr: 'Recommençons, cette fois par les producteurs. Suivez le troisième champ.',
      },
      says: {
        en: 'The messages now have a currency. The old consumers have no slot for this field, so they ignore it and read the rest. When old code can read new messages, this is called **forward compatibility**.',
        fr: 'Les messages contiennent maintenant une devise. Les anciens consommateurs n’ont pas de case pour ce champ : ils l’ignorent et lisent le reste. Quand l’ancien code sait lire les nouveaux messages, on parle de **compatibilité forward**.',
      },
      short: {
        en: 'Old consumers ignore the new field. This is **forward compatibility**.',
        fr: 'Les anciens consommateurs ignorent le nouveau champ : c’est la **compatibilité forward**.',
      },
      nodes: ['c1', 'c2'],
      holds: [(now) => rejectedBy(now, 'c1') + rejectedBy(now, 'c2') === 0],
      question: {
        premise: {
          en: 'A topic keeps all its messages, and the oldest use version 1 of a schema. The producers have since moved to version 2, which adds a required field with no default. The two consumers still run version 1, and have accepted every message.',
          fr: 'Un topic conserve tous ses messages, et les plus anciens suivent la version 1 d’un schéma. Les producteurs sont depuis passés à la version 2, qui ajoute un champ obligatoire, sans valeur par défaut. Les deux consommateurs sont encore en version 1, et ont accepté tous les messages.',
        },
        asks: {
          en: 'Next, we upgrade both consumers. Later, @c1 replays the topic: it reads every message again from the start. Which ones does it accept?',
          fr: 'Mettons ensuite à jour les deux consommateurs. Plus tard, @c1 relit le topic depuis le début. Quels messages accepte-t-il ?',
        },
        answers: [
          {
            says: { en: 'All of them, since it accepted them before', fr: 'Tous, puisqu’il les a déjà acceptés' },
            why: {
              en: 'Upgrading the programs doesn’t change the messages that are already in the topic.',
              fr: 'La mise à jour des programmes ne change pas les messages déjà présents dans le topic.',
            },
            right: (now) => rejectedBy(now, 'c1') === 0,
          },
          {
            says: { en: 'Only the most recent ones', fr: 'Seulement les plus récents' },
            why: {
              en: 'The version 1 messages are still in the topic, and they have no currency.',
              fr: 'Les messages en version 1 sont toujours dans le topic, et ils n’ont pas de devise.',
            },
            right: (now) => rejectedBy(now, 'c1') > 0,
          },
        ],
      },
      advice: {
        en: 'The upgrade order was right, so students expect no problem. Ask them where the first messages are now.',
        fr: 'L’ordre de mise à jour était le bon, et les étudiants ne s’attendent à aucun problème. Demandez-leur où se trouvent maintenant les premiers messages.',
      },
    },
    {
      id: 'backward-compatibility',
      run: { interventions: PRODUCERS_FIRST },
      until: (now) => rejectedBy(now, 'c1') === 3,
      speed: 0.35,
      leadIn: {
        en: 'Both consumers are upgraded. Then @c1 goes back to the first column of the topic.',
        fr: 'Les deux consommateurs sont mis à jour. Puis @c1 repart de la première colonne du topic.',
      },
      says: {
        en: 'The topic still holds {rejected} messages from version 1, and @c1 has rejected all of them. It can only read the later ones. Version 2 lacks **backward compatibility**: the new code cannot read old messages.',
        fr: 'Le topic contient encore {rejected} messages en version 1, et @c1 les a tous rejetés. Il ne pourra lire que les suivants. La version 2 n’assure pas la **rétrocompatibilité** : le nouveau code ne sait pas lire les anciens messages.',
      },
      short: {
        en: 'Without **backward compatibility**, new code cannot replay old messages.',
        fr: 'Sans **rétrocompatibilité**, le nouveau code ne peut pas relire les anciens messages.',
      },
      numbers: (now) => ({ rejected: rejectedBy(now, 'c1') }),
      nodes: ['topic', 'c1'],
      holds: [(now) => lastReading(now)?.taken === null],
      question: {
        premise: {
          en: 'Version 2 of a schema adds a required field, the currency. The rules are those of Avro. @c1, which uses version 2, has replayed a topic and rejected all the version 1 messages, from which that field is absent.',
          fr: 'La version 2 d’un schéma ajoute un champ obligatoire, la devise. Les règles sont celles d’Avro. @c1, en version 2, a relu un topic et rejeté tous les messages en version 1, où ce champ est absent.',
        },
        asks: {
          en: 'What would let @c1 read the old messages too?',
          fr: 'Qu’est-ce qui permettrait à @c1 de lire aussi les anciens messages ?',
        },
        answers: [
          {
            says: { en: 'Giving the currency a default value', fr: 'Donner une valeur par défaut à la devise' },
            why: {
              en: 'The consumer can then fill in the field when a message lacks it.',
              fr: 'Le consommateur peut alors remplir le champ quand il manque dans un message.',
            },
            right: (now) => rejectedBy(now, 'c1') === 0,
          },
          {
            says: { en: 'Allowing the currency to be null', fr: 'Autoriser une devise nulle' },
            why: {
              en: 'A null value must still be written in the message. The old messages don’t have the field at all.',
              fr: 'Une valeur nulle doit quand même figurer dans le message. Or les anciens messages n’ont pas du tout ce champ.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'default-value',
      run: { interventions: WITH_DEFAULT },
      fromMs: 8080,
      until: (now) => consumerFields.of(now.nodes.c1).version === 3 && readBy(now, 'c1') >= 3,
      speed: 0.25,
      leadIn: {
        en: '@c1 moves to version 3, and replays the topic again. Watch its third slot.',
        fr: '@c1 passe à la version 3, et relit de nouveau le topic. Observez sa troisième case.',
      },
      says: {
        en: 'Version 3 gives the currency a default value, EUR. @c1 fills the empty slot with it, and rejects nothing. New code can now read old messages, and old code can still read new ones. This is **full compatibility**.',
        fr: 'La version 3 donne à la devise une valeur par défaut, EUR. @c1 s’en sert pour remplir la case vide, et ne rejette plus rien. Le nouveau code sait lire les anciens messages, et l’ancien code sait toujours lire les nouveaux : c’est la **compatibilité totale**.',
      },
      short: {
        en: 'A default value gives **full compatibility**.',
        fr: 'Une valeur par défaut assure la **compatibilité totale**.',
      },
      nodes: ['c1'],
      holds: [(now) => rejectedBy(now, 'c1') === 0],
      question: {
        premise: {
          en: 'A topic holds old orders that have a price but no currency. The current schema, which @c1 uses, has a currency field whose default value is EUR.',
          fr: 'Un topic contient d’anciennes commandes, qui ont un prix mais pas de devise. Le schéma actuel, qu’utilise @c1, a un champ pour la devise, dont la valeur par défaut est EUR.',
        },
        asks: {
          en: 'Suppose that @p2 has always priced its orders in dollars. One of its old messages has a price of 20. What does @c1 record?',
          fr: 'Supposons que @p2 ait toujours compté en dollars. L’un de ses anciens messages indique un prix de 20. Qu’enregistre @c1 ?',
        },
        answers: [
          {
            says: { en: '20 dollars', fr: '20 dollars' },
            why: {
              en: 'Nothing in the old message says that the price is in dollars.',
              fr: 'Rien dans l’ancien message n’indique que le prix est en dollars.',
            },
            right: false,
          },
          {
            says: { en: 'An error', fr: 'Une erreur' },
            why: {
              en: 'The message is valid, because the missing field has a default.',
              fr: 'Le message est valide, puisque le champ manquant a une valeur par défaut.',
            },
            right: (now) => rejectedBy(now, 'c1') > 0,
          },
          {
            says: { en: '20 euros', fr: '20 euros' },
            why: {
              en: 'The same default applies to every message, whoever wrote it.',
              fr: 'La même valeur par défaut s’applique à tous les messages, quel que soit leur producteur.',
            },
            right: hasMisreadDollars,
          },
        ],
      },
    },
    {
      id: 'wrong-default',
      run: { parameters: { ...SCRIPTED, abroad: true }, interventions: WITH_DEFAULT },
      fromMs: 8080,
      until: hasMisreadDollars,
      speed: 0.2,
      leadIn: {
        en: 'Here is the same replay, with @p2 using dollars. It wrote one of the first two orders.',
        fr: 'Voici la même relecture, mais @p2 compte en dollars. L’une des deux premières commandes vient de lui.',
      },
      says: {
        en: 'Order {order} has a price of 20 and no currency, so @c1 applies the default. It has just turned 20 dollars into 20 euros, without any error. A default makes old messages readable, but not necessarily correct.',
        fr: 'La commande {order} indique un prix de 20, sans devise : @c1 applique donc la valeur par défaut. Il vient de transformer 20 dollars en 20 euros, sans signaler d’erreur. Une valeur par défaut rend les anciens messages lisibles, mais pas forcément exacts.',
      },
      short: {
        en: 'A wrong default silently turns dollars into euros.',
        fr: 'Une mauvaise valeur par défaut change des dollars en euros, sans alerte.',
      },
      numbers: (now) => ({ order: Number(lastReading(now)?.record.order) }),
      nodes: ['c1'],
    },
  ],
  limits: {
    en: 'A **schema registry** is a service that rejects incompatible versions before they are deployed. By default, it only compares a new version with the previous one, although the topic may hold much older messages. It also checks only the structure, so it cannot catch a wrong default.',
    fr: 'Un **registre de schémas** rejette les versions incompatibles avant leur déploiement. Par défaut, il ne compare une nouvelle version qu’à la précédente, alors que le topic peut contenir des messages bien plus anciens. Et comme il ne vérifie que la structure, il ne détecte pas une mauvaise valeur par défaut.',
  },
}
