import type { Term } from '../../../pattern-api/term.ts'

const pattern = 'message-versioning'

export const terms: readonly Term[] = [
  {
    id: 'schema',
    name: { en: 'schema', fr: 'schéma' },
    definition: {
      en: 'The list of a message’s fields, with their types.',
      fr: 'Liste des champs d’un message, avec leurs types.',
    },
    example: { pattern, situation: 'producers-first' },
  },
  {
    id: 'schema-evolution',
    name: { en: 'schema evolution', fr: 'évolution de schéma' },
    definition: {
      en: 'Changing a schema while programs and messages that use older versions still exist.',
      fr: 'Modification d’un schéma alors qu’il existe encore des programmes et des messages qui utilisent ses versions antérieures.',
    },
    example: { pattern, situation: 'any-order' },
  },
  {
    id: 'rolling-upgrade',
    name: { en: 'rolling upgrade', fr: 'mise à jour progressive (rolling upgrade)' },
    definition: {
      en: 'Upgrading nodes one at a time, so that old and new versions run side by side for a while.',
      fr: 'Mise à jour des nœuds un par un, pendant laquelle l’ancienne et la nouvelle version coexistent.',
    },
    example: { pattern, situation: 'any-order' },
  },
  {
    id: 'required-field',
    name: { en: 'required field', fr: 'champ obligatoire' },
    definition: {
      en: 'A field that has no default value, so that a reader rejects any message without it.',
      fr: 'Champ sans valeur par défaut : un lecteur rejette tout message qui ne le contient pas.',
    },
    example: { pattern, situation: 'consumers-first' },
  },
  {
    id: 'backward-compatibility',
    name: { en: 'backward compatibility', fr: 'rétrocompatibilité (compatibilité backward)' },
    forms: ['backward compatible', 'rétrocompatible'],
    definition: {
      en: 'The property that new code can read old messages.',
      fr: 'Le fait que le nouveau code sache lire les anciens messages.',
    },
    example: { pattern, situation: 'field-taken-away' },
  },
  {
    id: 'forward-compatibility',
    name: { en: 'forward compatibility', fr: 'compatibilité forward' },
    forms: ['forward compatible'],
    definition: {
      en: 'The property that old code can read new messages.',
      fr: 'Le fait que l’ancien code sache lire les nouveaux messages.',
    },
    example: { pattern, situation: 'producers-first' },
  },
  {
    id: 'full-compatibility',
    name: { en: 'full compatibility', fr: 'compatibilité totale (full)' },
    definition: {
      en: 'Both backward and forward compatibility, so that nodes can be upgraded in any order.',
      fr: 'Compatibilité dans les deux sens, qui permet de mettre les nœuds à jour dans n’importe quel ordre.',
    },
    example: { pattern, situation: 'any-order' },
  },
  {
    id: 'transitive-compatibility',
    name: { en: 'transitive compatibility', fr: 'compatibilité transitive' },
    definition: {
      en: 'Compatibility with every earlier version of a schema, not only with the latest one.',
      fr: 'Compatibilité avec toutes les versions antérieures d’un schéma, et pas seulement avec la dernière.',
    },
    example: { pattern, situation: 'registry-says-no' },
  },
  {
    id: 'schema-registry',
    name: { en: 'schema registry', fr: 'registre de schémas (schema registry)' },
    definition: {
      en: 'A service that stores the versions of a schema, and rejects new versions that are incompatible.',
      fr: 'Service qui conserve les versions d’un schéma et rejette les nouvelles versions incompatibles.',
    },
    example: { pattern, situation: 'registry-says-no' },
  },
  {
    id: 'upcasting',
    name: { en: 'upcasting', fr: 'upcasting (conversion vers la version récente)' },
    forms: ['upcaster'],
    definition: {
      en: 'Converting an old message to the current schema when it is read.',
      fr: 'Conversion d’un ancien message vers le schéma actuel, au moment de sa lecture.',
    },
    example: { pattern, situation: 'upcaster-knows' },
  },
]
