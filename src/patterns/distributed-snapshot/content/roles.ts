// How a bank is displayed: its states, fields and messages.

import { type ArrowWords, defineRole } from '../../../pattern-api/role.ts'
import type { Settings } from '../../../sim/run.ts'
import { bankFields, bankMachine } from '../protocol/bank.ts'

const LAST_REPORT = { en: 'last report: the snapshot is complete', fr: 'dernier rapport : le snapshot est complet' }

const POLLING_ARROWS: ArrowWords = {
  'idle -> collecting': {
    en: 'records its balance, asks the others for theirs',
    fr: 'enregistre son solde, demande le leur aux autres',
  },
  'collecting -> idle': LAST_REPORT,
}

function markerArrows({ recordChannels }: Settings): ArrowWords {
  const report = recordChannels
    ? {
        en: 'that balance, and the money that was in transit',
        fr: 'ce solde, et l’argent qui était en transit',
      }
    : { en: 'only that balance', fr: 'seulement ce solde' }
  return {
    'idle -> recording': {
      en: 'initiates, or first marker: records its balance',
      fr: 'à son initiative ou au premier marqueur : note son solde',
    },
    'recording -> idle': { en: `last marker: reports ${report.en}`, fr: `dernier marqueur : déclare ${report.fr}` },
    'recording -> collecting': {
      en: 'last marker, if it is the initiator',
      fr: 'dernier marqueur, si elle est l’initiatrice',
    },
    'collecting -> idle': LAST_REPORT,
    'collecting -> recording': { en: 'another snapshot begins', fr: 'un autre snapshot commence' },
  }
}

const bank = defineRole({
  title: { en: 'Bank', fr: 'Banque' },
  kind: 'bank',
  machine: bankMachine,
  possible: (_, variant) => ({ markersMissing: variant === 'chandyLamport' }),
  usesDisk: true,
  client: true,
  show: bankFields.show,
  states: {
    idle: {
      title: { en: 'running', fr: 'en service' },
      tone: 'calm',
      condition: { en: 'has no snapshot to work on', fr: 'aucun snapshot à traiter' },
    },
    recording: {
      title: { en: 'recording', fr: 'enregistre' },
      tone: 'trying',
      condition: {
        en: 'sends a marker to the others, awaits theirs',
        fr: 'envoie un marqueur aux autres, attend les leurs',
      },
    },
    collecting: {
      title: { en: 'awaiting reports', fr: 'attend les rapports' },
      tone: 'waiting',
      condition: { en: 'has recorded its local state', fr: 'a enregistré son état local' },
    },
  },
  arrows: (settings, variant) => (variant === 'chandyLamport' ? markerArrows(settings) : POLLING_ARROWS),
  fields: {
    balance: { en: 'Balance', fr: 'Solde' },
    recorded: { en: 'Last recorded balance', fr: 'Dernier solde enregistré' },
    openChannels: { en: 'Waiting for a marker from', fr: 'Attend un marqueur de' },
  },
  labels: [{ field: 'balance', title: { en: 'balance', fr: 'solde' } }],
  messages: {
    Transfer: {
      title: {
        en: 'Carries money from one bank to another. The sender has already debited the amount.',
        fr: 'Transporte de l’argent d’une banque à une autre. La banque émettrice a déjà débité le montant.',
      },
      tone: 'request',
    },
    Marker: {
      title: {
        en: 'Separates the transfers that a bank sent before recording its balance from those that it sent afterwards.',
        fr: 'Sépare les virements qu’une banque a envoyés avant d’enregistrer son solde de ceux qu’elle a envoyés après.',
      },
      tone: 'command',
    },
    GetBalance: {
      title: { en: 'Asks a bank for its current balance.', fr: 'Demande à une banque son solde actuel.' },
      tone: 'command',
    },
    Report: {
      title: {
        en: 'Carries what a bank has recorded to the bank that started the snapshot.',
        fr: 'Transmet ce qu’une banque a enregistré à celle qui a lancé le snapshot.',
      },
      tone: 'answer',
    },
  },
})

export const roles = { bank }
