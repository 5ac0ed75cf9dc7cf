// The roles, with the titles of their states, fields and messages.
import { defineRole, operatorOnly } from '../../../pattern-api/role.ts'
import { detectorFields, detectorMachine } from '../protocol/detector.ts'
import { serverMachine } from '../protocol/server.ts'
import { peerInstances } from './peerChart.ts'

const monitor = defineRole({
  title: { en: 'Monitor', fr: 'Moniteur' },
  kind: 'coordinator',
  machine: detectorMachine,
  instances: peerInstances,
  show: detectorFields.show,
  states: {
    trusting: {
      title: { en: 'all alive', fr: 'tous vivants' },
      tone: 'calm',
      condition: { en: 'no server is declared dead', fr: 'aucun serveur n’est déclaré mort' },
    },
    accusing: {
      title: { en: 'alert', fr: 'alerte' },
      tone: 'warning',
      condition: { en: 'a server is declared dead', fr: 'un serveur est déclaré mort' },
    },
  },
  fields: {
    dead: { en: 'Declared dead', fr: 'Déclarés morts' },
    since: { en: 'Start of each server’s silence (ms)', fr: 'Début du silence de chaque serveur (ms)' },
    patience: { en: 'Timeout for each server (ms)', fr: 'Timeout de chaque serveur (ms)' },
    deviation: {
      en: 'Standard deviation of each server’s heartbeat intervals (ms)',
      fr: 'Écart type des intervalles entre heartbeats, par serveur (ms)',
    },
  },
  labels: [{ field: 'dead', title: { en: 'dead', fr: 'morts' }, one: { en: 'dead', fr: 'mort' }, isCounted: true }],
  messages: {
    ping: {
      name: { en: 'a ping', fr: 'un ping' },
      title: { en: 'Checks whether a server is running.', fr: 'Vérifie qu’un serveur fonctionne.' },
      tone: 'probe',
    },
    pingReq: {
      name: { en: 'a ping-req', fr: 'un ping-req' },
      title: {
        en: 'Asks a server to ping another one on the monitor’s behalf.',
        fr: 'Demande à un serveur d’en sonder un autre pour le compte du moniteur.',
      },
      tone: 'request',
    },
  },
})

const server = defineRole({
  title: { en: 'Server', fr: 'Serveur' },
  machine: serverMachine,
  possible: (_, __, lines) => operatorOnly(lines, 'isStuck'),
  show: () => ({}),
  actions: { getStuck: { en: 'Hang the worker thread', fr: 'Bloquer le thread de travail' } },
  states: {
    working: { title: { en: 'running', fr: 'en marche' }, tone: 'good', condition: null },
    stuck: {
      title: { en: 'stuck', fr: 'bloqué' },
      tone: 'bad',
      condition: { en: 'alive, but does no work', fr: 'vivant, mais ne travaille plus' },
    },
  },
  messages: {
    heartbeat: {
      name: { en: 'a heartbeat', fr: 'un heartbeat' },
      title: {
        en: 'Tells the monitor that this server is still running.',
        fr: 'Signale au moniteur que ce serveur fonctionne toujours.',
      },
      tone: 'probe',
    },
    ack: {
      name: { en: 'an ack', fr: 'un ack' },
      title: {
        en: 'Acknowledges a ping, which shows that the probed server is running.',
        fr: 'Répond à un ping, ce qui prouve que le serveur sondé fonctionne.',
      },
      tone: 'answer',
    },
  },
})

export const roles = { watcher: monitor, node: server }
