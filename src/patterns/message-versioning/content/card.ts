import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'message-versioning',
  family: 'messaging',
  title: { en: 'Message versioning', fr: 'Versioning des messages' },
  summary: {
    en: 'Lets old and new programs read each other’s messages while you upgrade them one at a time.',
    fr: 'Permet aux anciens et aux nouveaux programmes d’échanger des messages pendant qu’on les met à jour un par un.',
  },
  synonyms: [
    'schema evolution',
    'schema registry',
    'compatibility',
    'backward',
    'forward',
    'full',
    'transitive',
    'upcasting',
    'Avro',
    'Protobuf',
    'JSON Schema',
    'Confluent',
    'Apicurio',
    'Axon',
    'rolling upgrade',
    'breaking change',
    'replay',
    'évolution de schéma',
    'registre de schémas',
    'compatibilité',
    'mise à jour progressive',
    'gestion des versions',
  ],
  symptoms: [
    {
      says: {
        en: 'After an upgrade, consumers reject every message',
        fr: 'Après une mise à jour, les consommateurs rejettent tous les messages',
      },
      situation: 'consumers-first',
    },
    {
      says: {
        en: 'An old topic can no longer be replayed',
        fr: 'Impossible de relire un ancien topic',
      },
      situation: 'read-again',
    },
    {
      says: {
        en: 'Amounts have been wrong since the upgrade, and no error is logged',
        fr: 'Les montants sont faux depuis la mise à jour, et aucune erreur n’apparaît',
      },
      situation: 'default-is-a-guess',
    },
  ],
}
