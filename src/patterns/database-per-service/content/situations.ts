// Ready-made runs for the lesson, and the counterexample of the claim.
import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { DatabaseSettings } from '../parameters.ts'

/** 10 orders, 5 payments and 2 reports per second, with no randomness. */
const WITH_REPORTS = { requestRate: 17, reportRate: 2, jitter: 0, arrivals: 'regular' } as const
export const NO_TRAFFIC = { requestRate: 0, jitter: 0 }
/** The order is stored, and the Payments service crashes before it is called. */
const UNPAID_PURCHASE = ['ask orders buy at 1s', 'crash payments at 1020ms']

/** 2 orders, 1 payment and 2 reports per second, on a network that is slow enough to follow each of them. */
export const LIGHT_TRAFFIC = { ...WITH_REPORTS, requestRate: 5, latency: 200, serviceTime: 200, callTimeout: 1200 }

export const situations: readonly SituationSpec<DatabaseSettings>[] = [
  {
    id: 'shared-or-split',
    title: { en: 'One database or three', fr: 'Une base ou trois' },
    summary: {
      en: 'Three services share six connections, or have two each. An order needs a connection for a moment, but a report keeps it for 5 s.',
      fr: 'Trois services se partagent six connexions, ou en ont deux chacun. Une commande n’occupe une connexion qu’un instant, mais un rapport la garde 5 s.',
    },
    tryThis: {
      en: 'Crash the Reports DB. Do orders and payments still succeed?',
      fr: 'Faites planter la base Rapports. Commandes et paiements aboutissent-ils encore ?',
    },
    showMe: {
      variant: 'perService',
      interventions: ['crash reportsDb at 5500ms'],
      fromMs: 5500,
      answeredAtMs: 8500,
      answer: {
        en: 'Yes. No report finishes any more, but the other two services never use that database.',
        fr: 'Oui. Plus aucun rapport n’aboutit, mais les deux autres services n’utilisent jamais cette base.',
      },
    },
    variant: 'shared',
    twin: { variant: 'perService' },
    parameters: LIGHT_TRAFFIC,
    untilMs: 11_000,
    interventions: [],
    atMs: 190,
    point: {
      mainEventMs: 3400,
      madeAtMs: 5500,
      says: {
        en: 'Slow reports make orders fail, but only in the shared database.',
        fr: 'Les rapports lents ne bloquent les commandes que dans la base partagée.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'Three services handle their requests, each with its own database.',
      fr: 'Trois services traitent leurs requêtes, chacun avec sa propre base.',
    },
    tryThis: {
      en: 'Crash @reportsDb. Which services still work?',
      fr: 'Faites planter @reportsDb. Quels services fonctionnent encore ?',
    },
    yourTurn: { speed: 0.4 },
    variant: 'perService',
    parameters: {
      requestRate: 4,
      reportRate: 1,
      arrivals: 'regular',
      jitter: 0,
      latency: 120,
      serviceTime: 40,
      reportTime: 800,
      callTimeout: 1600,
    },
    untilMs: 24_000,
    atMs: 240,
    interventions: [],
  },
  {
    id: 'reports-take-over',
    title: { en: 'A noisy neighbour', fr: 'Un voisin bruyant' },
    summary: {
      en: 'Three services share the six connections of one database. An order needs a connection for a moment, but a report keeps it for 5 s.',
      fr: 'Trois services se partagent les six connexions d’une base. Une commande n’occupe une connexion qu’un instant, mais un rapport la garde 5 s.',
    },
    tryThis: {
      en: 'Give each service its own database. Do orders still time out?',
      fr: 'Donnez à chaque service sa propre base. Les commandes expirent-elles encore ?',
    },
    showMe: {
      variant: 'perService',
      answeredAtMs: 5500,
      answer: {
        en: 'No. The reports now only queue at their own database, so every order and every payment succeeds.',
        fr: 'Non. Les rapports n’encombrent plus que leur propre base : toutes les commandes et tous les paiements aboutissent.',
      },
    },
    variant: 'shared',
    parameters: LIGHT_TRAFFIC,
    untilMs: 12_000,
    interventions: [],
    atMs: 190,
    point: {
      mainEventMs: 3400,
      madeAtMs: 5500,
      says: {
        en: 'Slow reports took every connection to the shared database, so orders timed out.',
        fr: 'Des rapports lents ont pris toutes les connexions de la base partagée, et les commandes expirent.',
      },
    },
  },
  {
    id: 'one-slow-report',
    demonstrates: ['reportsCopy'],
    title: { en: 'Reports exhaust the pool', fr: 'Les rapports épuisent le pool' },
    summary: {
      en: 'Each report holds a connection for 5 s. After 3 s, reports hold all six connections, and orders and payments time out.',
      fr: 'Chaque rapport occupe une connexion pendant 5 s. Au bout de 3 s, les rapports occupent les six connexions : les commandes et les paiements échouent par timeout.',
    },
    variant: 'shared',
    parameters: { ...WITH_REPORTS, reportsCopy: false },
    untilMs: 12_000,
    interventions: [],
  },
  {
    id: 'a-database-each',
    title: { en: 'Separate databases', fr: 'Des bases séparées' },
    summary: {
      en: 'Each service has two connections of its own. Reports queue up, but orders and payments are not affected.',
      fr: 'Chaque service a ses deux connexions. Les rapports font la queue, mais les commandes et les paiements ne sont pas touchés.',
    },
    variant: 'perService',
    parameters: WITH_REPORTS,
    untilMs: 12_000,
    interventions: [],
  },
  {
    id: 'a-copy-for-reports',
    title: { en: 'A read replica for reports', fr: 'Un réplica pour les rapports' },
    summary: {
      en: 'The services still share their data, but reports run on a copy. Orders and payments keep their connections.',
      fr: 'Les services partagent toujours leurs données, mais les rapports s’exécutent sur une copie. Les commandes et les paiements gardent leurs connexions.',
    },
    variant: 'shared',
    parameters: { ...WITH_REPORTS, reportsCopy: true },
    untilMs: 12_000,
    interventions: [],
  },
  {
    id: 'a-column-renamed',
    title: { en: 'A breaking schema migration', fr: 'Une migration de schéma incompatible' },
    summary: {
      en: 'The Orders team renames a column of its table. The Payments service reads that column too, so every payment fails.',
      fr: 'L’équipe Commandes renomme une colonne de sa table. Le service Paiements lit lui aussi cette colonne : tous les paiements échouent.',
    },
    variant: 'shared',
    parameters: {},
    untilMs: 8000,
    interventions: ['do db renameColumn at 3s'],
  },
  {
    id: 'bought-and-not-paid',
    title: { en: 'An unpaid order', fr: 'Une commande impayée' },
    summary: {
      en: 'The order is stored, but the Payments service has crashed. No transaction covers both databases, so the order stays unpaid.',
      fr: 'La commande est enregistrée, mais le service Paiements a planté. Aucune transaction ne couvre les deux bases : la commande reste impayée.',
    },
    variant: 'perService',
    parameters: NO_TRAFFIC,
    untilMs: 5000,
    interventions: UNPAID_PURCHASE,
  },
]
